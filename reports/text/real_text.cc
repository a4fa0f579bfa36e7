// The prediction beside the measurement.
#include "reports/text/real_text.h"

#include <fmt/format.h>

#include "base/calendar.h"
#include "base/counted.h"
#include "base/ranges.h"
#include "reports/text/contract_text.h"

namespace wavetank::reports {
namespace {

std::string predicted_cell(const std::optional<Duration>& value, bool censored) {
  return value ? (censored ? "> " : "") + for_people(*value) : "–";
}

std::string prediction_error(const harness::PredictedFigure& figure) {
  if (!figure.measured || !figure.predicted || figure.measured_censored || figure.predicted_censored) return "–";
  const Duration error = *figure.predicted - *figure.measured;
  std::string text = error < 0_s ? "-" + for_people(0_s - error) : "+" + for_people(error);
  if (figure.measured->ns > 0) text += fmt::format(" ({:+.0f} %)", 100.0 * error.ns / figure.measured->ns);
  return text;
}

}  // namespace

std::string real_run_note(std::span<const harness::RunResult> runs) {
  const auto count = [&](bool harness::RealRun::*flag) {
    return ranges::count_if(runs, [&](const harness::RunResult& run) { return run.real && (*run.real).*flag; });
  };
  if (count(&harness::RealRun::deterministic) == 0)
    return "A real run is not deterministic: its times depend on the machine and its load, and a failure may not "
           "repeat.";
  const auto exact = static_cast<uint64_t>(count(&harness::RealRun::exact));
  return "In virtual time, the seed decides the run, and data races are invisible." +
         (exact == 0 ? "" : fmt::format(" A replay of {} had the same digest.", counted(exact, "run")));
}

bool has_real_runs(const harness::SuiteResult& suite) {
  return ranges::any_of(suite.runs, [](const harness::RunResult& run) { return run.real.has_value(); });
}

std::vector<std::pair<std::string, std::string>> real_run_facts(const harness::RealRun& run) {
  std::vector<std::string> clients;
  for (const harness::ClientFact& fact : run.clients) clients.push_back(fact.name + " " + fact.value);
  std::vector<std::pair<std::string, std::string>> facts{
      {"Kafka", run.kafka_version},
      {"Time 0", run.began_unix_ms > 0 && run.began_unix_ms < INT64_MAX / 1'000'000
                     ? to_iso8601(run.began_unix_ms * 1'000'000) + (run.deterministic ? " on the virtual clock" : "")
                     : ""},
      {"Clients", fmt::to_string(fmt::join(clients, "; "))},
      {"Replay", run.exact ? "exact: a second run with this seed had the same digest" : ""},
      {"Record", run.record}};
  for (std::string& line : contract_lines(run.contract)) facts.emplace(facts.end() - 2, "Contract", std::move(line));
  std::erase_if(facts, [](const auto& fact) { return fact.second.empty(); });
  return facts;
}

Details::Table prediction_table(const harness::RunResult& run) {
  Details::Table table{"Prediction beside measurement", {"Figure", "Measured", "Simulated", "Difference"}};
  if (!run.real || !run.real->prediction) return table;
  const harness::Prediction& prediction = *run.real->prediction;
  table.rows.push_back({"verdict", prediction.measured_verdict, prediction.predicted_verdict,
                        prediction.measured_verdict == prediction.predicted_verdict ? "none" : "the verdicts differ"});
  for (const harness::PredictedFigure& figure : prediction.figures)
    table.rows.push_back({figure.name, predicted_cell(figure.measured, figure.measured_censored),
                          predicted_cell(figure.predicted, figure.predicted_censored), prediction_error(figure)});
  return table;
}

}  // namespace wavetank::reports

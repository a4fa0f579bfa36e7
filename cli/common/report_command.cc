// `wavetank report`: results of earlier runs in, merged and compared with a baseline, one report out.
#include <fmt/format.h>

#include <cstdio>
#include <optional>

#include "base/escape.h"
#include "cli/common/build.h"
#include "cli/common/commands.h"
#include "cli/common/documents.h"
#include "cli/common/gate_review.h"
#include "cli/common/gate_trials.h"
#include "cli/common/interruption.h"
#include "cli/common/output.h"
#include "cli/common/program.h"
#include "cli/common/removed_scenarios.h"
#include "cli/common/results_file.h"
#include "cli/common/run_one.h"
#include "cli/common/scenario_edits.h"
#include "reports/answers/compare_document.h"
#include "reports/answers/terminal.h"
#include "reports/answers/tuning_answer.h"
#include "reports/answers/verification_answer.h"
#include "reports/compare/compare.h"
#include "reports/document/render.h"
#include "reports/formats/json.h"
#include "reports/gate/baseline.h"
#include "reports/gate/gate.h"
#include "reports/gate/gate_remedy.h"
#include "reports/history/history_store.h"
#include "reports/json/json_schema.h"
#include "reports/json/tune_json.h"
#include "reports/page/page.h"
#include "reports/results/tuning/exit_facts.h"
#include "reports/verdict/verdict.h"

namespace wavetank::cli {
namespace {

int complain_of(const std::string& message) { return usage_failure("{}", escape::terminal(message)); }

int unless_exit_zero(const ReportRequest& request, int verdict) { return request.exit_zero ? kHeld : verdict; }

std::string report_for_people(const ReportRequest& request, const reports::Contents& contents) {
  const reports::TerminalOptions options = terminal_options_of(request);
  if (contents.verification != nullptr) return reports::render_verification(contents, options);
  return reports::render_suite(contents, options);
}

Result<std::vector<reports::Trend>> trends_in(const ReportRequest& request, const harness::SuiteResult& suite) {
  Result<reports::HistoryStore> history = reports::HistoryStore::open(request.history, false);
  if (!history) return std::unexpected(history.error());
  return reports::trends_for(*history, suite, request.noise_floor);
}

/// Why the options do not apply to a file that holds no runs, or "". `kind` is "a comparison".
std::string unsuited_options(const ReportRequest& request, std::string_view kind) {
  const std::string& path = request.paths.front();
  if (!request.baseline.empty() || !request.history.empty())
    return fmt::format("{} is {}; --baseline and --history apply only to results of runs", path, kind);
  for (const auto& [format, file] : request.documents)
    if (!file.empty() && format != "html")
      return fmt::format("{} is {}, which cannot be written with --{}; use --html", path, kind, format);
  return {};
}

/// Reports a tuning or a sizing.
template <class Found>
int report_tuning(const ReportRequest& request, const Result<Found>& tuning) {
  if (!tuning) return complain_of(request.paths.front() + ": " + tuning.error().message);
  if (const std::string why = unsuited_options(request, "a tuning result"); !why.empty()) return complain_of(why);
  if (request.format == OutputFormat::kJson)
    say(reports::to_json(*tuning));
  else
    say(reports::render_tuning(*tuning, terminal_options_of(request)));
  if (wants_document(request, "html") &&
      !write_or_complain(request.documents.at("html"), reports::html_page(*tuning, version_line())))
    return kOwnFailure;
  return unless_exit_zero(request, harness::exit_code(tuning::exit_facts(*tuning)));
}

int report_variants(const ReportRequest& request, const JsonValue& document) {
  const Result<reports::VariantTable> table = reports::read_variants(document);
  if (!table) return complain_of(request.paths.front() + ": " + table.error().message);
  if (const std::string why = unsuited_options(request, "a comparison"); !why.empty()) return complain_of(why);
  const reports::TerminalOptions view = terminal_options_of(request);
  if (request.format == OutputFormat::kJson)
    say(to_text(document));
  else
    say(reports::doc::to_terminal(reports::variants_document(*table).blocks, {view.color, view.verbose, view.width()}));
  if (wants_document(request, "html") &&
      !write_or_complain(request.documents.at("html"), reports::html_page(*table, version_line())))
    return kOwnFailure;
  return unless_exit_zero(request, table->exit_code);
}

int exit_code_of(const ReportRequest& request, const reports::Contents& contents) {
  if (request.exit_zero) return kHeld;
  const int verdict = reports::verdict_of(contents).exit_code;
  if (request.fail_on_regression && !request.fail_on_verdict)
    return harness::exit_code({.interrupted = verdict == kInterrupted,
                               .not_deterministic = verdict == kNotDeterministic && request.paths.size() > 1,
                               .contradicted = contents.comparison->regressed > 0,
                               .unchecked = reports::is_inconclusive(*contents.comparison)});
  if (verdict != kHeld || contents.suite.shard.empty()) return verdict;
  print_error("these are the results of shard {} only; pass the files of all shards", contents.suite.shard);
  return harness::exit_code({.unchecked = true});
}

/// Only the build that simulated `suite` can add to its runs, or give the baseline its model.
reports::BaselineComparison compare_stored(const harness::SuiteResult& baseline, harness::SuiteResult& suite,
                                           const reports::NoiseFloor& floor) {
  add_deploy_hazards(baseline, suite);
  if (suite.build != this_build()) {
    reports::BaselineComparison comparison = reports::compare(baseline, suite, floor);
    add_scenario_edits(baseline, suite, comparison);
    add_removed_scenarios(baseline, suite, comparison);
    return comparison;
  }
  return compare_and_try(baseline, suite,
                         {.jobs = processors(), .stop = watch_for_interruption(), .settings = suite.settings}, floor);
}

int report_suite(const ReportRequest& request, StoredResults results,
                 std::optional<reports::BaselineComparison> comparison) {
  harness::SuiteResult& suite = results.suite;
  const Result<std::optional<harness::SuiteResult>> baseline = read_baseline(request);
  if (!baseline) return complain_of(baseline.error().message);
  if (*baseline) comparison = compare_stored(**baseline, suite, request.noise_floor);
  std::optional<std::vector<reports::Trend>> trends;
  if (!request.history.empty()) {
    Result<std::vector<reports::Trend>> read = trends_in(request, suite);
    if (!read) return complain_of("--history " + read.error().message);
    trends = std::move(*read);
  }
  reports::Contents contents{suite, comparison ? &*comparison : nullptr, trends ? &*trends : nullptr};
  if (results.verification) contents.verification = &*results.verification;
  if (request.format == OutputFormat::kJson)
    say(reports::to_json(contents));
  else
    say(report_for_people(request, reports::ShownContents(contents).get()),
        results.verification ? 0 : columns(request));
  if (request.format == OutputFormat::kGithub && !tell_github(contents)) return kOwnFailure;
  return write_documents(request, contents) ? exit_code_of(request, contents) : kOwnFailure;
}

constexpr const char* kPatternsNeedRecord = "--no-patterns needs one run record (*.record.jsonl.gz), and no results";

/// A single file may be a real run's record or a tuning result, or may hold its own comparison with a baseline.
int report_file(const ReportRequest& request) {
  const std::string& path = request.paths.front();
  const bool patterns = !request.no_patterns;
  if (const auto judged = program().judge_record ? program().judge_record(path, patterns) : std::nullopt)
    return *judged ? report_suite(request, {**judged}, std::nullopt) : complain_of(judged->error().message);
  if (!patterns) return complain_of(kPatternsNeedRecord);
  const Result<JsonValue> document = read_json_file(path);
  if (!document) return complain_of(document.error().message);
  if (reports::is_tuning(*document)) return report_tuning(request, reports::read_tuning(*document));
  if (reports::kSizingSchema.is_kind_of(*document)) return report_tuning(request, reports::read_sizing(*document));
  if (reports::kVariantsSchema.is_kind_of(*document)) return report_variants(request, *document);
  Result<StoredResults> results = results_in(path, *document);
  if (!results) return complain_of(results.error().message);
  Result<std::optional<reports::BaselineComparison>> comparison = reports::read_comparison(*document);
  if (!comparison) return complain_of(path + ": " + comparison.error().message);
  return report_suite(request, std::move(*results), std::move(*comparison));
}

}  // namespace

int report_results(const ReportRequest& request) {
  if (request.paths.size() == 1) return report_file(request);
  if (request.no_patterns) return complain_of(kPatternsNeedRecord);
  Result<StoredResults> results = read_stored_results(request.paths);
  return results ? report_suite(request, std::move(*results), std::nullopt) : complain_of(results.error().message);
}

}  // namespace wavetank::cli

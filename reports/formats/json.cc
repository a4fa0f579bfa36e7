// Results by their description, with what a reader of the file would else have to work out.
#include "reports/formats/json.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

#include "base/escape.h"
#include "base/ranges.h"
#include "harness/remedies.h"
#include "reports/answers/suite_document.h"
#include "reports/document/render.h"
#include "reports/figures/key_figures.h"
#include "reports/figures/usual_failures.h"
#include "reports/json/described_json.h"
#include "reports/json/fact_migrations.h"
#include "reports/json/json_schema.h"
#include "reports/json/search_migrations.h"
#include "reports/text/words.h"
#include "reports/verdict/verdict.h"

namespace wavetank::reports {
namespace {

/// Whether `shard` is "" or "I/N" with I from 1 to N. Merging keeps a flag for each of the N shards.
bool is_valid_shard(std::string_view shard) {
  constexpr uint32_t kMostShards = 1'000'000;
  const auto number = [](std::string_view digits) {
    uint32_t value = 0;
    const char* const end = digits.data() + digits.size();
    return std::from_chars(digits.data(), end, value).ptr == end ? value : 0;
  };
  const size_t slash = shard.find('/');
  if (slash == std::string_view::npos) return shard.empty();
  const uint32_t index = number(shard.substr(0, slash));
  const uint32_t count = number(shard.substr(slash + 1));
  return index >= 1 && index <= count && count <= kMostShards;
}

void add_first_cause(const harness::RealRun& real, JsonValue& json) {
  auto& members = std::get<JsonValue::Object>(json.value);
  members.push_back({"cause", real.causes.empty() ? JsonValue{nullptr} : as_json(real.causes.front())});
}

/// What follows from the rest, for readers who do not want to work it out.
void add_what_follows(JsonValue& json, const harness::SuiteResult& suite, const harness::RunResult& run) {
  auto& members = std::get<JsonValue::Object>(json.value);
  members.push_back({"failing", {failing(suite, run)}});
  members.push_back({"reproduce", {reproduce_command(run, settings_of(suite, run))}});
  for (JsonMember& member : members) {
    if (member.name == "real" && run.real) add_first_cause(*run.real, member.value);
    if (member.name != "episodes") continue;
    auto& episodes = std::get<JsonValue::List>(member.value.value);
    for (size_t i = 0; i < episodes.size(); ++i)
      std::get<JsonValue::Object>(episodes[i].value).push_back({"total_ns", as_json(run.episodes[i].total())});
  }
}

JsonValue key_figures_json(const Contents& contents) {
  JsonValue::List list;
  for (const ScenarioFigures& one : worst_first(contents.suite, contents.comparison))
    list.push_back({JsonValue::Object{{"scenario", as_json(one.scenario->name)},
                                      {"path", as_json(one.scenario->path)},
                                      {"figures", as_json(one.figures)}}});
  return {std::move(list)};
}

JsonValue results_document(const Contents& contents) {
  harness::SuiteResult suite = contents.suite;
  for (harness::ScenarioResult& scenario : suite.scenarios)
    for (harness::RunResult& run : scenario.phase_runs) harness::list_remedy_keys(run);
  for (harness::RunResult& run : suite.runs) harness::list_remedy_keys(run);
  const SuiteVerdict verdict = verdict_of(contents);
  const doc::Blocks answer = answer_of(contents).blocks;
  JsonValue document = as_json(suite);
  auto& members = std::get<JsonValue::Object>(document.value);
  for (JsonMember& member : members) {
    if (member.name != "runs") continue;
    auto& runs = std::get<JsonValue::List>(member.value.value);
    for (size_t i = 0; i < runs.size(); ++i) add_what_follows(runs[i], suite, suite.runs[i]);
  }
  members.insert(members.begin(), {{"schema", {kResultsSchema.name()}},
                                   {"exit_code", as_json(verdict.exit_code)},
                                   {"verdict", {in_small_letters(verdict.word)}},
                                   {"answer", as_json(doc::to_sentences(answer))},
                                   {"summary", as_json(doc::to_summary(answer))}});
  if (const std::vector<FailureTable> tables = failure_tables(suite); !tables.empty())
    members.push_back({"usual_failures", as_json(tables)});
  if (contents.verification)
    members.push_back({"verification", as_json(*contents.verification)});
  else
    members.push_back({"key_figures", key_figures_json(contents)});
  if (contents.comparison) members.push_back({"comparison", as_json(*contents.comparison)});
  if (contents.trends) members.push_back({"history", as_json(*contents.trends)});
  return document;
}

}  // namespace

std::string to_json(const Contents& contents) { return to_text(results_document(contents)); }

std::pair<std::string, std::string> json_around_further_runs(const Contents& contents) {
  JsonValue document = results_document(contents);
  std::string whole = to_text(document);
  auto& members = std::get<JsonValue::Object>(document.value);
  members.erase(ranges::find(members, "runs", &JsonMember::name) + 1, members.end());
  const size_t cut = whole.rfind('}', to_text(document).rfind(']')) + 1;
  std::string rest = whole.substr(cut);
  whole.resize(cut);
  return {std::move(whole), std::move(rest)};
}

std::string further_run_json(const harness::SuiteResult& suite, const harness::RunResult& run) {
  harness::RunResult completed = run;
  harness::list_remedy_keys(completed);
  JsonValue json = as_json(completed);
  add_what_follows(json, suite, run);
  return ",\n" + to_text(json);
}

Result<std::optional<BaselineComparison>> read_comparison(const JsonValue& document) {
  const JsonValue* const member = document.find("comparison");
  std::optional<BaselineComparison> comparison;
  JsonReading reading;
  if (member != nullptr) reading.read(*member, comparison);
  if (!reading.ok()) return make_error(ErrorCode::kInvalid, "comparison: " + reading.trouble());
  if (comparison) derive_missing_facts(*comparison);
  return comparison;
}

Result<std::optional<verify::Verification>> read_verification(const JsonValue& document) {
  const JsonValue* const member = document.find("verification");
  std::optional<verify::Verification> verification;
  JsonReading reading;
  if (member != nullptr) reading.read(*member, verification);
  if (!reading.ok()) return make_error(ErrorCode::kInvalid, "verification: " + reading.trouble());
  const auto is_sound = [](const verify::OutputResult& output) {
    return output.timeline.width >= 1_ms && std::ranges::is_sorted(output.timeline.buckets, {}, &verify::Bucket::start);
  };
  if (verification && !(is_valid_shard(fmt::format("{}/{}", verification->shard, verification->shards)) &&
                        ranges::all_of(verification->outputs, is_sound)))
    return make_error(ErrorCode::kInvalid, "verification: the shard or a timeline is damaged");
  return verification;
}

Result<harness::SuiteResult> read_results(const JsonValue& document) {
  if (const Result<void> known = kResultsSchema.check(document); !known) return std::unexpected(known.error());
  harness::SuiteResult suite;
  JsonReading reading;
  reading.read(document, suite);
  if (!reading.ok()) return make_error(ErrorCode::kInvalid, reading.trouble());
  if (!is_valid_shard(suite.shard))
    return make_error(ErrorCode::kInvalid, fmt::format(R"(shard: expected a shard such as "2/4", found "{}")",
                                                       escape::excerpt(suite.shard)));
  derive_missing_facts(suite);
  migrate_searches(suite);
  return suite;
}

}  // namespace wavetank::reports

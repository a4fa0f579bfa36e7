// From options to candidates: every value is read as a scenario's own would be, so that its mistakes read the same.
#include <fmt/format.h>

#include <algorithm>

#include "env/escape.h"
#include "scenarios/text/document.h"
#include "scenarios/text/reader.h"
#include "systems/barrier/text/lints.h"
#include "systems/built_in.h"
#include "tuning/flink_config.h"
#include "tuning/safety.h"
#include "tuning/sizing/setup_settings.h"
#include "tuning/tune.h"
#include "tuning/usual_intervals.h"
#include "wavetank/option.h"

namespace wavetank::tuning {
namespace {

/// More combinations than this are thinned out.
constexpr size_t kMostCandidates = 48;

/// What is wrong with a key is the same for each of its values, and told once.
void add_new(std::vector<scenarios::Problem>& problems, const std::vector<scenarios::Problem>& found) {
  const auto same = [](const scenarios::Problem& a, const scenarios::Problem& b) {
    return a.file == b.file && a.line == b.line && a.column == b.column && a.message == b.message;
  };
  for (const scenarios::Problem& problem : found)
    if (std::none_of(problems.begin(), problems.end(), [&](const scenarios::Problem& p) { return same(p, problem); }))
      problems.push_back(problem);
}

/// What a tuning cannot do with this scenario.
void refuse(const scenarios::Scenario& scenario, const TuneOptions& options, std::vector<std::string>& complaints) {
  for (const engine::VertexSpec& vertex : pipeline::job_of(scenario).vertices)
    if (vertex.kind == engine::VertexKind::kSource && !pipeline::workload_of(scenario, vertex.name).file.empty())
      complaints.push_back(fmt::format(
          "source {} reads a file, but tune needs unbounded generated input; replace workload.file with workload.rate",
          vertex.name));
  if (scenario.failures.mtbf == 0_s && options.objective == "capacity_lost")
    complaints.emplace_back(
        "the scenario has no failure rate, so checkpoints have no benefit to weigh against their cost; set one, such "
        "as --set failures.mtbf=6h");
}

/// Why the pause model is invalid; "" if it is valid.
std::string pause_mistake(const scenarios::PauseSpec& pauses) {
  if (pauses.every == 0_s || (pauses.median > 0_s && pauses.p99 >= pauses.median)) return {};
  return fmt::format(
      "failures.pauses: median ({}) must be above 0s and at most p99 ({}); to disable pauses, set every to 0s",
      format_option(pauses.median), format_option(pauses.p99));
}

/// Whether the scenario's author has said how long transactions may stay open.
bool transactions_are_bounded(const scenarios::Scenario& scenario, const std::vector<std::string>& settings) {
  const auto sets = [](const std::string& setting) { return setting.starts_with("engine.transaction_timeout="); };
  if (std::any_of(settings.begin(), settings.end(), sets)) return true;
  const scenarios::Document document = scenarios::parse_document(scenario.path, scenario.text);
  const scenarios::Node* const engine = document.root.find("engine");
  return engine != nullptr && engine->find("transaction_timeout") != nullptr;
}

/// Brokers abort transactions after a time that fits the usual intervals. Where the scenario says nothing of it, a long
/// interval brings the longer time that it needs; where it does, an interval that needs longer cannot work.
void let_transactions_last(bool bounded, scenarios::Scenario& scenario, Candidate& candidate) {
  engine::EngineConfig& engine = pipeline::engine_of(scenario);
  const Duration needed = barrier::longest_transaction(engine);
  if (engine.transaction_timeout >= needed) return;
  if (!bounded) {
    engine.transaction_timeout = whole_minutes(needed);
    candidate.with.push_back("engine.transaction_timeout=" + format_option(engine.transaction_timeout));
  } else {
    candidate.fate = Candidate::Fate::kBroken;
    candidate.trouble = fmt::format(
        "can lose output: engine.transaction_timeout is {}, but the checkpoint interval, the checkpoint timeout and a "
        "restart require {}",
        format_option(engine.transaction_timeout), format_option(whole_minutes(needed)));
  }
}

/// One combination of values, and what the reader makes of it.
struct Combination {
  Candidate candidate;
  scenarios::ReadResult read;
};

Combination read_combination(const std::string& path, const TuneOptions& options, const TunePlan& plan,
                             const std::vector<size_t>& choice) {
  Combination made;
  std::vector<std::string> settings = options.settings;
  for (size_t p = 0; p < choice.size(); ++p) {
    const ParameterRange& range = plan.parameters[p];
    made.candidate.values.push_back(range.values[choice[p]]);
    made.candidate.positions.push_back(range.positions[choice[p]]);
    settings.push_back(range.parameter.key + "=" + made.candidate.values.back());
  }
  made.read = systems::read_scenario(path, settings);
  for (scenarios::Problem& problem : made.read.problems)
    if (std::ranges::count(options.settings, problem.excerpt) == 0 && problem.file == "--set") problem.file = "--param";
  return made;
}

/// Whether an invalid combination only does not fit together, as opposed to holding a misspelt key or value: others
/// are valid, and each of its values is an amount like the rest or occurs in a valid combination.
bool is_only_infeasible(const TunePlan& plan, const Combination& invalid, const std::vector<Combination>& all) {
  for (size_t p = 0; p < plan.parameters.size(); ++p) {
    const auto vouches = [&](const Combination& other) {
      return other.read.scenario &&
             (!plan.parameters[p].parameter.named || other.candidate.values[p] == invalid.candidate.values[p]);
    };
    if (std::ranges::none_of(all, vouches)) return false;
  }
  return !invalid.read.problems.empty();
}

void add_candidates(const std::string& path, const TuneOptions& options, PlannedTune& planned) {
  TunePlan& plan = *planned.plan;
  plan.transactions_bounded =
      plan.tunes("engine.transaction_timeout") || transactions_are_bounded(plan.base, options.settings);
  std::vector<Combination> all;
  for (const std::vector<size_t>& choice : combinations(plan.parameters, kMostCandidates))
    all.push_back(read_combination(path, options, plan, choice));
  for (const Combination& one : all) {
    if (!one.read.scenario && !is_only_infeasible(plan, one, all)) {
      add_new(planned.problems, one.read.problems);
      continue;
    }
    Candidate& candidate = plan.candidates.emplace_back(one.candidate);
    scenarios::Scenario& scenario = plan.scenarios.emplace_back(one.read.scenario.value_or(plan.base));
    std::string obstacle =
        one.read.scenario ? pause_mistake(scenario.failures.pauses) : one.read.problems.front().message;
    if (obstacle.empty() && plan.tunes("copies.count") && setup_of(scenario).size.copies > 1)
      obstacle = "only --size compares copies";
    if (obstacle.empty() && pipeline::engine_of(scenario).models_flink()) obstacle = refused_by_flink(plan, scenario);
    if (obstacle.empty()) {
      let_transactions_last(plan.transactions_bounded, scenario, candidate);
      continue;
    }
    candidate.fate = Candidate::Fate::kBroken;
    candidate.trouble = "left out: " + obstacle;
  }
}

}  // namespace

bool TunePlan::tunes(std::string_view prefix) const {
  return std::ranges::any_of(parameters,
                             [&](const ParameterRange& range) { return range.parameter.key.starts_with(prefix); });
}

Result<Measured> parse_measured(const std::string& text) {
  Measured measured;
  std::string_view rest = text;
  while (!rest.empty()) {
    const std::string part(rest.substr(0, rest.find(',')));
    rest.remove_prefix(std::min(part.size() + 1, rest.size()));
    const size_t equals = std::min(part.find('='), part.size());
    const std::string name = part.substr(0, equals);
    const std::string value = equals < part.size() ? part.substr(equals + 1) : "";
    Duration time;
    ByteSize size;
    Probability share;
    Result<void> read;
    if (name == "checkpoint_duration" || name == "restart") {
      read = parse_option(value, time);
      (name == "restart" ? measured.restart : measured.checkpoint_duration) = static_cast<double>(time.ns) / 1e9;
    } else if (name == "state") {
      read = parse_option(value, size);
      measured.state_bytes = static_cast<double>(size.bytes);
    } else if (name == "utilisation") {
      read = parse_option(value, share);
      measured.utilisation = static_cast<double>(share.ppb) / 1e9;
    } else {
      const std::vector<std::string> known = {"checkpoint_duration", "state", "restart", "utilisation"};
      const std::string meant = scenarios::did_you_mean(name, known);
      return make_error(ErrorCode::kInvalid,
                        fmt::format("unknown measurement '{}'; {}", escape::excerpt(name),
                                    meant.empty() ? fmt::format("use one of {}", fmt::join(known, ", ")) : meant));
    }
    if (!read) return make_error(ErrorCode::kInvalid, fmt::format("{}: {}", name, read.error().message));
  }
  return measured;
}

PlannedTune plan_tune(const std::string& path, const TuneOptions& options) {
  PlannedTune planned;
  planned.plan.emplace();
  TunePlan& plan = *planned.plan;
  plan.backfill = options.backfill;
  scenarios::ReadResult base = systems::read_scenario(path, options.settings);
  planned.problems = base.problems;
  std::vector<std::string> parameters = options.parameters;
  if (parameters.empty() && base.scenario) parameters.push_back(usual_intervals(*base.scenario, options.measured));
  for (const std::string& text : parameters) {
    Result<ParameterRange> range = parse_parameter(text);
    if (!range)
      planned.complaints.push_back("--param: " + range.error().message);
    else
      plan.parameters.push_back(std::move(*range));
  }
  if (Result<Expression> objective = Expression::parse(options.objective))
    plan.objective = std::move(*objective);
  else
    planned.complaints.push_back("--objective: " + objective.error().message);
  for (const std::string& text : options.limits) {
    Result<Limit> limit = Limit::parse(text);
    if (!limit)
      planned.complaints.push_back("--subject-to: " + limit.error().message);
    else
      plan.limits.push_back(std::move(*limit));
  }
  if (base.scenario) {
    const bool understood = planned.complaints.empty();
    refuse(*base.scenario, options, planned.complaints);
    if (std::string mistake = pause_mistake(base.scenario->failures.pauses); !mistake.empty())
      planned.complaints.push_back(std::move(mistake));
    if (!pipeline::pipeline_of(*base.scenario).flink_version.empty() &&
        !parse_flink_version(pipeline::pipeline_of(*base.scenario).flink_version))
      planned.complaints.push_back(fmt::format("flink_version: '{}' is not a version, such as 1.20 or 2.0.1",
                                               escape::excerpt(pipeline::pipeline_of(*base.scenario).flink_version)));
    plan.base = std::move(*base.scenario);
    if (understood) add_candidates(path, options, planned);
  }
  if (!planned.problems.empty() || !planned.complaints.empty()) planned.plan.reset();
  return planned;
}

}  // namespace wavetank::tuning

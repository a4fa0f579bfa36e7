// The steady runs are the references. The burst is judged by them, as a run with a fault would be.
#include "tester/application/learning.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>

#include "base/check.h"
#include "base/ranges.h"
#include "base/text.h"
#include "tester/judge/client_facts.h"
#include "tester/judge/judge.h"
#include "tester/judge/review.h"
#include "tester/judge/strict.h"
#include "tester/outputs/skipped_updates.h"
#include "tester/record/flow.h"

namespace wavetank::tester {

StrictOutputs strict_in_all(const Experiment& experiment, const FaultFreeRecords& records) {
  const auto met_in = [&](const Record& record) {
    harness::RunResult ignored;
    return strict_outputs(record, experiment.judge_output(record, true, ignored).value_or(OutputJudgement()));
  };
  StrictOutputs all = met_in(records.steady.at(0));
  const auto narrow = [&](const Record& record) {
    const StrictOutputs met_here = met_in(record);
    for (const auto member : {&StrictOutputs::ordered, &StrictOutputs::without_duplicates})
      std::erase_if(all.*member, [&](const std::string& name) { return ranges::count(met_here.*member, name) == 0; });
  };
  std::for_each(records.steady.begin() + 1, records.steady.end(), narrow);
  if (records.burst) narrow(*records.burst);
  return all;
}

bool shows_no_damage(const harness::Scenario& scenario, harness::RunResult run) {
  const auto is_in_every_run = [](const Finding::Waiver& waiver) {
    return waiver.kind == Finding::Waiver::Kind::kRulesOutPass;
  };
  for (Finding& finding : run.findings) {
    if (finding.verdict != Verdict::kWaived || finding.waivers.empty() ||
        !ranges::all_of(finding.waivers, is_in_every_run))
      continue;
    finding.verdict = Verdict::kHolds;
    finding.waivers.clear();
  }
  return judge_real(scenario, {&run}, true).conclusion == harness::ScenarioResult::Conclusion::kPassed;
}

Learning learn_application(const harness::Scenario& scenario, FaultFreeRecords records) {
  CHECK(records.steady.size() == 2, "an application has two references");
  const ApplicationSpec& spec = *application_of(scenario);
  Learning learning{.any_rate = false};
  ApplicationRun& run = learning.run;
  uint32_t number = 0;
  for (const Record& record : records.steady) {
    run.commit_interval =
        std::max({run.commit_interval, Activity::replay(record).commit_interval(), polling_period(record)});
    std::ranges::move(references_in(record, ++number), std::back_inserter(run.references));
  }
  run.hops = records.steady.front().hops;
  for (Stream& hop : run.hops) hop.reference = 1;
  for (const auto& [program, links] : flow_of(records.steady.front()).programs)
    if (links.reads.empty()) run.passive.insert(program);
  const std::unique_ptr<Experiment> experiment = application_experiment(scenario, run);
  const auto judge_by_references = [&](Record& record) {
    record.streams.insert(record.streams.end(), run.references.begin(), run.references.end());
    return judge(*experiment, record);
  };
  for (Record& record : records.steady) learning.results.push_back(judge_by_references(record));
  learning.clients = lasting_facts(records.steady.front());
  learning.outputs = learnt_outputs(spec, experiment->redacted(records.steady.front()));
  run.origins = reference_origins(spec, records.steady.front()).value_or(ReferenceOrigins());
  if (records.burst) {
    const harness::RunResult burst = judge_by_references(*records.burst);
    learning.any_rate = shows_no_damage(scenario, burst);
    for (std::string& output : changed_outputs(spec, *records.burst, burst.outcome != harness::Outcome::kNotConverged))
      run.controls.push_back({ControlRun::Kind::kBurst, false, std::move(output)});
  }
  learning.divisible = learning.any_rate && !run.origins.empty();
  learning.strict = strict_in_all(*experiment, records);
  if (records.burst) learning.strict.unmerged = unmerged_outputs(spec, *records.burst);
  // Without the burst, nothing shows that the application keeps the order of a backlog.
  if (!records.burst && !spec.backlog) learning.strict.ordered.clear();
  return learning;
}

std::string lack_of_results(const Learning& learning, const Record& first) {
  for (const LearntOutput& output : learning.outputs)
    if (output.row_limit != 0)
      return fmt::format(
          "the command of the output {0} never printed more than {1} rows, although the input went on\n"
          "Remove its limit or page size, because a loss among the other rows would go unnoticed. "
          "If there really are {1}, end the sample with a record that adds a row.\n",
          output.spec.name, output.row_limit);
  const auto was_written = [](const Stream& each) { return !each.records.empty() || !each.unreadable.empty(); };
  const auto holds_results = [](const LearntOutput& each) { return !each.dead_letters; };
  std::vector<std::string> empty;
  for (const Stream& each : learning.run.references)
    if (each.reference == 1 && !was_written(each) && !names_dead_letters(each.name)) empty.push_back(each.name);
  const Review& review = review_of(first);
  const std::string silent = fmt::format("nothing was written to the output {}", fmt::join(empty, " or "));
  if (std::string missed = review.missed_topic(first, empty.empty() ? "" : silent + ", and "); !missed.empty())
    return missed;
  if (ranges::any_of(learning.run.references, was_written) && ranges::any_of(learning.outputs, holds_results))
    return {};
  std::string logs = review.notes(first.header).silence_advice;
  for (NodeId node = 0; node < first.header.nodes.size(); ++node)
    if (const RecordedNode& recorded = first.header.nodes[node];
        recorded.is_program() && recorded.name == recorded.role + "-1")
      logs += first.log_tail(node);
  if (!empty.empty()) return fmt::format("the application read its input, but wrote no result: {}\n{}", silent, logs);
  const std::set<std::string> internal = internal_topics(first);
  return fmt::format(
      "the application read its input, but wrote no result{}\nIf it writes to a table, a file{}, name that under "
      "`outputs`.\n{}",
      learning.outputs.empty() ? "" : " outside its dead letters",
      internal.empty() ? " or an HTTP service"
                       : fmt::format(" or to {}, which it seems to keep for itself", fmt::join(internal, ", ")),
      logs);
}

harness::Scenario with_learning(harness::Scenario scenario, const Learning& learning) {
  ApplicationSpec& application_spec = *application_of(scenario);
  for (const LearntOutput& output : learning.outputs) {
    if (output.unlisted) continue;
    const auto known = ranges::find(application_spec.outputs, output.spec.name, &OutputSpec::name);
    (known == application_spec.outputs.end() ? application_spec.outputs.emplace_back() : *known) = output.spec;
  }
  for (const harness::ClientFact& fact : learning.clients)
    application_spec.clients.push_back(fact.name + "=" + fact.value);
  return scenario;
}

}  // namespace wavetank::tester

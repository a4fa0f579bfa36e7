// The verdict on each output: its guarantee, the limits on its timing, and what could not be seen.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "reports/changes.h"
#include "reports/ink.h"
#include "reports/verification/text.h"
#include "reports/verification/timing.h"
#include "reports/verification/verification.h"

namespace wavetank::reports {
namespace {

using faults::Finding;
using faults::Verdict;
using verify::Guarantee;
using Conclusion = scenarios::ScenarioResult::Conclusion;

constexpr size_t kWitnessesOfEachKind = 8;
/// Longer gaps between offsets are aborted records, which only a read_committed consumer skips.
constexpr uint64_t kMostAdjacentMarkers = 4;

std::string_view guarantee_sentence(Guarantee guarantee) {
  switch (guarantee) {
    case Guarantee::kExactlyOnce:
      return "Every input record counts exactly once in the output.";
    case Guarantee::kAtLeastOnce:
      return "Every input record counts at least once in the output.";
    case Guarantee::kAtMostOnce:
      return "No input record counts more than once in the output.";
    case Guarantee::kUpsert:
      return "The last output for each key is correct.";
  }
  return "";
}

std::string empty_source_text(std::string_view side, const verify::SourceSummary& source) {
  std::string text = fmt::format("Nothing to compare: the {} {} is empty.", side, source.name);
  for (const std::string& note : source.notes) text += fmt::format(" {}.", note);
  return text;
}

class OutputVerdict {
 public:
  OutputVerdict(const verify::Verification& verification, const verify::OutputResult& output)
      : verification_(verification),
        output_(output),
        counts_(output.counts),
        by_id_(verification.method == verify::Method::kId),
        timing_(timing_of(verification, output)) {}

  void add_to(scenarios::SuiteResult& suite) {
    scenario_.name = output_.source.name;
    scenario_.summary = "Verified " + method_text(verification_, output_);
    scenario_.system = "verify";
    if (std::string reason = nothing_to_compare(); !reason.empty()) {
      scenario_.reasons = {std::move(reason)};
      scenario_.conclusion = Conclusion::kInconclusive;
    } else {
      judge();
      suite.runs.push_back(std::move(run_));
    }
    suite.scenarios.push_back(std::move(scenario_));
  }

 private:
  bool whole() const { return verification_.shards == 1; }
  bool nothing_matches() const { return whole() && counts_.matched == 0; }

  std::string nothing_to_compare() const {
    if (output_.source.records == 0) return empty_source_text("output", output_.source);
    if (!nothing_matches() || counts_.lost + counts_.unexpected > 0) return "";
    const std::vector<std::string> apart = counted_apart(verification_, output_);
    return fmt::format("Nothing to compare: nothing is expected in {}{}.", scenario_.name,
                       apart.empty() ? "" : fmt::format(", apart from {}", fmt::join(apart, "; ")));
  }

  void judge() {
    run_ = {.scenario = scenario_.name, .wall_time = verification_.wall_time};
    run_.command = verification_.command;
    run_.system = scenario_.system;
    run_.counts.of_checkpoints = false;
    for (const verify::SourceSummary& input : verification_.inputs) run_.counts.input_records += input.records;
    run_.counts.output_records = output_.source.records;
    run_.findings.push_back(guarantee_finding());
    add_timing();
    add_doubts();
    add_caveats();
    for (const Finding& finding : run_.findings) {
      const auto is = [&](Verdict verdict) { return finding.verdict == verdict ? 1U : 0U; };
      scenario_.invariants.push_back({finding.invariant, finding.sentence, is(Verdict::kHolds), is(Verdict::kViolated),
                                      is(Verdict::kNotExercised), 0, true});
      if (finding.verdict == Verdict::kViolated) run_.outcome = scenarios::Outcome::kViolated;
    }
    const bool failed = run_.outcome == scenarios::Outcome::kViolated;
    scenario_.conclusion = failed                      ? Conclusion::kFailed
                           : scenario_.reasons.empty() ? Conclusion::kPassed
                                                       : Conclusion::kInconclusive;
    scenario_.runs = 1;
    scenario_.failing = failed ? 1 : 0;
    scenario_.complete = true;
    scenario_.consumer = run_.consumer;
    scenario_.caveats = run_.caveats;
  }

  Finding guarantee_finding() {
    const Guarantee guarantee = output_.guarantee;
    Finding finding{guarantee_name(guarantee), std::string(guarantee_sentence(guarantee)), Verdict::kHolds,
                    counts_text(verification_, output_)};
    if (nothing_matches()) {
      finding.verdict = Verdict::kNotExercised;
      scenario_.reasons.push_back(mismatch_reason());
      return finding;
    }
    if (guarantee != Guarantee::kAtMostOnce) finding.lost = counts_.lost + counts_.too_small;
    if (guarantee != Guarantee::kAtLeastOnce) finding.doubled = counts_.extra_copies + counts_.too_large;
    finding.violations = finding.lost + finding.doubled + counts_.unexpected + counts_.different;
    finding.witnesses = witnesses_of(output_, Clock(verification_), kWitnessesOfEachKind);
    if (counts_.undecided > 0) finding.summary += fmt::format(", {} undecided", grouped(counts_.undecided));
    if (add_guesses(finding.violations > 0) || (finding.violations == 0 && counts_.undecided > 0)) {
      finding.verdict = Verdict::kNotExercised;
      finding.violations = finding.lost = finding.doubled = 0;
    }
    if (finding.violations == 0) return finding;
    finding.verdict = Verdict::kViolated;
    finding.advice = fmt::format("{}", fmt::join(advice(finding), " "));
    return finding;
  }

  /// Whether a reader has made a guess on which this verdict depends. Each becomes a reason.
  bool add_guesses(bool violated) {
    const size_t before = scenario_.reasons.size();
    const auto add = [&](const verify::SourceSummary& source) {
      for (const std::string& guess : violated ? source.may_cause : source.may_hide)
        scenario_.reasons.push_back(fmt::format("The verdict depends on a guess about {}: {}.", source.name, guess));
    };
    std::ranges::for_each(verification_.inputs, add);
    add(output_.source);
    return scenario_.reasons.size() > before;
  }

  /// "" unless rows of closed windows are missing or too small.
  std::string late_records_text() const {
    uint64_t rows = 0;
    for (const verify::WindowTally& window : output_.windows) rows += window.missing + window.too_small;
    if (rows == 0) return "";
    return fmt::format(
        "{} missing from closed windows, and {} probably dropped as late: after a fault, a job reads its partitions "
        "unevenly, and one that is ahead closes the windows. Check the job's metric of dropped records (Flink: "
        "numLateRecordsDropped; Kafka Streams: dropped-records-total), and raise its grace period above the recovery "
        "time.",
        counts_.missing_records == 0
            ? "Records of " + counted(rows, "row") + " are"
            : counted(counts_.missing_records, "record") + (counts_.missing_records == 1 ? " is" : " are"),
        counts_.missing_records == 1 ? "was" : "were");
  }

  std::string mismatch_reason() const {
    const std::string examples = output_.expected_example.empty() || output_.output_example.empty()
                                     ? ""
                                     : fmt::format(" The first expected one is '{}'; the first in the output is '{}'.",
                                                   output_.expected_example, output_.output_example);
    return fmt::format(
        "No {} of the output matches an expected one.{} Check that both sides are from the same test, {}.",
        by_id_ ? "id" : "row", examples,
        by_id_ ? "and that --id and --output-id name the same thing"
               : "the key columns, and the unit and zone of their times");
  }

  bool transactional_dump() const { return !output_.source.live && output_.source.skipped_offsets > 0; }
  bool looks_uncommitted() const {
    return transactional_dump() && output_.source.longest_skip <= kMostAdjacentMarkers &&
           counts_.duplicated + counts_.too_large > 0 && !looks_like_updates();
  }
  bool looks_like_updates() const {
    return !by_id_ && counts_.extra_copies > counts_.matched && output_.guarantee != Guarantee::kUpsert &&
           output_.keyed;
  }
  static std::string uncommitted_text() {
    return "This dump looks uncommitted: its offsets skip transaction markers but no aborted records, so the extra "
           "copies may be an aborted transaction and no fault of the job. Dump it again with "
           "isolation.level=read_committed. If they stay, they are real, as after a restore from an older checkpoint.";
  }

  std::vector<std::string> advice(const Finding& finding) const {
    std::vector<std::string> hints;
    if (looks_uncommitted()) hints.push_back(uncommitted_text());
    if (std::string late = late_records_text(); finding.lost > 0 && !late.empty()) hints.push_back(std::move(late));
    hints.insert(hints.end(), output_.hints.begin(), output_.hints.end());
    if (finding.lost > 0 && by_id_ && counts_.lost_at_end > 0)
      hints.push_back(fmt::format(
          "{} of the lost records are the last of their partition or file. If the job had not consumed them yet, pass "
          "its offsets with --group or --committed, or pass --until.",
          grouped(counts_.lost_at_end)));
    if (finding.lost > 0 && output_.source.removed > 0)
      hints.emplace_back("The output does not start at offset 0. If retention removed its start, pass --from.");
    if (finding.lost > 0 && counts_.repeated_ids > 0)
      hints.emplace_back("If the job removes duplicates of the input on purpose, pass --deduplicated.");
    if (looks_like_updates())
      hints.emplace_back("Most keys have several rows. If these are updates, pass --guarantee upsert.");
    return hints;
  }

  /// `measured` is absent if it could not be; a lower bound meets no limit.
  void add_limit(std::string name, std::string_view what, std::optional<Duration> limit,
                 std::optional<Duration> measured, bool lower_bound) {
    if (!limit) return;
    Finding& finding = run_.findings.emplace_back(
        Finding{std::move(name), fmt::format("The {} is at most {}.", what, for_people(*limit))});
    if (!measured) {
      finding.summary = "not measured";
      scenario_.reasons.push_back(
          fmt::format("The {} has a limit but was not measured: {}.", what, why_unmeasured(finding.invariant)));
      return;
    }
    finding.violations = *measured > *limit || lower_bound ? 1 : 0;
    finding.verdict = finding.violations > 0 ? Verdict::kViolated : Verdict::kHolds;
    finding.summary =
        fmt::format("{} {}{}, limit {}", what, lower_bound ? "> " : "", for_people(*measured), for_people(*limit));
  }

  /// Whether only an upper bound of the output gap is known, which exceeds the limit.
  bool gap_is_too_coarse() const {
    const std::optional<Duration>& limit = verification_.limits.output_gap;
    const faults::OutputGap gap = timing_.consumer.value_or(faults::ConsumerView{}).longest_gap;
    return limit && !gap.cause.empty() && gap.length > *limit;
  }

  std::string_view why_unmeasured(std::string_view check) const {
    if (!timing_.consumer) return "the output does not carry its time of writing (see --written-at)";
    if (check == "output-gap") return "the limit is below the resolution of the timeline";
    if (timing_.consumer->latency.results == 0) return "it is unknown when the results were due";
    return verification_.faults.empty() ? "pass the time of the fault as --fault-at" : "see the caveats";
  }

  void add_timing() {
    const Time origin = span_of(verification_).value_or(std::pair<Time, Time>()).first;
    const auto since_origin = [&](Time time) { return Time{} + std::max(time - origin, 0_s); };
    run_.consumer = timing_.consumer;
    if (run_.consumer) run_.consumer->longest_gap.began = since_origin(run_.consumer->longest_gap.began);
    scenarios::RecoveryStatistics& recovery = scenario_.recovery;
    for (faults::Episode episode : timing_.recoveries) {
      episode.began = since_origin(episode.began);
      episode.ended = since_origin(episode.ended);
      if (!episode.counts()) continue;
      recovery = {recovery.episodes + 1,
                  1,
                  recovery.censored + (episode.censored ? 1 : 0),
                  0,
                  {},
                  std::max(recovery.max, episode.total())};
      run_.episodes.push_back(std::move(episode));
    }
    // A shard sees longer gaps than there are, so only the merged result is held to the limits.
    if (!whole()) return;
    const verify::Limits& limits = verification_.limits;
    const auto when = [](bool known, Duration value) { return known ? std::optional(value) : std::nullopt; };
    const faults::ConsumerView view = timing_.consumer.value_or(faults::ConsumerView{});
    const bool all_faults = !timing_.recoveries.empty() && timing_.recoveries.size() == verification_.faults.size();
    scenario_.recovery_limit = limits.recovery_time;
    add_limit("recovery-time", "recovery time", limits.recovery_time, when(all_faults, recovery.max),
              recovery.censored > 0);
    add_limit("output-gap", "output gap", limits.output_gap,
              when(timing_.consumer && !gap_is_too_coarse(), view.longest_gap.length), view.longest_gap.censored);
    const bool sampled = view.latency.results > 0;
    add_limit("latency-p50", "median latency", limits.latency_p50, when(sampled, view.latency.p50), false);
    add_limit("latency-p99", "p99 latency", limits.latency_p99, when(sampled, view.latency.p99), false);
    add_limit("latency-max", "largest latency", limits.latency_max, when(sampled, view.latency.max), false);
  }

  /// "" unless more input is pending than a running job explains.
  std::string_view unconsumed_input() const {
    if (2 * counts_.pending > run_.counts.input_records) return "most of its input";
    if (verification_.faults.empty()) return "";
    uint64_t after_fault = 0;
    for (const verify::Bucket& bucket : output_.timeline.buckets)
      if (bucket.start + output_.timeline.width > verification_.faults.back()) after_fault += bucket.input;
    return 10 * counts_.pending > after_fault ? "over a tenth of the input since the fault" : "";
  }

  void add_doubts() {
    std::vector<std::string>& reasons = scenario_.reasons;
    reasons.insert(reasons.end(), output_.doubts.begin(), output_.doubts.end());
    if (output_.source.reread_in_file > 0)
      reasons.push_back(fmt::format(
          "The dump of the output repeats {} with the same partition and offset. Kafka never does that, so they were "
          "counted once. Dump the topic again, or pass overlapping dumps as separate files.",
          counted(output_.source.reread_in_file, "record")));
    if (const std::string_view which = unconsumed_input(); whole() && !which.empty())
      reasons.push_back(
          fmt::format("The job has not consumed {} ({} pending), so it may never have recovered. Verify again when it "
                      "has caught up.",
                      which, counted(counts_.pending, "record")));
    if (whole() && counts_.uncertain > counts_.pending + counts_.expected / 2)
      reasons.emplace_back(
          "Most rows depend on input that may be late, so they could only be held to wide bounds. Check "
          "the grace period, and that the input is in the order in which the job read it.");
  }

  void add_caveats() {
    std::vector<std::string>& caveats = run_.caveats;
    const bool advised = run_.findings.front().verdict == Verdict::kViolated;
    if (looks_uncommitted() && !advised) caveats.push_back(uncommitted_text());
    if (transactional_dump() && !looks_uncommitted() && output_.source.longest_skip <= kMostAdjacentMarkers)
      caveats.emplace_back(
          "The dump shows no aborted transaction. If it was not made with read_committed, aborted records can hide a "
          "loss.");
    if (!by_id_)
      caveats.emplace_back(
          "Rows were compared by value: without ids, a lost and a duplicated record of equal value cancel out.");
    if (!by_id_ && counts_.too_large > 0 && output_.guarantee == Guarantee::kAtLeastOnce)
      caveats.emplace_back("Results that are too large are allowed at least once, and they can hide lost records.");
    if (counts_.repeated_ids > 0)
      caveats.push_back(fmt::format("The input repeats {}. Among its copies, a loss and a duplicate cancel out.",
                                    counted(counts_.repeated_ids, "id")));
    if (by_id_ && output_.compared.empty())
      caveats.emplace_back("Only ids were compared; --compare checks other fields too.");
    caveats.insert(caveats.end(), output_.notes.begin(), output_.notes.end());
    for (const verify::SourceSummary& input : verification_.inputs) add_source_caveats(input);
    add_source_caveats(output_.source);
    caveats.insert(caveats.end(), timing_.remarks.begin(), timing_.remarks.end());
    if (!timing_.consumer && (output_.clock != verify::OutputClock::kNone || !verification_.faults.empty()))
      caveats.emplace_back(
          "Output gap, latency and recovery were not measured: nothing shows that the output carries its time of "
          "writing. Name that field with --written-at.");
  }

  void add_source_caveats(const verify::SourceSummary& source) {
    if (source.bad_lines > 0)
      run_.caveats.push_back(fmt::format("{}: skipped {}.", source.name, counted(source.bad_lines, "unreadable line")));
    for (const std::string& note : source.notes) run_.caveats.push_back(fmt::format("{}: {}.", source.name, note));
  }

  const verify::Verification& verification_;
  const verify::OutputResult& output_;
  const verify::Counts& counts_;
  bool by_id_;
  OutputTiming timing_;
  scenarios::ScenarioResult scenario_;
  scenarios::RunResult run_;
};

}  // namespace

scenarios::SuiteResult suite_of(const verify::Verification& verification) {
  scenarios::SuiteResult suite;
  suite.wall_time = verification.wall_time;
  suite.planned = verification.outputs.size();
  if (verification.shards > 1) suite.shard = fmt::format("{}/{}", verification.shard, verification.shards);
  const auto empty = std::ranges::find(verification.inputs, 0U, &verify::SourceSummary::records);
  if (empty != verification.inputs.end()) {
    suite.scenarios.push_back({.name = empty->name,
                               .conclusion = Conclusion::kInconclusive,
                               .reasons = {empty_source_text("input", *empty)}});
    return suite;
  }
  for (const verify::OutputResult& output : verification.outputs) OutputVerdict(verification, output).add_to(suite);
  return suite;
}

const scenarios::RunResult* run_of_output(const scenarios::SuiteResult& suite, size_t index) {
  if (index >= suite.scenarios.size() || suite.scenarios[index].runs == 0) return nullptr;
  const auto before = std::ranges::count_if(std::span(suite.scenarios).first(index),
                                            [](const scenarios::ScenarioResult& one) { return one.runs > 0; });
  return &suite.runs[static_cast<size_t>(before)];
}

std::vector<std::string> verification_summary(const Contents& contents) {
  std::vector<std::string> sentences;
  for (size_t i = 0; i < contents.suite.scenarios.size(); ++i) {
    if (const scenarios::RunResult* run = run_of_output(contents.suite, i))
      for (const Finding& finding : run->findings)
        if (finding.verdict != Verdict::kNotExercised)
          sentences.push_back(fmt::format("{}: {} {}; {}.", run->scenario, finding.invariant,
                                          finding.verdict == Verdict::kHolds ? "holds" : "is violated",
                                          finding.summary));
    const std::vector<std::string>& reasons = contents.suite.scenarios[i].reasons;
    sentences.insert(sentences.end(), reasons.begin(), reasons.end());
  }
  for (std::string& change : changes_of(contents)) sentences.push_back(std::move(change));
  if (sentences.empty()) sentences.emplace_back("Nothing was compared.");
  return sentences;
}

}  // namespace wavetank::reports

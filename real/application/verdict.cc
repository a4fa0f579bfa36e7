// Under at-least-once, whatever a replay can explain is reported and does not fail. What it may or may not explain is a
// doubt, which makes the run inconclusive.
#include "real/application/verdict.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <deque>
#include <iterator>

#include "oracle/guarantee.h"
#include "real/application/comparison.h"

namespace wavetank::real {
namespace {

struct JudgedOutput {
  OutputSpec spec;
  const Stream& own;
  const Stream& without_faults;
  Reference reference;
  bool has_reference = false;  ///< it had results, or existed, in a run without faults

  bool exactly_once() const { return spec.guarantee == "exactly_once"; }
};

std::string results(uint64_t count) { return fmt::format("{} {}", count, count == 1 ? "result" : "results"); }

/// Why a loss would not show; "" if it would.
std::string blind_spot(const JudgedOutput& output) {
  const Reference& reference = output.reference;
  if (!reference.doubt.empty() || output.spec.dead_letters) return reference.doubt;
  if (reference.expected.empty()) return "it had no results without faults; check its name, or set `guarantee: none`";
  const std::vector<Fields> rows = sorted_fields(reference.expected);
  const bool all_alike = rows.size() > 1 && rows.front() == rows.back();
  if (!all_alike && (output.exactly_once() || 2 * reference.alike <= rows.size())) return {};
  return fmt::format(
      "{} of its {} are equal to another, so a duplicate could hide a loss. Let each result have the id of its input, "
      "and name that field as the input's `unique`",
      reference.alike, results(rows.size()));
}

class OutputReview {
 public:
  OutputReview(const ApplicationSpec& spec, const Record& record) : input_(record) {
    std::map<std::string, Stream::Kind> names;
    for (const Stream& stream : record.streams)
      if (stream.kind != Stream::Kind::kInput) names.emplace(stream.name, stream.kind);
    for (const auto& [name, kind] : names)
      if (OutputSpec own = spec.output(name); own.guarantee != "none") add(std::move(own), kind, record);
  }

  const InputIndex& input() const { return input_; }
  const std::deque<JudgedOutput>& outputs() const { return outputs_; }

 private:
  void add(OutputSpec spec, Stream::Kind kind, const Record& record) {
    std::array<const Stream*, 3> streams{};  // by Stream::reference
    for (const Stream& stream : record.streams)
      if (stream.name == spec.name && stream.kind == kind && stream.reference < streams.size())
        streams[stream.reference] = &stream;
    const bool known = streams[1] != nullptr || streams[2] != nullptr;
    for (const Stream*& stream : streams)
      if (stream == nullptr) stream = &empty_.emplace_back(Stream{spec.name, kind});
    if (spec.guarantee == "auto") spec.guarantee = streams[1]->transactional ? "exactly_once" : "at_least_once";
    if (spec.dead_letters == false)
      spec.dead_letters.reset();
    else if (kind == Stream::Kind::kTopic && names_dead_letters(spec.name))
      spec.dead_letters = true;
    if (spec.updates == false) spec.updates.reset();
    Reference reference = learn_reference({*streams[1], *streams[2], input_, record.header}, spec);
    if (reference.mode == Reference::Mode::kUpdates) spec.updates = true;
    outputs_.push_back({std::move(spec), *streams[0], *streams[1], std::move(reference), known});
  }

  InputIndex input_;
  std::deque<Stream> empty_;
  std::deque<JudgedOutput> outputs_;
};

struct DeadLetters {
  std::set<size_t> inputs;
  bool untraced = false;  ///< the input of one of them is unknown
  uint64_t count = 0;     ///< beyond those of the runs without faults
};

/// A topic that only a run with faults writes, and that holds nothing but input records, may be one for dead letters.
bool holds_dead_letters(const JudgedOutput& output, const InputIndex& input) {
  return output.spec.dead_letters ||
         (!output.has_reference && std::ranges::all_of(output.own.records, [&](const StoredRecord& each) {
           return input.source_of(each).has_value();
         }));
}

DeadLetters dead_letters_in(const OutputReview& review) {
  DeadLetters letters;
  for (const JudgedOutput& output : review.outputs())
    if (holds_dead_letters(output, review.input()))
      for (const StoredRecord* each : compare_output(output.reference, output.own, review.input(), {}).excess) {
        ++letters.count;
        const std::optional<size_t> index = review.input().source_of(*each);
        if (index) letters.inputs.insert(*index);
        letters.untraced |= !index;
      }
  return letters;
}

/// The findings of one run, one for each guarantee.
class Verdicts {
 public:
  Verdicts(bool caught_up, bool replayed, scenarios::RunResult& run)
      : caught_up_(caught_up), replayed_(replayed), run_(run) {}

  void add(const JudgedOutput& output, const OutputComparison& found, const DeadLetters& letters) {
    Finding& finding = finding_of(output);
    name_ = output.spec.name;
    parts_.clear();
    const std::string blind =
        output.own.unreadable.empty() ? blind_spot(output) : "it could not be read: " + output.own.unreadable;
    if (!blind.empty()) finding.waivers.push_back(fmt::format("{} cannot be judged: {}", name_, blind));
    if (output.reference.doubt.empty() && output.own.unreadable.empty()) {
      add_shortfall(finding, found, letters);
      if (!output.spec.dead_letters) add_excess(finding, output, found);
    }
    if (!found.serial.empty())
      run_.caveats.push_back(fmt::format("{}: `{}` was left out as a generated id.", name_, found.serial));
    const std::string summary = !parts_.empty() ? fmt::to_string(fmt::join(parts_, ", "))
                                : blind.empty() ? "all as without faults"
                                                : "not judged";
    finding.summary += fmt::format("{}{}: {} expected, {}", finding.summary.empty() ? "" : "; ", name_,
                                   results(found.expected), summary);
  }

  /// It may take dead letters, or results that the fault has made wrong.
  void add_unknown_topic(const std::string& topic) { unknown_topics_.push_back(topic); }

  void finish() {
    if (findings_.empty())
      finding_of(oracle::Guarantee::kAtLeastOnce).waivers.emplace_back("the application has no output that is judged");
    for (auto& [guarantee, finding] : findings_) {
      if (!caught_up_) finding.waivers.emplace_back("the application did not catch up, so missing output may yet come");
      for (const std::string& topic : unknown_topics_)
        finding.waivers.push_back(
            fmt::format("the topic {} was written only under the fault. If it takes records that the application gave "
                        "up on, set `dead_letters: true` for it; if it holds no results, set `guarantee: none`",
                        topic));
      finding.verdict = finding.violations > 0    ? Verdict::kViolated
                        : finding.waivers.empty() ? Verdict::kHolds
                                                  : Verdict::kWaived;
      run_.findings.push_back(std::move(finding));
    }
  }

 private:
  Finding& finding_of(const JudgedOutput& output) {
    return finding_of(output.exactly_once() ? oracle::Guarantee::kExactlyOnce : oracle::Guarantee::kAtLeastOnce);
  }
  Finding& finding_of(oracle::Guarantee guarantee) {
    const char* const sentence = guarantee == oracle::Guarantee::kExactlyOnce
                                     ? "The output has the results of a run without faults, each exactly once."
                                     : "The output has every result of a run without faults.";
    return findings_.try_emplace(guarantee, Finding{std::string(oracle::invariant_of(guarantee)), sentence})
        .first->second;
  }

  /// Returns their number.
  uint64_t report(const Differences& some, std::string_view word) {
    if (some.count > 0) parts_.push_back(fmt::format("{} {}", some.count, word));
    return some.count;
  }
  uint64_t violate(Finding& finding, const Differences& some, std::string_view word) {
    finding.violations += report(some, word);
    for (const std::string& example : some.examples)
      finding.witnesses.push_back(fmt::format("{}: {}: {}", name_, word, example));
    return some.count;
  }
  void doubt(Finding& finding, const Differences& some, std::string_view word, const std::string& reason) {
    if (report(some, word) > 0)
      finding.waivers.push_back(
          fmt::format("{} has {} {} ({}), {}", name_, results(some.count), word, some.examples.front(), reason));
  }

  void add_shortfall(Finding& finding, const OutputComparison& found, const DeadLetters& letters) {
    report(found.diverted, "diverted to dead letters");
    if (!caught_up_) {
      report(found.lost, "missing");
      return;
    }
    const std::string diverted = "which the records that went to a dead-letter topic may explain";
    if (letters.count > 0 && (letters.untraced || found.untraced_loss))
      doubt(finding, found.lost, "missing", diverted);
    else
      finding.lost += violate(finding, found.lost, "lost");
    letters.count > 0 ? doubt(finding, found.lower, "too low", diverted)
                      : void(violate(finding, found.lower, "too low"));
  }

  void add_excess(Finding& finding, const JudgedOutput& output, const OutputComparison& found) {
    finding.doubled += found.duplicated.count;
    const std::string remedy =
        "which depends on what it holds. If only each key's last value counts, set `updates: true`; otherwise let each "
        "result have the id of its input";
    if (caught_up_) doubt(finding, found.as_updates, "out of sequence", remedy);
    if (output.exactly_once()) {
      doubt(finding, found.superseded, "superseded", remedy);
      violate(finding, found.duplicated, "duplicated");
      violate(finding, found.higher, "too high");
      if (!caught_up_) return;
      violate(finding, found.changed, "different");
      violate(finding, found.unexpected, "unexpected");
      return;
    }
    report(found.duplicated, "duplicated");
    report(found.unexpected, "unexpected");
    if (report(found.higher, "higher") > 0)
      run_.caveats.push_back(
          fmt::format("{}: {} higher than without faults, such as {}. At-least-once allows that after a replay, "
                      "but a higher count can hide a loss.",
                      name_, results(found.higher.count) + (found.higher.count == 1 ? " is" : " are"),
                      found.higher.examples.front()));
    doubt(finding, found.changed, "with other values",
          fmt::format("which a replay may or may not explain; if `{}` may differ, list that as `ignore`",
                      fmt::join(found.changed_fields, "` and `")));
    if (output.reference.alike > 0 && (replayed_ || found.duplicated.count > 0) && blind_spot(output).empty())
      finding.waivers.push_back(
          fmt::format("{} has {} that are equal to another, and a replay could hide a loss among them", name_,
                      results(output.reference.alike)));
  }

  bool caught_up_;
  bool replayed_;
  scenarios::RunResult& run_;
  std::map<oracle::Guarantee, Finding> findings_;
  std::vector<std::string> unknown_topics_;
  std::string name_;                // of the output that is being added
  std::vector<std::string> parts_;  // of its summary
};

void add_times(const JudgedOutput& output, const InputIndex& input, OutputJudgement& judgement,
               scenarios::RunResult& run) {
  OutputTimes times = output_times(output.reference, output.own, input);
  if (times.results.empty()) return;
  if (times.relative)
    run.caveats.push_back(
        fmt::format("{}: no field names the input of a result, so its latency is the delay beyond that without faults.",
                    output.spec.name));
  judgement.times[output.spec.name] = std::move(times.results);
  judgement.times_without_faults[output.spec.name] =
      output_times(output.reference, output.without_faults, input).results;
}

std::string summary_of(const JudgedOutput& output) {
  const Reference& reference = output.reference;
  std::string text = output.spec.updates ? fmt::format("the last value of {} keys", reference.expected.size())
                                         : results(reference.expected.size());
  text += output.spec.dead_letters ? ", dead letters" : output.exactly_once() ? ", exactly once" : ", at least once";
  std::vector<std::string> left_out;
  for (const auto& [field, reason] : reference.left_out) left_out.push_back(fmt::format("`{}` ({})", field, reason));
  return left_out.empty() ? text : fmt::format("{}; left out {}", text, fmt::join(left_out, ", "));
}

}  // namespace

OutputJudgement judge_by_reference(const ApplicationSpec& spec, const Record& record, bool caught_up,
                                   scenarios::RunResult& run) {
  const OutputReview review(spec, record);
  const DeadLetters letters = dead_letters_in(review);
  Verdicts verdicts(caught_up, Activity::replay(record).replayed(), run);
  OutputJudgement judgement;
  for (const JudgedOutput& output : review.outputs()) {
    run.counts.output_records += std::ranges::count(output.own.records, true, &StoredRecord::current);
    if (!output.has_reference) {
      if (!output.spec.dead_letters && !output.own.records.empty()) verdicts.add_unknown_topic(output.spec.name);
      continue;
    }
    const OutputComparison found = compare_output(output.reference, output.own, review.input(), letters.inputs);
    verdicts.add(output, found, letters);
    if (output.reference.doubt.empty()) judgement.missing += found.lost.count + found.lower.count + found.changed.count;
    if (output.spec.dead_letters) continue;
    add_times(output, review.input(), judgement, run);
    std::ranges::move(traced_results(output.reference, output.own, review.input()),
                      std::back_inserter(judgement.results));
    std::ranges::copy(found.lost_inputs, std::back_inserter(judgement.lost));
    std::ranges::copy(found.wrong_inputs, std::back_inserter(judgement.wrong));
  }
  std::ranges::sort(judgement.lost);
  std::ranges::sort(judgement.wrong);
  verdicts.finish();
  run.counts.dead_letters = letters.count;
  if (letters.count > 0)
    run.caveats.push_back(
        fmt::format("The faults sent {} {} to a topic for dead letters. Their results count as diverted, not as lost.",
                    letters.count, letters.count == 1 ? "record" : "records"));
  return judgement;
}

std::vector<LearntOutput> learnt_outputs(const ApplicationSpec& spec, const Record& record) {
  std::vector<LearntOutput> all;
  const OutputReview review(spec, record);
  for (const JudgedOutput& output : review.outputs())
    all.push_back({output.spec, summary_of(output), blind_spot(output)});
  return all;
}

std::optional<ReferenceOrigins> reference_origins(const ApplicationSpec& spec, const Record& record) {
  const OutputReview review(spec, record);
  ReferenceOrigins origins;
  for (const Stream& stream : record.streams) {
    if (stream.reference == 0) continue;
    std::vector<InputPlace>& places = origins.emplace_back();
    const auto output =
        std::ranges::find(review.outputs(), stream.name, [](const JudgedOutput& each) { return each.spec.name; });
    if (output == review.outputs().end()) continue;
    if (output->spec.updates) return std::nullopt;
    for (const Row& row : output->reference.rows_of(stream)) {
      const std::optional<size_t> cause = output->spec.dead_letters
                                              ? review.input().source_of(*row.record)
                                              : output->reference.cause_of(row.fields, review.input());
      if (!cause || !row.record->current) return std::nullopt;
      const InputEntry& input = record.input[*cause];
      places.push_back({{input.topic, input.partition}, input.offset});
    }
  }
  return origins;
}

bool names_dead_letters(const std::string& topic) {
  std::string words = " ";
  for (const char c : topic)
    words += std::isalnum(static_cast<unsigned char>(c)) != 0 ? static_cast<char>(std::tolower(c)) : ' ';
  words += ' ';
  constexpr std::string_view kWords[] = {" dlt ", " dlq ", " dead letter", " deadletter", " poison"};
  return std::ranges::any_of(kWords, [&](std::string_view word) { return words.find(word) != std::string::npos; });
}

}  // namespace wavetank::real

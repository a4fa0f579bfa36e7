// Collects the rulings on all outputs into one finding for each guarantee.
#include "tester/outputs/verdict.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>
#include <span>

#include "base/counted.h"
#include "base/ranges.h"
#include "tester/cause/wording.h"
#include "tester/judge/controls.h"
#include "tester/judge/waivers.h"
#include "tester/outputs/awaited_results.h"
#include "tester/outputs/bad_record_rule.h"
#include "tester/outputs/contract_terms.h"
#include "tester/outputs/doubts.h"
#include "tester/outputs/failed_requests.h"
#include "tester/outputs/finding_text.h"
#include "tester/outputs/numbering.h"
#include "tester/outputs/other_readings.h"
#include "tester/outputs/rulings.h"
#include "tester/outputs/self_test.h"
#include "tester/outputs/skipped_updates.h"
#include "tester/outputs/store_coverage.h"
#include "tester/outputs/tracing.h"
#include "tester/outputs/unlisted_outputs.h"
#include "tester/record/versions.h"
#include "tester/services/bookkeeping.h"

namespace wavetank::tester {
namespace {

using Waiver = Finding::Waiver;

/// A page lists them all, and the terminal the first few.
constexpr size_t kMostWitnessesOfKind = 1000;
/// A damaged result lists all inputs of its key. The results beyond this many entries get an unknown cause.
constexpr size_t kMostListedInputs = 2'000'000;

/// The settings that would remove a blind spot need a listed output, so an unlisted one gets other advice.
SelfTestResult self_test_of(const ApplicationSpec& spec, const JudgedOutput& output, const InputIndex& input) {
  const Stream& observed = output.observed;
  SelfTestResult result = observed.unreadable.empty()
                              ? run_self_test(output, input)
                              : SelfTestResult{"", "it could not be read: " + observed.unreadable};
  if (!observed.is_unlisted() || result.blind_spot.empty()) return result;
  return {.blind_spot =
              fmt::format("{}. {}", observed.unreadable.empty() ? "it cannot be compared as it is" : result.blind_spot,
                          unlisted_advice(spec, observed)),
          .can_fail = result.can_fail};
}

/// Does nothing if `text` is empty.
void add_doubt(Finding& finding, std::string id, std::string text) {
  if (!text.empty()) finding.waivers.push_back({Waiver::Kind::kNotCheckable, std::move(id), std::move(text)});
}

class Verdicts {
 public:
  Verdicts(const ApplicationSpec& spec, const Record& record, const OutputReview& review, bool caught_up,
           harness::RunResult& run)
      : spec_(spec),
        review_(review),
        record_(record),
        input_(review.input()),
        bad_records_(record, input_),
        // A good record that is parked with a bad one has lost its results.
        letters_(bad_records_.applies() ? DeadLetters() : review.dead_letters()),
        requests_(record, review),
        last_failed_(record.last_failed_request()),
        caught_up_(caught_up),
        replayed_(Activity::replay(record).replayed()),
        run_(run) {}

  void add(const JudgedOutput& output) {
    run_.counts.output_records += ranges::count(output.observed.records, true, &StoredRecord::current);
    const bool unlisted = output.observed.is_unlisted();
    if (run_.real && !unlisted)
      std::ranges::move(contract_terms(output, input_), std::back_inserter(run_.real->contract));
    if (!output.has_reference) {
      if (!output.dead_letters && !output.observed.records.empty() && !bad_records_.applies())
        unknown_topics_.push_back(output.spec.name);
      return;
    }
    OutputComparison found = compare_output(output.reference.contract,
                                            {requests_.expected_of(output), output.effects, letters_.inputs}, input_);
    has_excuses_ = bad_records_.excuse(output, found);
    set_aside_unproven_damage(output, input_, found);
    if (ranges::count(record_.header.strict.unmerged, output.spec.name) != 0) add_skipped_updates(output, found);
    const SelfTestResult self_test = self_test_of(spec_, output, input_);
    unlisted ? add_unlisted_finding(output, found, self_test) : add_finding(output, found, self_test);
    if (output.reference.doubt.empty() && !requests_.obscures(output))
      judgement_.missing += found.lost.size() + found.lower.size() + found.impossible.size() + found.changed.size();
    if (output.dead_letters) return;
    if (!unlisted) add_times(output);
    if (!unlisted && has_deploy(record_)) add_repeated(output, found);
    std::ranges::move(traced_results(output, input_), std::back_inserter(judgement_.results));
    std::ranges::copy(found.lost_inputs, std::back_inserter(judgement_.lost));
    std::ranges::copy(found.wrong_inputs, std::back_inserter(judgement_.wrong));
  }

  /// `doubt`, unless its text is empty, concerns all outputs.
  OutputJudgement finish(const Waiver& doubt, LossWording wording) {
    if (findings_.empty())
      add_doubt(finding_of(false), "no-judged-output", "the application has no output that is judged");
    const std::optional<AwaitedResults> awaited =
        wording == LossWording::kAsProven ? awaited_results(spec_, record_, judgement_) : std::nullopt;
    for (auto& [exactly_once, finding] : findings_) {
      add_common_waivers(finding);
      if (!doubt.text.empty()) finding.waivers.push_back(doubt);
      add_doubt(finding, "bad-record", bad_records_.doubt());
      add_doubt(finding, "unrouted-input", unrouted_input_doubt(record_));
      if (finding.violations == 0) add_missing_keys(finding);
      texts_[exactly_once].write_into(finding, awaited);
      if (awaited && !awaited->is_endless && finding.lost > 0) judgement_.awaited.push_back(finding.invariant);
      finding.verdict = finding.violations > 0    ? Verdict::kViolated
                        : finding.waivers.empty() ? Verdict::kHolds
                                                  : Verdict::kWaived;
      run_.findings.push_back(std::move(finding));
    }
    run_.counts.dead_letters = letters_.count;
    if (letters_.count > 0)
      run_.caveats.push_back(
          {.id = "dead-letters",
           .text = fmt::format(
               "The faults sent {} to a topic for dead letters. Their results count as diverted, not as lost.",
               quantity(letters_.count, "record"))});
    if (std::string text = requests_.caveat(); !text.empty())
      harness::add_caveat(run_, {.id = "failed-requests", .text = std::move(text)});
    if (std::string text = bad_records_.caveat(); !text.empty())
      harness::add_caveat(run_, {harness::Caveat::Kind::kNotJudged, "bad-record", std::move(text)});
    for (std::string& line : self_test_lines_) run_.caveats.push_back({.id = "self-test", .text = std::move(line)});
    ranges::stable_sort(judgement_.lost);
    ranges::stable_sort(judgement_.wrong);
    return std::move(judgement_);
  }

 private:
  Finding& finding_of(bool exactly_once) {
    const char* const name = exactly_once ? "exactly-once" : "at-least-once";
    const char* const sentence = exactly_once ? "The output has the results of a run without faults, each exactly once."
                                              : "The output has every result of a run without faults.";
    return findings_.try_emplace(exactly_once, Finding{name, sentence}).first->second;
  }

  void add_finding(const JudgedOutput& output, const OutputComparison& found, SelfTestResult self_test) {
    Finding& finding = finding_of(output.exactly_once());
    const std::string& name = output.spec.name;
    if (self_test.blind_spot.empty()) self_test.blind_spot = requests_.doubt_about(output);
    if (self_test.complete)
      finding.sentence += fmt::format(" (Self-test of {}: {}.)", name, self_test.line);
    else if (!self_test.line.empty())
      self_test_lines_.push_back(fmt::format("{}: {}.", name, self_test.line));
    if (!self_test.blind_spot.empty())
      finding.waivers.push_back(self_test.can_fail || output.observed.is_unlisted()
                                    ? rules_out_pass(name, name, self_test.blind_spot)
                                    : Waiver{Waiver::Kind::kNotCheckable, "blind-spot/" + name,
                                             name + " cannot be judged: " + self_test.blind_spot});
    add_doubt(finding, "mixed-versions/" + name, output.version_doubt);
    add_doubt(finding, "reused-serial/" + name, reused_serial_doubt(output.reference, output.observed));
    add_doubt(finding, "hidden-duplicate/" + name, hidden_duplicate_doubt(record_, output));
    for (const std::string& text : output.version_caveats)
      run_.caveats.push_back({.id = "mixed-versions", .text = text});
    FindingText& text = texts_[output.exactly_once()];
    const char* const if_same = self_test.can_fail && !requests_.obscures(output) ? "none missing"
                                : self_test.blind_spot.empty()                    ? "all as without faults"
                                                                                  : "not judged";
    text.add_output(name, found.expected, if_same);
    if (output.reference.doubt.empty() && output.observed.unreadable.empty() && !requests_.obscures(output))
      for (const Ruling& ruling : weighed_rulings(output, found, finding)) {
        text.add_count(ruling);
        apply(ruling, output, finding);
      }
    if (!caught_up_) add_doubt(finding, "beyond-stall/" + name, doubt_beyond_stall(output, found, record_));
    if (self_test.blind_spot.empty() && !output.exactly_once() && !output.dead_letters)
      add_replay_limits(output, found, finding);
  }

  /// Its doubts and its failure come with the line that leaves the output out.
  void add_unlisted_finding(const JudgedOutput& output, const OutputComparison& found,
                            const SelfTestResult& self_test) {
    Finding& finding = finding_of(output.exactly_once());
    const size_t earlier_waivers = finding.waivers.size();
    const uint64_t earlier_violations = finding.violations;
    add_finding(output, found, self_test);
    const std::string advice = unlisted_advice(spec_, output.observed);
    if (finding.violations > earlier_violations) finding.advice += (finding.advice.empty() ? "" : " ") + advice + ".";
    if (finding.waivers.size() == earlier_waivers) return;
    finding.waivers.resize(earlier_waivers + 1);
    if (self_test.blind_spot.empty())
      finding.waivers.back().text += ". " + advice;  // a blind spot has the advice already
  }

  /// A violation becomes a doubt if a failed request, a guess or the timing of the input may explain it. A pass that
  /// rests on a guess adds a waiver to `finding`.
  std::vector<Ruling> weighed_rulings(const JudgedOutput& output, const OutputComparison& found,
                                      Finding& finding) const {
    std::vector<Ruling> rulings = rulings_on(output, found, letters_, caught_up_);
    for (Ruling& ruling : rulings) requests_.weigh(output, found, ruling);
    // Another reading would count the results of a bad record again.
    const bool is_violated = ranges::count(rulings, Ruling::Weight::kViolation, &Ruling::weight) != 0;
    const std::string guess =
        has_excuses_ && !is_violated
            ? ""
            : doubt_of_other_readings({output, found, rulings, letters_, requests_, caught_up_}, review_);
    const std::string timing = timing_doubt(record_.header.controls, output.spec.name);
    if (!guess.empty() && !is_violated)
      add_doubt(finding, "guessed-contract/" + output.spec.name,
                fmt::format("{} may have damaged results, {}", output.spec.name, guess));
    for (Ruling& ruling : rulings) {
      // No timing makes an application write the very same result twice.
      const bool has_copies = ruling.differences == &found.duplicated && found.copies > 0;
      const std::string& doubt = !guess.empty() || has_copies ? guess : timing;
      if (ruling.weight != Ruling::Weight::kViolation || doubt.empty()) continue;
      ruling.weight = Ruling::Weight::kDoubt;
      ruling.doubt = doubt;
    }
    doubt_shifted_offsets(record_, output, found, rulings);
    doubt_dropped_redeliveries(record_, output, found, rulings);
    if (output.observed.is_unlisted()) weigh_unlisted(output, found, input_, rulings);
    return rulings;
  }

  void apply(const Ruling& ruling, const JudgedOutput& output, Finding& finding) {
    const Differences& all = *ruling.differences;
    const bool violated = ruling.weight == Ruling::Weight::kViolation;
    if (ruling.kind == DamagedResult::Kind::kDuplicated && (violated || !output.dead_letters))
      finding.doubled += all.size();
    if (ruling.weight == Ruling::Weight::kDoubt)
      add_doubt(finding, "",
                fmt::format("{} has {} {} ({}), {}", output.spec.name, quantity(all.size(), "result"), ruling.word,
                            all.front().text, ruling.doubt));
    if (!violated) return;
    finding.violations += all.size();
    if (ruling.kind == DamagedResult::Kind::kLost) finding.lost += all.size();
    for (size_t i = 0; i < all.size() && listed_inputs_ < kMostListedInputs; ++i) {
      if (i < kMostWitnessesOfKind)
        texts_[output.exactly_once()].add_witness(
            ruling,
            all[i].text +
                (ruling.kind == DamagedResult::Kind::kLost ? requests_.outcome_behind(output, all[i].fields) : ""));
      DamagedResult& damaged = judgement_.damaged.emplace_back(describe(all[i], ruling.kind, output));
      damaged.check = finding.invariant;
      listed_inputs_ += damaged.inputs.size();
    }
  }

  DamagedResult describe(const ResultDifference& difference, DamagedResult::Kind kind,
                         const JudgedOutput& output) const {
    const Reference& reference = output.reference;
    Fields name = reference.contract.identity_of(difference.fields);
    // The Kafka key mostly repeats a field, and a call's address is the same for all results.
    std::erase_if(name, [&](const auto& field) {
      const auto repeats = [&](const auto& other) {
        return other.first != kKeyField && other.second.text == field.second.text;
      };
      return field.first == kKeyField
                 ? ranges::any_of(difference.fields, repeats)
                 : reference.reader.omits(column_of(field.first)) ||
                       (is_within(field.first, "request") && !reference.contract.identifying.contains(field.first));
    });
    DamagedResult result{kind, output.spec.name, fields_text(name.empty() ? difference.fields : name),
                         reference.contract.inputs_of(difference.fields, input_)};
    if (difference.expected != nullptr) result.expected = *difference.expected;
    for (const StoredRecord* record : difference.found) result.found.push_back(*record);
    if (const std::string& field = reference.reader.idempotency_key(); difference.by_idempotency_key)
      result.idempotency_key =
          field.substr(field.starts_with(kHeaderPrefix) ? std::string_view(kHeaderPrefix).size() : 0);
    return result;
  }

  void add_replay_limits(const JudgedOutput& output, const OutputComparison& found, Finding& finding) {
    if (!found.higher.empty())
      run_.caveats.push_back(
          {.id = "higher-counts",
           .text = fmt::format(
               "{}: {} {} higher than without faults, such as {}. At-least-once allows that after a replay, "
               "but a higher count can hide a loss.",
               output.spec.name, quantity(found.higher.size(), "result"), found.higher.size() == 1 ? "is" : "are",
               found.higher.front().text)});
    if (!found.shifted.empty())
      run_.caveats.push_back(
          {.id = "shifted-averages",
           .text = fmt::format("{}: {} of `averages` differed, such as {}. That can hide a loss.", output.spec.name,
                               quantity(found.shifted.size(), "value"), found.shifted.front().text)});
    if (output.reference.alike > 0 && (replayed_ || !found.duplicated.empty()))
      add_doubt(finding, "equal-results/" + output.spec.name,
                fmt::format("{} has {} that are equal to another, and a replay could hide a loss among them",
                            output.spec.name, quantity(output.reference.alike, "result")));
  }

  void add_common_waivers(Finding& finding) const {
    if (!caught_up_) finding.waivers.push_back(stall_waiver());
    if (last_failed_ != nullptr && caught_up_)
      add_doubt(finding, "last-request-failed",
                fmt::format(
                    "{} {}, and too few later requests show that its server has recovered. If the fault outlasted the "
                    "input, send more",
                    place_text(*last_failed_), last_failed_->error));
    for (const std::string& topic : unknown_topics_)
      add_doubt(
          finding, "unknown-topic/" + topic,
          fmt::format("the topic {} was written only under the fault. If it takes records that the application gave "
                      "up on, set `dead_letters: true` for it; if it holds no results, set `guarantee: none`",
                      topic));
    for (const std::string& topic : letters_.uncertain_topics)
      if (ranges::count(unknown_topics_, topic) == 0)
        add_doubt(
            finding, "unknown-topic/" + topic,
            fmt::format("the topic {} got further input records under the fault. If it takes records that the "
                        "application gave up on, set `dead_letters: true` for it, and otherwise `dead_letters: false`",
                        topic));
  }

  /// The previous version of a deploy may write other keys.
  void add_missing_keys(Finding& finding) const {
    if (!caught_up_ || has_deploy(record_)) return;
    const auto failed = ranges::count(record_.input, Time::never(), &InputEntry::acknowledged);
    for (std::string& text : missing_key_doubts(spec_, record_, static_cast<size_t>(failed) + letters_.count))
      add_doubt(finding, "missing-keys", std::move(text));
  }

  void add_repeated(const JudgedOutput& output, const OutputComparison& found) {
    for (const Differences* kind :
         {&found.duplicated, &found.unexpected, &found.higher, &found.shifted, &found.changed})
      for (const ResultDifference& each : *kind) {
        const std::vector<size_t> inputs = output.reference.contract.inputs_of(each.fields, input_);
        judgement_.repeated.insert(inputs.begin(), inputs.end());
      }
  }

  void add_times(const JudgedOutput& output) {
    OutputTimes times = output_times(output.reference, output.observed, output.effects.rows, input_);
    if (times.results.empty()) return;
    if (times.relative)
      run_.caveats.push_back(
          {.id = "relative-latency",
           .text = fmt::format(
               "{}: no field names the input of a result, so its latency is the delay beyond that without faults.",
               output.spec.name)});
    judgement_.times[output.spec.name] = std::move(times.results);
    judgement_.times_without_faults[output.spec.name] =
        output_times(output.reference, output.without_faults, output.reference.all, input_).results;
  }

  const ApplicationSpec& spec_;
  const OutputReview& review_;
  const Record& record_;
  const InputIndex& input_;
  BadRecordRule bad_records_;
  bool has_excuses_ = false;  // in the current output
  DeadLetters letters_;
  FailedRequests requests_;
  const InputEntry* last_failed_;
  bool caught_up_;
  bool replayed_;
  harness::RunResult& run_;
  OutputJudgement judgement_;
  size_t listed_inputs_ = 0;
  std::map<bool, Finding, std::greater<>> findings_;  // exactly-once first
  std::map<bool, FindingText> texts_;                 // with the same keys
  std::vector<std::string> unknown_topics_;  // they may take dead letters, or results that the fault has made wrong
  std::vector<std::string> self_test_lines_;
};

std::string summary_of(const JudgedOutput& output) {
  const Reference& reference = output.reference;
  const bool updates = reference.contract.mode == OutputContract::Mode::kUpdates;
  const bool windows = reference.contract.key.size() > 1 && !reference.contract.windows.empty();
  return fmt::format("{}{}, {}{}", updates ? "the last value of " : "",
                     quantity(reference.expected.size(), !updates  ? "result"
                                                         : windows ? "window"
                                                                   : "key"),
                     output.dead_letters     ? "dead letters"
                     : output.exactly_once() ? "exactly once"
                                             : "at least once",
                     reference.reader.idempotency_key().empty()
                         ? ""
                         : fmt::format("; repetitions under one `{}` count once", reference.reader.idempotency_key()));
}

/// Many clients print one page by default. The output then stops growing at a round size while its input goes on.
size_t row_limit_of(const JudgedOutput& output, const InputIndex& input, const Record& record) {
  const Reference& reference = output.reference;
  const size_t size = reference.expected.size();
  if (output.spec.command.empty() || reference.contract.mode == OutputContract::Mode::kUpdates || size == 0 ||
      size % 10 != 0)
    return 0;
  size_t last = 0;
  for (size_t i = 0; i < size; ++i)
    last = std::max(last, reference.contract.cause_of(reference.all[i].fields, input).value_or(SIZE_MAX));
  if (last == SIZE_MAX) return 0;
  const auto inputs_from = [&](size_t first) {
    return ranges::count(std::span(record.input).subspan(first), record.input[last].topic, &InputEntry::topic);
  };
  // A filter may drop the last few records, so at least a fifth of the input must follow the last one with a result.
  return inputs_from(last + 1) * 5 >= inputs_from(0) ? size : 0;
}

}  // namespace

OutputJudgement judge_by_reference(const ApplicationSpec& spec, const Record& record, bool caught_up,
                                   harness::RunResult& run, LossWording wording) {
  const OutputReview review(spec, record);
  Verdicts verdicts(spec, record, review, caught_up, run);
  for (const JudgedOutput& output : review.outputs()) verdicts.add(output);
  for (std::string& text : lookup_caveats(spec, record))
    harness::add_caveat(run, {harness::Caveat::Kind::kNotJudged, "lookup", std::move(text)});
  const StoreCoverage stores = store_coverage(spec, record);
  if (!stores.caveat.empty()) {
    harness::add_caveat(run, {harness::Caveat::Kind::kNotJudged, "unlisted-tables", stores.caveat});
    // A summary shows only the first few.
    std::rotate(run.caveats.begin(), run.caveats.end() - 1, run.caveats.end());
  }
  if (!stores.expiring_keys.empty())
    harness::add_caveat(run, {harness::Caveat::Kind::kNotJudged, "expiring-keys", stores.expiring_keys});
  if (std::string text = bookkeeping_sentence(record.streams); !text.empty())
    harness::add_caveat(run, {harness::Caveat::Kind::kNotJudged, "bookkeeping", std::move(text)});
  return verdicts.finish(stores.doubt, wording);
}

std::vector<std::string> changed_outputs(const ApplicationSpec& spec, const Record& record, bool caught_up) {
  const OutputReview review(spec, record);
  const FailedRequests requests(record, review);
  std::vector<std::string> names;
  for (const JudgedOutput& output : review.outputs()) {
    if (!output.has_reference || !output.observed.unreadable.empty() || requests.obscures(output)) continue;
    const OutputComparison found =
        compare_output(output.reference.contract, {requests.expected_of(output), output.effects}, review.input());
    const auto is_change = [&](const Ruling& ruling) {
      return ruling.weight == Ruling::Weight::kViolation ||
             (ruling.weight == Ruling::Weight::kDoubt && ruling.differences == &found.changed);
    };
    if (ranges::any_of(rulings_on(output, found, {}, caught_up), is_change)) names.push_back(output.spec.name);
  }
  return names;
}

std::vector<LearntOutput> learnt_outputs(const ApplicationSpec& spec, const Record& record) {
  std::vector<LearntOutput> all;
  const OutputReview review(spec, record);
  for (const JudgedOutput& output : review.outputs()) {
    const bool unlisted = output.observed.is_unlisted();
    const SelfTestResult self_test =
        unlisted ? self_test_of(spec, output, review.input()) : run_self_test(output, review.input());
    const std::string summary = summary_of(output) + (self_test.line.empty() ? "" : "; ") + self_test.line;
    const bool sees_all = self_test.complete && output.reference.contract.mode != OutputContract::Mode::kUpdates;
    all.push_back({with_contract(output, review.input()), summary, self_test.blind_spot, output.dead_letters,
                   row_limit_of(output, review.input(), record), contract_terms(output, review.input()),
                   !output.dead_letters && (self_test.blind_spot.empty() || self_test.can_fail),
                   self_test.helpful_share, unlisted, sees_all ? summary_of(output) : summary,
                   self_test.blind_spot.empty() ? question_about(spec, output, review.input(), record) : ""});
  }
  return all;
}

std::optional<ReferenceOrigins> reference_origins(const ApplicationSpec& spec, const Record& record) {
  // A run that takes many faults ends at its first doubt.
  if (!store_coverage(spec, record).doubt.text.empty()) return std::nullopt;
  const OutputReview review(spec, record);
  ReferenceOrigins origins;
  for (const Stream& stream : record.streams) {
    if (stream.reference == 0) continue;
    if (stream.is_unlisted() && !expected_keys(record, stream.name, 0_s).empty()) return std::nullopt;
    std::vector<InputPlace>& places = origins.emplace_back();
    const auto output =
        ranges::find(review.outputs(), stream.name, [](const JudgedOutput& each) { return each.spec.name; });
    if (output == review.outputs().end()) continue;
    if (output->reference.contract.mode == OutputContract::Mode::kUpdates) return std::nullopt;
    // A part of the references may not show that a field varies.
    if (!output->reference.varying.empty() || !stream.unreadable.empty()) return std::nullopt;
    for (const StoredRecord& each : stream.records) {
      std::set<std::optional<size_t>> causes;
      for (const Row& row : output->reference.reader.decode(each))
        causes.insert(output->dead_letters ? review.input().source_of(each, row.fields)
                                           : output->reference.contract.cause_of(row.fields, review.input()));
      const std::optional<size_t> cause = causes.size() == 1 ? *causes.begin() : std::nullopt;
      if (!cause || !each.current) return std::nullopt;
      const InputEntry& input = record.input[*cause];
      places.push_back({{input.topic, input.partition}, input.offset});
    }
  }
  return origins;
}

}  // namespace wavetank::tester

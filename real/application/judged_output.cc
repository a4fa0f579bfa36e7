// A name alone does not make a dead-letter topic: `dlt` also abbreviates other things.
#include "real/application/judged_output.h"

#include <algorithm>
#include <array>

#include "real/application/comparison.h"
#include "real/application/verdict.h"

namespace wavetank::real {

OutputReview::OutputReview(const ApplicationSpec& spec, const Record& record) : input_(record) {
  std::map<std::string, Stream::Kind> names;
  for (const Stream& stream : record.streams)
    if (stream.kind != Stream::Kind::kInput) names.emplace(stream.name, stream.kind);
  for (const auto& [name, kind] : names)
    if (OutputSpec own = spec.output(name); own.guarantee != "none") add(std::move(own), kind, record);
  for (JudgedOutput& output : outputs_)
    output.dead_letters = output.spec.dead_letters.value_or(guess_dead_letters(output));
}

void OutputReview::add(OutputSpec spec, Stream::Kind kind, const Record& record) {
  std::array<const Stream*, 3> streams{};  // by Stream::reference
  for (const Stream& stream : record.streams)
    if (stream.name == spec.name && stream.kind == kind && stream.reference < streams.size())
      streams[stream.reference] = &stream;
  const bool known = streams[1] != nullptr || streams[2] != nullptr;
  for (const Stream*& stream : streams)
    if (stream == nullptr) stream = &empty_.emplace_back(Stream{spec.name, kind});

  // A further dead letter with the same key replaces no earlier one.
  OutputSpec learning = spec;
  if (spec.dead_letters.value_or(names_dead_letters(spec.name))) learning.updates = spec.updates.value_or(false);
  Reference reference = learn_reference({*streams[1], *streams[2], input_, record.header}, learning);
  const auto keyless = std::ranges::count(reference.all, std::string(), &Row::idempotency_key);
  if (spec.guarantee == "auto" && (streams[1]->transactional || (keyless == 0 && !reference.all.empty())))
    spec.guarantee = "exactly_once";
  if (spec.guarantee == "auto" && keyless == std::ssize(reference.all)) spec.guarantee = "at_least_once";
  Effects effects = reference.reader.read(*streams[0]);
  outputs_.push_back({std::move(spec), *streams[0], *streams[1], std::move(reference), std::move(effects), known});
}

bool OutputReview::looks_like_letter(const StoredRecord& record, const Fields& fields) const {
  return input_.is_carried_by(record, fields) || std::ranges::any_of(fields, [](const auto& field) {
           return has_word(field.first, "error err exception reason cause failure stacktrace");
         });
}

bool OutputReview::guess_dead_letters(const JudgedOutput& output) const {
  if (output.own.kind != Stream::Kind::kTopic || !names_dead_letters(output.spec.name)) return false;
  const std::vector<Row>& rows = output.reference.all;
  const auto has_results = [](const JudgedOutput& other) {
    return !names_dead_letters(other.spec.name) && !other.reference.all.empty();
  };
  if (!rows.empty() && rows.size() >= input_.size() && std::ranges::any_of(outputs_, has_results)) return false;
  return std::ranges::all_of(rows, [&](const Row& row) { return looks_like_letter(*row.record, row.fields); });
}

bool OutputReview::lacks_result_of(size_t index) const {
  return std::ranges::any_of(outputs_, [&](const JudgedOutput& output) {
    const auto belongs = [&](const Row& row) { return output.reference.cause_of(row.fields, input_) == index; };
    return std::ranges::any_of(output.reference.all, belongs) && std::ranges::none_of(output.effects.rows, belongs);
  });
}

DeadLetters OutputReview::dead_letters() const {
  DeadLetters letters;
  for (const JudgedOutput& output : outputs_) {
    if (!output.dead_letters &&
        (output.spec.dead_letters == false || output.own.kind != Stream::Kind::kTopic || outputs_.size() == 1 ||
         output.effects.rows.size() <= output.reference.all.size() || !output.reference.doubt.empty()))
      continue;
    OutputComparison found = compare_output(output.reference, {output.reference.all, output.effects}, input_);
    const auto source = [&](const ResultDifference& each) { return input_.source_of(*each.found.back(), each.fields); };
    if (!output.dead_letters) {
      const bool likely = !output.has_reference || names_dead_letters(output.spec.name);
      const auto is_letter = [&](const ResultDifference& each) {
        return source(each) && (likely || looks_like_letter(*each.found.back(), each.fields));
      };
      if (found.unexpected.empty() || !found.lost.empty() || !std::ranges::all_of(found.unexpected, is_letter))
        continue;
      if (!likely && !lacks_result_of(source(found.unexpected.front()).value_or(0))) continue;
      letters.uncertain_topics.push_back(output.spec.name);
    }
    // The replay of a record that is bad without faults diverts nothing.
    std::set<std::optional<size_t>> always;
    for (const Row& row : output.reference.all) always.insert(input_.source_of(*row.record, row.fields));
    for (const Differences* excess : {&found.unexpected, &found.duplicated})
      for (const ResultDifference& each : *excess) {
        const std::optional<size_t> index = source(each);
        if (index && always.contains(index)) continue;
        ++letters.count;
        if (index) letters.inputs.insert(*index);
        letters.untraced |= !index;
      }
  }
  return letters;
}

bool names_dead_letters(const std::string& topic) {
  // Spring Cloud Stream's default is error.TOPIC.GROUP.
  return has_word(
             topic,
             "dlt dlq deadletter deadletters deadletterqueue deadlettertopic poison poisoned poisonpill poisonpills") ||
         (has_word(topic, "dead") && has_word(topic, "letter letters")) ||
         (topic.starts_with("error.") && std::ranges::count(topic, '.') >= 2);
}

}  // namespace wavetank::real

// A name alone does not make a dead-letter topic: `dlt` also abbreviates other things.
#include "tester/outputs/judged_output.h"

#include "base/ranges.h"
#include "tester/outputs/mixed_versions.h"
#include "tester/outputs/unlisted_outputs.h"
#include "tester/outputs/verdict.h"
#include "tester/record/versions.h"
#include "tester/services/bookkeeping.h"
#include "tester/services/unlisted.h"

namespace wavetank::tester {

OutputReview::OutputReview(const ApplicationSpec& spec, const Record& record) : header_(record.header), input_(record) {
  std::map<std::string, const Stream*> names;
  for (const Stream& stream : record.streams)
    if (stream.kind != Stream::Kind::kInput) names.emplace(stream.name, &stream);
  if (has_deploy(record) && !record.previous.empty()) {
    versions_ = std::make_shared<const MixedVersions>(record, input_);
    // The comparison of the versions reports an output that only the previous one writes.
    for (const Stream& earlier : record.previous) {
      const auto is_reference = [&](const Stream& each) { return each.reference != 0 && each.name == earlier.name; };
      if (ranges::none_of(record.streams, is_reference)) names.erase(earlier.name);
    }
  }
  for (const auto& [name, stream] : names)
    if (const OutputSpec stated = stream->is_unlisted() ? spec_of_unlisted(spec, *stream) : spec.output(name);
        stated.guarantee != GuaranteeSetting::kNone &&
        !(stream->is_unlisted() && (is_bookkeeping(record.streams, name) || has_short_lived_keys(record, name))))
      add(stated, *stream, record);
  for (JudgedOutput& output : outputs_) {
    output.dead_letters = output.spec.dead_letters.value_or(takes_dead_letters(output));
    if (!output.dead_letters || output.spec.updates.has_value()) continue;
    // A further dead letter with the same key replaces no earlier one.
    OutputSpec events = output.stated;
    events.updates = false;
    output.reference = read_as(output, events).reference;
  }
}

void OutputReview::add(const OutputSpec& stated, const Stream& example, const Record& record) {
  std::array<const Stream*, 3> streams{};  // by Stream::reference
  for (const Stream& stream : record.streams)
    if (stream.name == stated.name && stream.kind == example.kind && stream.reference < streams.size())
      streams[stream.reference] = &stream;
  const bool known = streams[1] != nullptr || streams[2] != nullptr;
  for (const Stream*& stream : streams)
    if (stream == nullptr)
      stream = &empty_.emplace_back(
          Stream{.name = stated.name, .kind = example.kind, .store = example.store, .table = example.table});
  outputs_.emplace_back(read(stated, streams)).has_reference = known;
}

JudgedOutput OutputReview::read(const OutputSpec& stated, const std::array<const Stream*, 3>& streams) const {
  // Any number of dead letters is allowed, so they need not be those of one version.
  if (versions_ == nullptr || stated.dead_letters == true) return read_new(stated, streams);
  return versions_->read(stated, [&](const OutputSpec& each) { return read_new(each, streams); });
}

JudgedOutput OutputReview::read_new(const OutputSpec& stated, const std::array<const Stream*, 3>& streams) const {
  JudgedOutput output{stated,      stated,      *streams[0],
                      *streams[1], *streams[2], learn_reference({*streams[1], *streams[2], input_, header_}, stated)};
  output.effects = output.reference.reader.read(output.observed);
  const std::vector<Row>& rows = output.reference.all;
  const auto keyless = ranges::count(rows, std::string(), &Row::idempotency_key);
  if (stated.guarantee != GuaranteeSetting::kAuto) {
    output.guarantee_source = TermSource::kStated;
  } else if (streams[1]->transactional) {
    output.spec.guarantee = GuaranteeSetting::kExactlyOnce;
  } else if (keyless == std::ssize(rows)) {
    output.spec.guarantee = GuaranteeSetting::kAtLeastOnce;
  } else if (keyless == 0) {
    output.spec.guarantee = GuaranteeSetting::kExactlyOnce;
    if (output.reference.reader.guesses_idempotency_key()) output.guarantee_source = TermSource::kGuessed;
  }
  return output;
}

JudgedOutput OutputReview::read_as(const JudgedOutput& output, const OutputSpec& stated) const {
  JudgedOutput other = read(stated, {&output.observed, &output.without_faults, &output.second_without_faults});
  other.has_reference = output.has_reference;
  return other;
}

bool OutputReview::takes_dead_letters(const JudgedOutput& output) const {
  if (output.observed.kind != Stream::Kind::kTopic || !names_dead_letters(output.spec.name)) return false;
  const std::vector<Row>& rows = output.reference.all;
  const auto has_results = [](const JudgedOutput& other) {
    return !names_dead_letters(other.spec.name) && !other.reference.all.empty();
  };
  if (!rows.empty() && rows.size() >= input_.size() && ranges::any_of(outputs_, has_results)) return false;
  const auto has_error = [](const auto& field) {
    return has_word(field.first, "error err exception reason cause failure stacktrace");
  };
  return ranges::all_of(rows, [&](const Row& row) {
    return input_.is_carried_by(*row.record, row.fields) ||
           (input_.source_of(*row.record, row.fields) && ranges::any_of(row.fields, has_error));
  });
}

std::set<size_t> OutputReview::inputs_without_result() const {
  std::set<size_t> all;
  for (const JudgedOutput& output : outputs_) {
    const auto cause = [&](const Row& row) {
      return output.reference.contract.cause_of(row.fields, input_).value_or(SIZE_MAX);
    };
    std::set<size_t> missing_causes;
    for (const Row& row : output.required()) missing_causes.insert(cause(row));
    for (const Row& row : output.effects.rows) missing_causes.erase(cause(row));
    all.merge(missing_causes);
  }
  all.erase(SIZE_MAX);
  return all;
}

/// The input record of each result that the reference lacks. The replay of a record that is bad without faults diverts
/// nothing, so it is left out.
std::vector<std::optional<size_t>> OutputReview::further_sources(const JudgedOutput& output) const {
  std::multiset<Fields> usual;
  std::set<std::optional<size_t>> always;
  for (const Row& row : output.reference.all) {
    usual.insert(row.fields);
    always.insert(input_.source_of(*row.record, row.fields));
  }
  std::vector<std::optional<size_t>> sources;
  for (const Row& row : output.effects.rows) {
    if (const auto known = usual.find(row.fields); known != usual.end()) {
      usual.erase(known);
      continue;
    }
    const std::optional<size_t> source = input_.source_of(*row.record, row.fields);
    if (!source || !always.contains(source)) sources.push_back(source);
  }
  return sources;
}

DeadLetters OutputReview::dead_letters() const {
  DeadLetters letters;
  std::optional<std::set<size_t>> incomplete;
  for (const JudgedOutput& output : outputs_) {
    if (!output.dead_letters &&
        (output.spec.dead_letters == false || output.observed.kind != Stream::Kind::kTopic || outputs_.size() == 1 ||
         output.effects.rows.size() <= output.reference.all.size() || !output.reference.doubt.empty()))
      continue;
    std::vector<std::optional<size_t>> sources = further_sources(output);
    if (sources.empty()) continue;
    if (!incomplete) incomplete = inputs_without_result();
    const auto lacks_result = [&](std::optional<size_t> source) { return source && incomplete->contains(*source); };
    if (!output.dead_letters) {
      // Whatever a topic is called, it may have taken the records whose results are missing.
      const bool likely = !output.has_reference || names_dead_letters(output.spec.name);
      std::erase_if(sources,
                    [&](std::optional<size_t> source) { return !source || !(likely || lacks_result(source)); });
      if (sources.empty()) continue;
      letters.uncertain_topics.push_back(output.spec.name);
    } else if (!output.spec.dead_letters && !ranges::all_of(sources, lacks_result)) {
      letters.unexplained_topics.push_back(output.spec.name);
    }
    letters.count += sources.size();
    for (const std::optional<size_t>& source : sources) {
      if (source) letters.inputs.insert(*source);
      letters.untraced |= !source;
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
         (topic.starts_with("error.") && ranges::count(topic, '.') >= 2);
}

}  // namespace wavetank::tester

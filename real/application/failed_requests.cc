// The reference had every request. A run in which one took no effect had another input, so only the results that belong
// to one request each can still be compared.
#include "real/application/failed_requests.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "env/counted.h"
#include "real/cause/story.h"

namespace wavetank::real {

FailedRequests::FailedRequests(const Record& record, const OutputReview& review)
    : record_(record), input_(review.input()) {
  for (size_t i = 0; i < record.input.size(); ++i)
    if (record.input[i].request && record.input[i].acknowledged == Time::never()) failed_.insert(i);
  if (failed_.empty()) return;
  without_effect_ = failed_;
  for (const JudgedOutput& output : review.outputs()) {
    if (obscures(output) || !output.reference.doubt.empty()) continue;
    for (const Row& row : output.effects.rows)
      if (row.record->current) without_effect_.erase(input_of(output, row.fields));
    if (output.dead_letters) continue;
    const OutputComparison found = compare_output(output.reference, {output.reference.all, output.effects}, input_);
    for (const ResultDifference& each : found.unexpected)
      rerouted_ |= !failed_.contains(input_.source_of(*each.found.back(), each.fields).value_or(SIZE_MAX));
  }
  find_partners();
}

size_t FailedRequests::input_of(const JudgedOutput& output, const Fields& fields) const {
  return output.reference.cause_of(fields, input_).value_or(SIZE_MAX);
}

/// Records of two kinds may be joined if they share a value that identifies one of them within its kind.
void FailedRequests::find_partners() {
  std::vector<std::set<std::string_view>> kinds(input_.size());  // the input and the columns of each record
  std::map<std::string_view, std::set<size_t>> holders;
  for (const auto& [column, values] : input_.values())
    for (const auto& [text, index] : values) {
      kinds[index].insert({record_.input[index].topic, column});
      holders[text].insert(index);
    }
  for (const auto& [text, all] : holders) {
    std::map<std::set<std::string_view>, size_t> counts;
    for (const size_t index : all) ++counts[kinds[index]];
    for (const size_t own : all) {
      if (without_effect_.contains(own)) followers_.insert(all.upper_bound(own), all.end());
      if (counts.size() == 1 || !failed_.contains(own)) continue;
      const bool is_id = counts[kinds[own]] == 1;
      for (const size_t other : all) {
        if (kinds[other] == kinds[own] || (!is_id && counts[kinds[other]] > 1)) continue;
        partners_.insert(other);
        if (is_id && other > own && without_effect_.contains(own)) dependants_.insert(other);
      }
    }
  }
}

std::vector<Row> FailedRequests::expected_of(const JudgedOutput& output) const {
  std::vector<Row> rows = output.reference.all;
  if (!without_effect_.empty() && !obscures(output))
    std::erase_if(rows, [&](const Row& row) { return without_effect_.contains(input_of(output, row.fields)); });
  return rows;
}

bool FailedRequests::obscures(const JudgedOutput& output) const {
  const auto untraced = [&](const Row& row) { return input_of(output, row.fields) == SIZE_MAX; };
  return !failed_.empty() && (output.reference.mode == Reference::Mode::kUpdates ||
                              std::ranges::any_of(output.reference.expected, untraced));
}

std::string FailedRequests::doubt_about(const JudgedOutput& output) const {
  if (failed_.empty()) return {};
  const Reference& reference = output.reference;
  const std::string unknown = fmt::format("the outcome of {} is unknown", quantity(failed_.size(), "request"));
  if (obscures(output))
    return unknown + ", and its results are aggregates, or have no field that identifies their request";
  for (const auto& [column, growth] : reference.computed)
    if (growth.lower_is_loss && !reference.serials.contains(column))
      return fmt::format("{}, and `{}` may be a running total; if it is none, list it as `ignore`", unknown, column);
  const auto depends = [&](const Row& row) { return dependants_.contains(input_of(output, row.fields)); };
  return std::ranges::any_of(reference.expected, depends) ? unknown + ", and other records refer to one of them" : "";
}

/// An output with results for only some requests may select them by a hidden aggregate, as an alert at a limit does.
bool FailedRequests::may_explain(const JudgedOutput& output, const Differences& lost) const {
  std::set<size_t> selected;
  for (const Row& row : output.reference.expected) selected.insert(input_of(output, row.fields));
  std::set<std::string_view> filtered;
  for (size_t i = 0; i < input_.size(); ++i)
    if (!selected.contains(i)) filtered.insert(record_.input[i].topic);
  return rerouted_ || std::ranges::all_of(lost, [&](const ResultDifference& each) {
           const size_t index = input_of(output, each.fields);
           return partners_.contains(index) ||
                  (followers_.contains(index) && filtered.contains(record_.input[index].topic));
         });
}

void FailedRequests::weigh(const JudgedOutput& output, const OutputComparison& found, Ruling& ruling) const {
  if (failed_.empty() || ruling.weight == Ruling::Weight::kDoubt) return;
  const Differences* const own = ruling.differences;
  const bool of_values =
      own == &found.lower || own == &found.higher || own == &found.changed || own == &found.unexpected;
  if (!of_values && !(own == &found.lost && (!found.unexpected.empty() || may_explain(output, found.lost)))) return;
  ruling.weight = Ruling::Weight::kDoubt;
  ruling.doubt = "which may depend on a request that failed or timed out";
}

std::string FailedRequests::outcome_behind(const JudgedOutput& output, const Fields& fields) const {
  const size_t index = input_of(output, fields);
  if (index == SIZE_MAX || !record_.input[index].request) return {};
  const InputEntry& entry = record_.input[index];
  return fmt::format("; {} {}", place_text(entry),
                     failed_.contains(index) ? entry.error + ", but has other results" : "was acknowledged");
}

std::string FailedRequests::caveat() const {
  if (failed_.empty()) return {};
  return fmt::format("{} {} not acknowledged, of which {} left results. Each may have all of its results or none.",
                     quantity(failed_.size(), "request"), failed_.size() == 1 ? "was" : "were",
                     failed_.size() - without_effect_.size());
}

}  // namespace wavetank::real

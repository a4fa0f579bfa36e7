// The reference had every request. A run in which one took no effect had another input, so only the results that belong
// to one request each can still be compared. Equal results are counted: if ten requests write the same row and two of
// them failed, at least eight rows must exist.
#include "tester/outputs/failed_requests.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <iterator>
#include <utility>

#include "base/counted.h"
#include "base/ranges.h"
#include "tester/cause/wording.h"

namespace wavetank::tester {

FailedRequests::FailedRequests(const Record& record, const OutputReview& review)
    : record_(record), input_(review.input()) {
  for (size_t i = 0; i < record.input.size(); ++i)
    if (record.input[i].request && record.input[i].acknowledged == Time::never()) failed_.insert(i);
  if (failed_.empty()) return;
  without_effect_ = failed_;
  contents_.resize(input_.size());
  for (const auto& [column, values] : input_.values())
    for (const auto& [text, index] : values) contents_[index].emplace(column, text);
  std::set<size_t> incomplete;
  for (const JudgedOutput& output : review.outputs()) {
    // A lookup or an entry in a log does not show that a request took effect.
    if (is_untraced(output) || !output.reference.doubt.empty() || output.observed.is_unlisted()) continue;
    for (const Row& row : output.effects.rows)
      if (row.record->current) without_effect_.erase(input_of(output, row.fields));
    if (output.dead_letters) continue;
    const OutputComparison found =
        compare_output(output.reference.contract, {output.required(), output.effects}, input_);
    incomplete.insert(found.lost_inputs.begin(), found.lost_inputs.end());
    for (const ResultDifference& each : found.unexpected)
      rerouted_ |= !failed_.contains(input_.source_of(*each.found.back(), each.fields).value_or(SIZE_MAX));
  }
  find_partners();
  partners_.merge(successors_among(incomplete));
}

size_t FailedRequests::input_of(const JudgedOutput& output, const Fields& fields) const {
  return output.reference.contract.cause_of(fields, input_).value_or(SIZE_MAX);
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
    for (const size_t request_index : all) {
      if (without_effect_.contains(request_index)) followers_.insert(all.upper_bound(request_index), all.end());
      if (counts.size() == 1 || !failed_.contains(request_index)) continue;
      const bool is_id = counts[kinds[request_index]] == 1;
      for (const size_t other : all) {
        if (kinds[other] == kinds[request_index] || (!is_id && counts[kinds[other]] > 1)) continue;
        partners_.insert(other);
        if (is_id && other > request_index && without_effect_.contains(request_index)) dependants_.insert(other);
      }
    }
  }
}

/// Two requests that differ only in their id ask for the same step, so the later one can take the place of the earlier.
bool FailedRequests::is_repetition(size_t one, size_t other) const {
  std::set<std::string_view> differing;
  for (const auto& field : contents_[one])
    if (!contents_[other].contains(field)) differing.insert(field.second);
  return differing.size() <= 1 && contents_[one].size() == contents_[other].size() &&
         record_.input[one].topic == record_.input[other].topic;
}

/// A request may need an earlier one with which it shares a value, as "pay" needs the "create" of its order, and "ship"
/// that "pay".
std::set<size_t> FailedRequests::successors_among(const std::set<size_t>& candidates) const {
  std::map<std::string_view, std::vector<size_t>> holders;  // among the failed requests and their successors
  std::set<size_t> successors;
  for (size_t request_index = 0; request_index < contents_.size(); ++request_index) {
    const auto may_need = [&](size_t earlier) {
      return successors.contains(earlier) || !is_repetition(earlier, request_index);
    };
    for (const auto& [column, text] : contents_[request_index])
      if (candidates.contains(request_index) && ranges::any_of(holders[text], may_need))
        successors.insert(request_index);
    if (!successors.contains(request_index) && !failed_.contains(request_index)) continue;
    for (const auto& [column, text] : contents_[request_index]) holders[text].push_back(request_index);
  }
  return successors;
}

/// Whether a number moves up or down by one or by an amount of each request: in all results, or in those with one input
/// value.
bool FailedRequests::is_balance(const JudgedOutput& output, const std::string& column) const {
  std::map<size_t, long double> numbers;
  for (const Row& row : output.reference.expected)
    if (row.fields.contains(column))
      numbers[input_of(output, row.fields)] = number_in(row.fields.at(column).text).value_or(0);
  std::map<std::pair<std::string_view, std::string_view>, long double> latest;
  std::map<std::string_view, std::vector<bool>> steps;  // by the column that names the account
  for (const auto& [index, number] : numbers) {
    auto accounts = contents_.at(index);
    accounts.emplace();
    for (const auto& account : accounts) {
      const auto [before, first] = latest.try_emplace(account, number);
      const long double step = std::abs(number - std::exchange(before->second, number));
      const auto is_step = [step](const auto& field) {
        return step > 0 && std::abs(std::abs(number_in(std::string(field.second)).value_or(1)) - step) < 1e-6L;
      };
      if (!first) steps[account.first].push_back(ranges::any_of(accounts, is_step));
    }
  }
  return ranges::any_of(steps, [](const auto& each) {
    return each.second.size() > 2 && std::count(each.second.begin(), each.second.end(), false) == 0;
  });
}

/// The requests that have the copied fields of each result. Nothing unless there are as many results with those fields,
/// and all of them are equal.
std::optional<std::map<Fields, std::vector<size_t>>> FailedRequests::requests_by_result(
    const JudgedOutput& output) const {
  const OutputContract& contract = output.reference.contract;
  if (contract.mode != OutputContract::Mode::kEvents || contract.identifying.empty() || output.mixed)
    return std::nullopt;
  std::map<Fields, size_t> counts;
  for (const Row& row : output.reference.expected) ++counts[row.fields];
  std::map<Fields, std::vector<size_t>> requests;
  for (const auto& [fields, count] : counts) {
    std::vector<std::pair<std::string_view, std::string_view>> copied;
    for (const auto& [column, origin] : contract.identifying)
      if (const auto field = fields.find(column); field != fields.end())
        copied.emplace_back(origin, field->second.text);
    std::vector<size_t>& own = requests[fields];
    for (size_t i = 0; i < contents_.size(); ++i)
      if (ranges::all_of(copied, [&](const auto& each) { return contents_[i].contains(each); })) own.push_back(i);
    if (own.size() != count) return std::nullopt;
  }
  return requests;
}

/// Each request that may rightly have no result excuses one that is missing.
std::vector<Row> FailedRequests::expected_by_count(const JudgedOutput& output) const {
  std::vector<Row> rows = output.required();
  const auto requests = requests_by_result(output);
  if (!requests) return rows;
  std::set<size_t> all;
  for (size_t i = 0; i < contents_.size(); ++i) all.insert(i);
  const std::set<size_t> successors = successors_among(all);
  const auto is_excused = [&](size_t index) {
    return without_effect_.contains(index) || successors.contains(index) || partners_.contains(index);
  };
  std::map<Fields, int64_t> found;
  for (const Row& row : output.effects.rows) found[row.fields] += row.record->current ? 1 : 0;
  std::map<Fields, int64_t> excused;
  for (const auto& [fields, own] : *requests)
    excused[fields] = std::min<int64_t>(ranges::count_if(own, is_excused), std::ssize(own) - found[fields]);
  std::erase_if(rows, [&](const Row& row) { return row.record->current && excused[row.fields]-- > 0; });
  return rows;
}

std::vector<Row> FailedRequests::expected_of(const JudgedOutput& output) const {
  if (is_untraced(output)) return expected_by_count(output);
  std::vector<Row> rows = output.required();
  if (!without_effect_.empty())
    std::erase_if(rows, [&](const Row& row) { return without_effect_.contains(input_of(output, row.fields)); });
  return rows;
}

bool FailedRequests::obscures(const JudgedOutput& output) const {
  return is_untraced(output) && !requests_by_result(output);
}

bool FailedRequests::is_untraced(const JudgedOutput& output) const {
  const auto untraced = [&](const Row& row) { return input_of(output, row.fields) == SIZE_MAX; };
  return !failed_.empty() && (output.reference.contract.mode == OutputContract::Mode::kUpdates ||
                              ranges::any_of(output.reference.expected, untraced));
}

std::string FailedRequests::doubt_about(const JudgedOutput& output) const {
  if (failed_.empty()) return {};
  const Reference& reference = output.reference;
  const std::string unknown = fmt::format("the outcome of {} is unknown", quantity(failed_.size(), "request"));
  if (is_untraced(output))
    return unknown + ", and its results are aggregates, or have no field that identifies their request";
  for (const auto& [column, term] : reference.contract.computed) {
    if (reference.contract.serials.contains(column) || term.role == ColumnRole::kExact) continue;
    if (term.role != ColumnRole::kUnknown || is_balance(output, column))
      return fmt::format("{0}, and `{1}` may be a running total; if it is none, set `exact: [{1}]`", unknown, column);
  }
  const auto depends = [&](const Row& row) { return dependants_.contains(input_of(output, row.fields)); };
  return ranges::any_of(reference.expected, depends) ? unknown + ", and other records refer to one of them" : "";
}

/// An output with results for only some requests may select them by a hidden aggregate, as an alert at a limit does.
bool FailedRequests::may_explain(const JudgedOutput& output, const Differences& lost) const {
  std::set<size_t> selected;
  for (const Row& row : output.reference.expected) selected.insert(input_of(output, row.fields));
  std::set<std::string_view> filtered;
  for (size_t i = 0; i < input_.size(); ++i)
    if (!selected.contains(i)) filtered.insert(record_.input[i].topic);
  return rerouted_ || ranges::all_of(lost, [&](const ResultDifference& each) {
           const size_t index = input_of(output, each.fields);
           return partners_.contains(index) ||
                  (followers_.contains(index) && filtered.contains(record_.input[index].topic));
         });
}

void FailedRequests::weigh(const JudgedOutput& output, const OutputComparison& found, Ruling& ruling) const {
  if (failed_.empty() || ruling.weight == Ruling::Weight::kDoubt) return;
  const Differences* const ruled = ruling.differences;
  const bool of_values = ruled == &found.lower || ruled == &found.higher || ruled == &found.impossible ||
                         ruled == &found.shifted || ruled == &found.changed || ruled == &found.unexpected;
  // Without an id, a result with other values may be that of a failed request, and look like a duplicate.
  const bool may_be_other = ruled == &found.duplicated && is_untraced(output) && found.copies < found.duplicated.size();
  if (!of_values && !may_be_other &&
      !(ruled == &found.lost && (!found.unexpected.empty() || may_explain(output, found.lost))))
    return;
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

}  // namespace wavetank::tester

// A list can also be a part of one result, such as an order's items. Its grouping is then the same in every run, and
// the fields around it tell the records apart.
#include "real/application/batches.h"

#include <algorithm>
#include <charconv>
#include <iterator>
#include <map>

namespace wavetank::real {
namespace {

struct OpenedBatch {
  Fields envelope;
  std::map<size_t, Fields> items;
};

OpenedBatch open_batch(Fields record, const std::string& list) {
  OpenedBatch batch;
  const std::string prefix = list + "[";
  for (auto field = record.lower_bound(prefix); field != record.end() && field->first.starts_with(prefix);) {
    const std::string& path = field->first;
    size_t index = 0;
    const auto [end, error] = std::from_chars(path.data() + prefix.size(), path.data() + path.size(), index);
    if (error != std::errc{} || *end != ']') {
      ++field;
      continue;
    }
    std::string name = list + std::string(end + 1, path.data() + path.size());
    if (list.empty() && name.starts_with('.')) name.erase(0, 1);
    batch.items[index][name.empty() ? kValueField : name] = std::move(field->second);
    field = record.erase(field);
  }
  batch.envelope = std::move(record);
  return batch;
}

std::vector<Fields> sorted_results(const Batching& batching, const std::vector<Fields>& records) {
  std::vector<Fields> results;
  for (const Fields& record : records) std::ranges::move(batching.split(record), std::back_inserter(results));
  std::ranges::sort(results);
  return results;
}

/// A batch's size, its number, or a key that repeats a field of one item.
bool is_batch_label(const std::string& name, const std::vector<OpenedBatch>& batches, const InputIndex& input) {
  const auto is_copied = [&](const std::string& text) { return !input.records_with(name, text).empty(); };
  return std::ranges::all_of(batches, [&](const OpenedBatch& batch) {
    const auto field = batch.envelope.find(name);
    if (field == batch.envelope.end()) return false;
    const std::string& text = field->second.text;
    const auto has_it = [&](const auto& item) {
      return std::ranges::any_of(item.second, [&](const auto& own) { return own.second.text == text; });
    };
    if (name == kKeyField) return std::ranges::any_of(batch.items, has_it);
    return (has_word(name, "batch seq sequence chunk flush") && !is_copied(text)) ||
           (text == std::to_string(batch.items.size()) && has_word(name, "count size length len n num total"));
  });
}

/// For a list whose grouping is equal in both runs, as it is when the input comes slowly.
bool looks_like_batches(const Batching& batching, const std::vector<OpenedBatch>& batches, const InputIndex& input) {
  std::set<Fields> envelopes;
  std::set<Fields> items;
  std::set<size_t> sizes;
  size_t count = 0;
  for (OpenedBatch batch : batches) {
    std::erase_if(batch.envelope, [&](const auto& field) { return batching.labels.contains(field.first); });
    envelopes.insert(batch.envelope);
    sizes.insert(batch.items.size());
    count += batch.items.size();
    for (const auto& [index, item] : batch.items) items.insert(item);
  }
  const bool distinct = items.size() == count;
  const bool outermost = batching.list == "";
  if (count == batches.size()) return outermost || distinct || envelopes.size() == 1;
  const Fields& item = *items.begin();
  const bool scalars = item.size() == 1 && (item.begin()->first == kValueField || item.begin()->first == batching.list);
  // A list of a fixed length is a tuple, unless all its items come from one field of the input.
  std::vector<std::string> texts;
  for (const Fields& each : items) texts.push_back(each.begin()->second.text);
  if (scalars && sizes.size() == 1 && batches.size() > 1 && input.origin_of(texts) == nullptr) return false;
  return distinct && (outermost || envelopes.size() == 1);
}

}  // namespace

std::vector<Fields> Batching::split(Fields record) const {
  std::vector<Fields> results;
  if (!list) {
    results.push_back(std::move(record));
    return results;
  }
  // A table's column may be called `value`, so only a record without other content counts as an empty array.
  const auto empty = record.find(list->empty() ? kValueField : *list);
  const auto is_content = [](const auto& field) {
    return field.first != kValueField && !is_within(field.first, "request") && !is_within(field.first, "header");
  };
  if (empty != record.end() && empty->second == FieldValue{"[]", FieldValue::Type::kLiteral} &&
      (!list->empty() || std::ranges::none_of(record, is_content)))
    return results;
  for (const std::string& label : labels) record.erase(label);
  OpenedBatch batch = open_batch(std::move(record), *list);
  for (auto& [index, item] : batch.items)
    results.emplace_back(std::move(item)).insert(batch.envelope.begin(), batch.envelope.end());
  if (results.empty()) results.push_back(std::move(batch.envelope));
  return results;
}

Batching learn_batching(const std::vector<Fields>& first, const std::vector<Fields>& second, const InputIndex& input,
                        const std::vector<std::string>& whole) {
  constexpr size_t kMostLists = 8;
  const auto is_stated = [&](const std::string& name) {
    return std::ranges::count(whole, name.empty() ? kValueField : name) > 0;
  };
  std::set<std::string> lists;
  for (const std::vector<Fields>* records : {&first, &second})
    for (const Fields& record : *records)
      for (const auto& [path, value] : record)
        if (const size_t at = path.find("[0]");
            at != std::string::npos && at == path.find('[') && lists.size() < kMostLists)
          lists.insert(path.substr(0, at));
  const auto runs_agree = [&](const Batching& batching) {
    return sorted_results(batching, first) == sorted_results(batching, second);
  };
  const bool same_grouping = lists.empty() || runs_agree({std::nullopt});
  for (const std::string& list : lists) {
    if (is_stated(list)) continue;
    std::vector<OpenedBatch> batches;
    for (const Fields& record : first)
      if (OpenedBatch batch = open_batch(record, list); !batch.items.empty()) batches.push_back(std::move(batch));
    Batching batching{list};
    if (batches.empty()) continue;
    for (const auto& [name, value] : batches.front().envelope)
      if (!is_stated(name) && is_batch_label(name, batches, input)) batching.labels.insert(name);
    if (same_grouping ? looks_like_batches(batching, batches, input)
                      : runs_agree(batching) || (list.empty() && !batches.front().envelope.contains(kKeyField)))
      return batching;
  }
  // An application that sends single results may still send an array after a pause.
  const bool has_arrays = std::ranges::any_of(first, [](const Fields& record) {
    const auto item = record.lower_bound("[0]");
    return item != record.end() && item->first.starts_with("[0]");
  });
  return has_arrays || is_stated("") ? Batching{std::nullopt} : Batching{};
}

}  // namespace wavetank::real

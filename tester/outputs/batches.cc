// A list can also be a part of one result, such as an order's items. Its grouping is then the same in every run, and
// the fields around it tell the records apart.
#include "tester/outputs/batches.h"

#include <algorithm>
#include <charconv>
#include <iterator>

#include "base/ranges.h"

namespace wavetank::tester {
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
  ranges::stable_sort(results);
  return results;
}

/// By batch; "" where one lacks the field.
std::vector<std::string> envelope_texts(const std::string& name, const std::vector<OpenedBatch>& batches) {
  std::vector<std::string> texts;
  texts.reserve(batches.size());
  for (const OpenedBatch& batch : batches)
    texts.push_back(batch.envelope.contains(name) ? batch.envelope.at(name).text : "");
  return texts;
}

bool is_batch_size(const std::string& name, const std::vector<OpenedBatch>& batches) {
  return std::ranges::equal(envelope_texts(name, batches), batches, {}, {},
                            [](const OpenedBatch& batch) { return std::to_string(batch.items.size()); });
}

bool repeats_an_item(const std::string& name, const std::vector<OpenedBatch>& batches) {
  return std::ranges::equal(
      envelope_texts(name, batches), batches, [](const std::string& text, const OpenedBatch& batch) {
        return ranges::any_of(batch.items, [&](const auto& item) {
          return ranges::any_of(item.second, [&](const auto& item_field) { return item_field.second.text == text; });
        });
      });
}

/// Each process numbers its batches without gaps, and may put a text before the number.
bool numbers_batches(const std::string& name, const std::vector<OpenedBatch>& batches, const InputIndex& input) {
  std::set<long double> numbers;
  for (const std::string& text : envelope_texts(name, batches)) {
    const std::optional<long double> number = number_in(text.substr(text.find_last_not_of("0123456789") + 1));
    if (!number || !input.records_with(name, text).empty()) return false;
    numbers.insert(*number);
  }
  return numbers.size() > 1 && *numbers.rbegin() - *numbers.begin() + 1 == static_cast<long double>(numbers.size());
}

/// For a list whose grouping is equal in both runs, as it is when the input comes slowly.
bool looks_like_batches(const Batching& batching, const std::vector<OpenedBatch>& batches, const InputIndex& input) {
  std::set<Fields> envelopes;
  std::set<Fields> items;
  std::set<size_t> sizes;
  size_t count = 0;
  for (OpenedBatch batch : batches) {
    std::erase_if(batch.envelope, [&](const auto& field) {
      return batching.labels.contains(field.first) || batching.sizes.contains(field.first);
    });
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
      (!list->empty() || ranges::none_of(record, is_content)))
    return results;
  for (const std::string& label : labels) record.erase(label);
  OpenedBatch batch = open_batch(std::move(record), *list);
  // A constant can equal the size by accident, so it is dropped too. Any other value stays, and is a difference.
  std::erase_if(batch.envelope, [&](const auto& field) {
    const auto size = sizes.find(field.first);
    return size != sizes.end() &&
           (field.second.text == std::to_string(batch.items.size()) || field.second.text == size->second);
  });
  for (auto& [index, item] : batch.items)
    results.emplace_back(std::move(item)).insert(batch.envelope.begin(), batch.envelope.end());
  if (results.empty()) results.push_back(std::move(batch.envelope));
  return results;
}

Batching learn_batching(const std::vector<Fields>& first, const std::vector<Fields>& second, const InputIndex& input,
                        const std::vector<std::string>& whole) {
  constexpr size_t kMostLists = 8;
  const auto is_stated = [&](const std::string& name) {
    return ranges::count(whole, name.empty() ? kValueField : name) > 0;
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
    std::set<std::string> numbering;
    for (const auto& [name, value] : batches.front().envelope) {
      if (is_stated(name)) continue;
      const bool constant = ranges::count(envelope_texts(name, batches), value.text) == std::ssize(batches);
      if (name != kKeyField && is_batch_size(name, batches))
        batching.sizes[name] = constant ? value.text : "";
      else if (name == kKeyField ? repeats_an_item(name, batches) : numbers_batches(name, batches, input))
        (name == kKeyField ? batching.labels : numbering).insert(name);
    }
    Batching unnumbered = batching;
    unnumbered.labels.merge(numbering);
    // While both runs have the same numbers, nothing shows that those may change, so they are compared.
    if (same_grouping && looks_like_batches(unnumbered, batches, input)) return batching;
    const bool is_bare_list = list.empty() && !batches.front().envelope.contains(kKeyField);
    if (!same_grouping && (runs_agree(unnumbered) || is_bare_list)) return unnumbered;
  }
  // An application that sends single results may still send an array after a pause.
  const bool has_arrays = ranges::any_of(first, [](const Fields& record) {
    const auto item = record.lower_bound("[0]");
    return item != record.end() && item->first.starts_with("[0]");
  });
  return has_arrays || is_stated("") ? Batching{std::nullopt} : Batching{};
}

}  // namespace wavetank::tester

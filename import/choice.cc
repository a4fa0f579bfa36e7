// Choices, in the order in which people read a scenario.
#include "import/choice.h"

#include <fmt/format.h>

#include <algorithm>

#include "env/escape.h"
#include "import/flink_text.h"
#include "scenarios/text/fields.h"
#include "systems/built_in.h"

namespace wavetank::flink {
namespace {

/// The place of a key in the reference of all keys; of one with a name of the job's own, that of its section.
size_t place_of(const Choice& choice) {
  static const std::vector<scenarios::Field> kFields = scenarios::all_fields(systems::built_in_systems());
  for (std::string path = choice.key; !path.empty(); path.erase(std::min(path.rfind('.'), path.size())))
    if (const auto field = std::ranges::find(kFields, path, &scenarios::Field::path); field != kFields.end())
      return static_cast<size_t>(field - kFields.begin());
    else if (path.find('.') == std::string::npos)
      break;
  return kFields.size();
}

}  // namespace

Choices::Choices(const FlinkJob& job, const std::vector<std::string>& given) : job_(job), options_(job.configuration) {
  for (const std::string& setting : given) {
    const size_t equals = std::min(setting.find('='), setting.size());
    const std::string key = setting.substr(0, equals);
    std::erase_if(given_, [&](const Choice& choice) { return choice.key == key; });
    given_.push_back({key, setting.substr(std::min(equals + 1, setting.size())), Basis::kGiven, "--set"});
  }
}

bool Choices::given(const std::string& key) const {
  return std::ranges::find(given_, key, &Choice::key) != given_.end();
}

void Choices::choose(const std::string& key, const std::string& value, Basis basis, const std::string& from) {
  std::erase_if(chosen_, [&](const Choice& choice) { return choice.key == key; });
  if (!given(key)) chosen_.push_back({key, value, basis, from});
}

void Choices::not_simulated(const std::string& phrase) {
  if (std::ranges::find(omissions_, phrase) == omissions_.end()) omissions_.push_back(phrase);
}

bool Choices::import_option(const std::string& key, const char* name, Convert convert) {
  const std::optional<Configuration::Entry> set = options_.take(name);
  if (!set) return false;
  const std::optional<std::string> value = convert(set->value);
  if (value)
    choose(key, *value, Basis::kRead, "/jobmanager/config: " + set->key);
  else
    not_simulated(fmt::format("{}: {} (this value is not supported)", set->key, escape::excerpt(set->value)));
  return value.has_value();
}

void Choices::choose_default(const std::string& key, const std::string& value) {
  if (!options_.known())
    choose(key, value, Basis::kGuessed, "Flink's default; the cluster's configuration is unknown");
  else if (job_.version.empty())
    choose(key, value, Basis::kGuessed, "the default of Flink 2.0; the version is unknown");
  else
    choose(key, value, Basis::kDerived, "Flink's default");
}

std::optional<std::string> as_positive_duration(const std::string& value) {
  const std::optional<Duration> duration = parse_flink_duration(value);
  return duration && *duration > 0_s ? std::optional(format_option(*duration)) : std::nullopt;
}

std::optional<std::string> as_positive_count(const std::string& value) {
  const double count = parse_flink_number(value).value_or(0);
  return count >= 1 && count <= INT32_MAX ? std::optional(std::to_string(static_cast<int32_t>(count))) : std::nullopt;
}

const std::string* Choices::find(const std::string& key) const {
  for (const std::vector<Choice>* choices : {&given_, &chosen_})
    if (const auto found = std::ranges::find(*choices, key, &Choice::key); found != choices->end())
      return &found->value;
  return nullptr;
}

std::vector<Choice> Choices::all() const {
  std::vector<Choice> all = chosen_;
  all.insert(all.end(), given_.begin(), given_.end());
  std::ranges::stable_sort(all, {}, place_of);
  return all;
}

}  // namespace wavetank::flink

// Spring Boot has dedicated keys for a few client settings, and passes all others on below `properties`.
#include "import/systems/kafka_properties.h"

#include <algorithm>

#include "import/text.h"

namespace wavetank::imports {
namespace {

/// A client's name for each dedicated key below spring.kafka.
constexpr std::pair<std::string_view, std::string_view> kSpringKeys[] = {
    {"consumer.auto-commit-interval", "auto.commit.interval.ms"},
    {"consumer.auto-offset-reset", "auto.offset.reset"},
    {"consumer.enable-auto-commit", "enable.auto.commit"},
    {"consumer.group-id", "group.id"},
    {"consumer.heartbeat-interval", "heartbeat.interval.ms"},
    {"consumer.max-poll-interval", "max.poll.interval.ms"},
    {"consumer.max-poll-records", "max.poll.records"},
    {"producer.acks", "acks"},
    {"producer.transaction-id-prefix", "transactional.id"},
    {"streams.application-id", "application.id"},
    {"streams.cache-max-size-buffering", "cache.max.bytes.buffering"},
    {"streams.replication-factor", "replication.factor"},
    {"streams.state-store-cache-max-size", "statestore.cache.max.bytes"},
};

/// The same for max-poll-records, maxPollRecords and MAX_POLL_RECORDS.
std::string relaxed(std::string_view key) {
  std::string letters = lower_case(key);
  std::erase_if(letters, [](char c) { return mentions(".-_[]", {&c, 1}); });
  return letters;
}

/// The keys under which frameworks take the client setting `name`, in the order of precedence.
std::vector<std::string> framework_keys(const std::string& name, bool streams) {
  const bool producer =
      name == "acks" || name == "linger.ms" || name.starts_with("delivery.") || name.starts_with("transaction");
  const std::string client = streams ? "streams." : producer ? "producer." : "consumer.";
  std::vector<std::string> keys{"spring.kafka." + client + "properties." + name};
  if (streams)
    keys.insert(keys.begin(),
                {"spring.cloud.stream.kafka.streams.binder.configuration." + name, "kafka-streams." + name});
  for (const auto& [key, meaning] : kSpringKeys)
    if (meaning == name && key.starts_with(client)) keys.push_back("spring.kafka." + std::string(key));
  keys.push_back("spring.kafka.properties." + name);
  return keys;
}

/// In YAML, a key without a value is followed by an indented line, and no key ends with `=`.
bool is_yaml(const TextFile& file) {
  for (const std::string& line : lines_of(file.text)) {
    const std::string text = trimmed(line.substr(0, line.find('#')));
    if (text.find('=') < text.find(':')) return false;
    if (text.ends_with(':') || text == "---" || text.starts_with('{') || mentions(text, ": {") ||
        mentions(text, ": \""))
      return true;
  }
  return false;
}

bool concerns_kafka(const Property& property) {
  const std::string& key = property.key;
  return mentions(key, "spring.kafka") || mentions(key, "stream.kafka") || mentions(key, "kafka-streams.") ||
         mentions(key, "bootstrap.servers") || key == "application.id" || key == "group.id" ||
         keys::find_real("kafka-streams", key) != nullptr || keys::find_real("kafka-consumer", key) != nullptr;
}

}  // namespace

Result<std::vector<Property>> parse_kafka_properties(const TextFile& file, RealInputs& inputs) {
  const bool yaml = is_yaml(file);
  std::vector<Property> all;
  bool recognised = false;
  std::optional<Property> active = inputs.pods.environment.find({"SPRING_PROFILES_ACTIVE"});
  for (const TextFile& document : split_documents(file, yaml ? "---" : "#---")) {
    const Result<scenarios::Node> root = yaml ? parse_yaml(document) : scenarios::Node();
    if (!root) return tl::unexpected(root.error());
    const std::vector<Property> properties = yaml ? flattened(*root, document) : parse_java_properties(document);
    bool applies = true;
    for (const Property& property : properties) {
      recognised = recognised || concerns_kafka(property);
      if (property.key == "spring.profiles.active" && !active) active = resolved(property, inputs.pods.environment, {});
      if (property.key == "spring.config.import") inputs.omissions.emplace_back("the files of spring.config.import");
      if (relaxed(property.key) != "springconfigactivateonprofile" && property.key != "spring.profiles") continue;
      const std::vector<std::string> profiles = words_of(active ? active->value : "default", ", ");
      applies = std::ranges::any_of(words_of(property.value, ",|"), [&](const std::string& term) {
        const bool negated = mentions(term, "!") && !mentions(term, "&");
        return (std::ranges::count(profiles, trimmed(replaced(term, "!", ""))) != 0) != negated;
      });
      if (!applies) inputs.omissions.push_back("the Spring profile at " + property.place + ", which is not active");
    }
    if (applies) all.insert(all.end(), properties.begin(), properties.end());
  }
  if (active) inputs.omissions.emplace_back("any application-PROFILE file that is not given");
  if (!recognised) all.clear();
  return all;
}

bool uses_spring(const RealInputs& inputs) {
  const auto is_spring = [](const auto& entry) { return relaxed(entry.first).starts_with("spring"); };
  return std::ranges::any_of(inputs.settings.all(), is_spring) ||
         std::ranges::any_of(inputs.pods.environment.all(), is_spring);
}

Properties client_properties(std::string_view system, const RealInputs& inputs) {
  Properties client;
  Properties framework;
  const bool spring = uses_spring(inputs);
  for (const auto& [name, property] : inputs.settings.all())
    if (mentions(lower_case(name), "kafka"))
      framework.set(relaxed(name), property);
    else if (!spring || concerns_kafka(property))
      client.add(property);
  for (const auto& [name, variable] : inputs.pods.environment.all())
    if (mentions(name, "KAFKA")) framework.set(relaxed(name), variable);
  std::vector<std::string> names{"application.id", "group.id", "replication.factor", "transactional.id"};
  for (const keys::RealKey& row : keys::table_of(system)->keys)
    std::ranges::move(row.names(), std::back_inserter(names));
  for (const std::string& name : names) {
    std::vector<std::string> spellings = framework_keys(name, system == "kafka-streams");
    for (std::string& key : spellings) key = relaxed(key);
    if (const std::optional<Property> property = framework.take(spellings)) client.set(name, *property);
  }
  for (const Property& property : framework.remaining()) client.add(property);
  return client;
}

}  // namespace wavetank::imports

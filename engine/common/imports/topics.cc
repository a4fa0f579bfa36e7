// Fields are separated by tabs or spaces. Older versions write no space after a colon.
#include "engine/common/imports/topics.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <utility>

#include "base/io/config/remaining.h"
#include "base/io/config/units.h"
#include "base/ranges.h"
#include "base/text.h"
#include "engine/common/adapter/advice/production_defaults.h"

namespace wavetank::imports {
namespace {

struct CoordinatorTopic {
  std::string_view topic;
  keys::RealKey replicas;
};
constexpr CoordinatorTopic kCoordinatorTopics[] = {
    {"__consumer_offsets", {"kafka.offsets_replicas", "offsets.topic.replication.factor", keys::Form::kCount}},
    {"__transaction_state",
     {"kafka.transaction_replicas", "transaction.state.log.replication.factor", keys::Form::kCount}}};

/// Kafka's Utils.abs(group.hashCode()), for a group id in ASCII.
uint32_t group_hash(const std::string& group) {
  uint32_t hash = 0;
  for (const unsigned char c : group) hash = hash * 31 + c;
  return hash <= INT32_MAX ? hash : (0 - hash) & INT32_MAX;
}

/// The model numbers the brokers from 1, in the order of their ids.
void choose_group_coordinator(const KafkaTopics& topics, const std::string& group, Choices& choices) {
  const std::map<std::string, config::Property>& leaders = topics.group_coordinators;
  if (group.empty() || leaders.empty()) return;
  const auto leader = leaders.find(std::to_string(group_hash(group) % leaders.size()));
  if (leader == leaders.end()) return;
  const std::string& id = leader->second.value;
  const auto number = ranges::count_if(topics.brokers, [&](const std::string& other) {
    return std::pair(other.size(), other) <= std::pair(id.size(), id);
  });
  if (number <= choices.value_of("cluster.brokers", 0u))
    choices.choose("kafka.group_coordinator", std::to_string(number), config::Basis::kDerived,
                   leader->second.place + ": the group's partition of __consumer_offsets");
}

}  // namespace

void read_topics(const config::TextFile& file, KafkaTopics& topics) {
  int number = 0;
  for (const std::string& line : lines_of(file.text)) {
    const std::string place = file.place(++number);
    const std::vector<std::string> words = words_of(replaced(line, ":", ": "));
    const auto field = [&](const std::string& label) {
      const auto found = ranges::find(words, label + ":");
      return words.end() - found > 1 ? *(found + 1) : "";
    };
    for (const std::string& id : words_of(field("Replicas"), ",")) topics.brokers.insert(id);
    for (const CoordinatorTopic& own : kCoordinatorTopics)
      if (field("Topic") == own.topic && !field("ReplicationFactor").empty())
        topics.coordinator_topics.set(std::string(own.replicas.real),
                                      {"ReplicationFactor", field("ReplicationFactor"), place});
    if (const std::string replicas = field("Replicas");
        field("Topic") == kCoordinatorTopics[0].topic && !replicas.empty())
      topics.group_coordinators[field("Partition")] = {"Replicas", replicas.substr(0, replicas.find(',')), place};
    if (field("PartitionCount").empty() || field("Topic").starts_with('_')) continue;
    config::Properties& topic = topics.by_name[field("Topic")];
    for (const char* label : {"PartitionCount", "ReplicationFactor"}) topic.add({label, field(label), place});
    for (const std::string& setting : words_of(field("Configs"), ","))
      if (const size_t equals = setting.find('='); equals != std::string::npos)
        topic.add({setting.substr(0, equals), setting.substr(equals + 1), place});
  }
}

void choose_coordinators(const KafkaTopics& topics, const std::string& group, Choices& choices) {
  if (!topics.group_coordinators.empty() && !topics.broker_settings.find({"brokers"}))
    choices.choose("cluster.brokers", std::to_string(topics.brokers.size()), config::Basis::kDerived,
                   "the brokers that hold replicas");
  for (const CoordinatorTopic& own : kCoordinatorTopics) {
    std::optional<config::Property> factor = topics.coordinator_topics.find({std::string(own.replicas.real)});
    if (!factor) factor = topics.broker_settings.find({std::string(own.replicas.real)});
    if (!factor) continue;
    import_property(own.replicas, *factor, choices);
    if (factor->value == "1" && choices.value_of("cluster.brokers", 1u) > 1)
      choices.remark(
          fmt::format("{} has one replica, so the application can stall while a single broker is down.", own.topic));
  }
  choose_group_coordinator(topics, group, choices);
}

bool choose_topic(const KafkaTopics& topics, const std::string& topic, const std::string& vertex, Choices& choices) {
  const auto found = topics.by_name.find(topic);
  if (found == topics.by_name.end()) return false;
  config::Properties fields = found->second;
  const auto read = [&](const std::string& key, const char* name) {
    if (const std::optional<config::Property> field = fields.take({name}))
      import_property({key, name, keys::Form::kCount}, *field, choices);
  };
  read(vertex + ".partitions", "PartitionCount");
  if (!vertex.starts_with("job.sources.")) return true;
  const bool guessed = ranges::count(choices.guessed_keys(), "cluster.replicas") != 0;
  const uint32_t earlier = guessed ? 0 : choices.value_of("cluster.replicas", 0u);
  if (const std::optional<config::Property> unclean = fields.take({"unclean.leader.election.enable"}))
    import_property({"kafka.unclean_election", unclean->key, keys::Form::kBoolean}, *unclean, choices);
  if (const std::optional<config::Property> retention = fields.find({"retention.ms"});
      retention && config::parse_real_duration(retention->value).value_or(60_min) < 60_min)
    choices.unresolved(retention->key, retention->place + ": an outage can outlast it; see engine.retention; it is " +
                                           stripped(retention->value));
  read("cluster.replicas", "ReplicationFactor");
  read("cluster.min_in_sync", "min.insync.replicas");
  const uint32_t replicas = choices.value_of("cluster.replicas", 1u);
  if (earlier != 0 && earlier != replicas) choices.not_simulated("topics with different replication factors");
  if (!topics.broker_settings.find({"brokers"}) && choices.has("cluster.replicas"))
    choices.choose("cluster.brokers", std::to_string(std::max<size_t>(topics.brokers.size(), replicas)),
                   config::Basis::kDerived, "the brokers that hold replicas");
  choices.choose("cluster.replication", "kafka", config::Basis::kDerived, "the topics are Kafka's");
  config::account_for_remaining({.title = "topic", .harmless = "*.throttled.replicas", .decisive = "flush.*"}, fields,
                                choices);
  return true;
}

void guess_replication(double bytes_per_second, Choices& choices) {
  const std::string source = "add `kafka-topics --describe`";
  const uint32_t usual = adapter::production_replicas(choices.value_of("cluster.brokers", UINT32_MAX));
  choices.guess("cluster.replicas", std::to_string(usual),
                (usual == 3 ? "the usual factor; " : "one on each broker; ") + source);
  const uint32_t replicas = choices.value_of("cluster.replicas", 1u);
  choices.guess("cluster.brokers", std::to_string(adapter::production_brokers(bytes_per_second, replicas)), source);
  if (replicas > 1) choices.choose("cluster.replication", "kafka", config::Basis::kDerived, "the topics are Kafka's");
  if (replicas == 1 && !choices.given("cluster.replicas"))
    choices.remark(
        "Warning: the topics have one replica. A partition is unavailable while its broker is down, and is lost with "
        "that broker's disk.");
  limit_min_in_sync(choices);
}

void limit_min_in_sync(Choices& choices) {
  if (const uint32_t replicas = choices.value_of("cluster.replicas", 0u);
      replicas != 0 && choices.value_of("cluster.min_in_sync", 1u) > replicas)
    choices.choose("cluster.min_in_sync", std::to_string(replicas), config::Basis::kDerived,
                   "min.insync.replicas exceeds the replicas; Kafka 4.0 lowers it, and old brokers refuse acks=all");
}

}  // namespace wavetank::imports

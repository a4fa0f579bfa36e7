// The prefixes are those that spring_clients.cc and quarkus.cc read.
#include "engine/kafka/imports/client_lines.h"

#include "base/text.h"
#include "engine/kafka/imports/clients.h"

namespace wavetank::imports {
namespace {

constexpr const char* kTransactionalId = "transactional.id";

std::string spring_key_for(const std::string& name, bool binder) {
  if (name == kConcurrency) return binder ? "spring.cloud.stream.default.consumer.concurrency" : name;
  if (name == kTransactionalId)
    return binder ? "spring.cloud.stream.kafka.binder.transaction.transaction-id-prefix"
                  : "spring.kafka.producer.transaction-id-prefix";
  if (is_producer_setting(name)) return "spring.kafka.producer.properties." + name;
  // The model has one value for the settings that all clients have.
  const keys::RealKey* const row = keys::find_real("kafka-consumer", name);
  const bool shared = row != nullptr && row->ours.starts_with("kafka.");
  return (shared ? "spring.kafka.properties." : "spring.kafka.consumer.properties.") + name;
}

/// The key for a setting that the files do not have yet.
std::string framework_key_for(const std::string& name, ClientFramework framework, bool streams) {
  switch (framework) {
    case ClientFramework::kNone:
      return name == kConcurrency ? "# In the code: consumers in each instance" : name;
    case ClientFramework::kQuarkus:
      if (streams) return "kafka-streams." + name;
      return "mp.messaging.connector.smallrye-kafka." + (name == kConcurrency ? "concurrency" : name);
    default:
      return streams ? "spring.kafka.streams.properties." + name
                     : spring_key_for(name, framework == ClientFramework::kCloudStream);
  }
}

/// The line that sets `property` again where one of `files` sets it; none if no file does.
std::optional<std::string> line_in_files(const config::Property& property, const std::vector<config::TextFile>& files) {
  for (const config::TextFile& file : files)
    for (const std::vector<config::Property>& document :
         configuration_documents(file).value_or(std::vector<std::vector<config::Property>>()))
      for (const config::Property& written : document)
        // Quarkus has removed the profile from the key.
        if (written.place == property.place && written.key.ends_with(property.key))
          return written.key + (config::is_yaml(file) ? ": " : "=");
  return {};
}

/// With group.protocol=streams, Kafka Streams ignores these settings of its own.
std::optional<std::string> line_for_brokers(const std::string& name, const config::Properties& client) {
  if (lower_case(client.value("group.protocol")) != "streams") return {};
  for (const char* owned : {"session.timeout.ms", "heartbeat.interval.ms", "num.standby.replicas"})
    if (name.ends_with(owned)) return std::string("# Brokers: group.streams.") + owned + "=";
  return {};
}

}  // namespace

std::vector<harness::LinkedLine> client_lines(const std::vector<config::TextFile>& files, const RealInputs& inputs,
                                              ClientFramework framework, bool streams) {
  std::vector<std::string> names{kTransactionalId, kCommitStrategy};
  for (const keys::RealKey& row : keys::table_of(kafka_system(streams))->keys)
    if (row.line.empty()) names.insert(names.end(), {std::string(row.real), std::string(row.also)});
  std::erase(names, "");
  const char* const separator = !files.empty() && config::is_yaml(files.back()) ? ": " : "=";
  std::vector<harness::LinkedLine> lines;
  for (const std::string& name : names) {
    const keys::RealKey* const row = keys::find_real(kafka_system(streams), name);
    const std::optional<config::Property> set = inputs.settings.find(row != nullptr ? row->names() : std::vector{name});
    std::optional<std::string> line = line_for_brokers(name, inputs.settings);
    if (!line && set && inputs.pods.environment.find({set->key}))
      line = "# In the container's environment: " + set->key + "=";
    if (!line && set) line = line_in_files(*set, files);
    lines.push_back({name, line.value_or(framework_key_for(name, framework, streams) + separator)});
  }
  return lines;
}

}  // namespace wavetank::imports

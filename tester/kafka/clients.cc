// The clients, with librdkafka.
#include "tester/kafka/clients.h"

#include <fmt/format.h>
#include <librdkafka/rdkafka.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <mutex>
#include <set>
#include <span>
#include <tuple>

#include "base/io/records/kafka.h"
#include "base/ranges.h"
#include "base/text.h"
#include "tester/host/sandbox.h"
#include "tester/kafka/messages.h"
#include "tester/kafka/protocol.h"
#include "tester/kafka/servers.h"
#include "tester/world/loop.h"

namespace wavetank::tester {
namespace {

constexpr int kQueryTimeoutMs = 2000;
constexpr int kCreationTimeoutMs = 60'000;
constexpr int kRecordsPerPoll = 2000;

template <class T, class Destroy>
std::unique_ptr<T, Destroy> owned(T* object, Destroy destroy) {
  return {object, destroy};
}

/// The leaders of a single broker never move, so a client that only reads or writes need not ask for them each second.
ClientProperties with_rare_refresh(const std::string& servers, ClientProperties properties) {
  if (servers.find(',') == std::string::npos)
    properties.insert({{"topic.metadata.refresh.interval.ms", "10000"}, {"metadata.max.age.ms", "30000"}});
  return properties;
}

/// The sockets of one client, which librdkafka's threads open and close.
class ClientSockets {
 public:
  void track(rd_kafka_conf_t* configuration) {
    rd_kafka_conf_set_opaque(configuration, this);
    rd_kafka_conf_set_socket_cb(configuration, [](int domain, int type, int protocol, void* opaque) {
      auto& sockets = *static_cast<ClientSockets*>(opaque);
      const std::scoped_lock lock(sockets.mutex_);
      const int descriptor = ::socket(domain, type | SOCK_CLOEXEC, protocol);
      if (descriptor >= 0) sockets.open_.insert(descriptor);
      return descriptor;
    });
    rd_kafka_conf_set_closesocket_cb(configuration, [](int descriptor, void* opaque) {
      auto& sockets = *static_cast<ClientSockets*>(opaque);
      const std::scoped_lock lock(sockets.mutex_);
      sockets.open_.erase(descriptor);
      return ::close(descriptor);
    });
  }

  void shut_down() {
    const std::scoped_lock lock(mutex_);
    for (const int descriptor : open_) ::shutdown(descriptor, SHUT_RDWR);
  }

 private:
  std::mutex mutex_;
  std::set<int> open_;
};

rd_kafka_t* make_kafka_client(rd_kafka_type_t type, const std::string& servers, ClientProperties properties,
                              ClientSockets* sockets = nullptr) {
  properties.insert({{"bootstrap.servers", servers},
                     {"client.id", "wavetank"},
                     {"log_level", "0"},
                     {"reconnect.backoff.max.ms", "500"},
                     {"topic.metadata.refresh.interval.ms", "1000"},
                     {"metadata.max.age.ms", "3000"},
                     {"socket.nagle.disable", "true"}});
  rd_kafka_conf_t* const configuration = rd_kafka_conf_new();
  if (type == RD_KAFKA_PRODUCER) rd_kafka_conf_set_events(configuration, RD_KAFKA_EVENT_DR);
  if (sockets != nullptr) sockets->track(configuration);
  std::array<char, 512> error{};
  for (const auto& [key, value] : properties)
    if (rd_kafka_conf_set(configuration, key.c_str(), value.c_str(), error.data(), error.size()) != RD_KAFKA_CONF_OK)
      abandon(fmt::format("cannot configure a Kafka client: {}", error.data()));
  rd_kafka_t* const client = rd_kafka_new(type, configuration, error.data(), error.size());
  if (client == nullptr) abandon(fmt::format("cannot create a Kafka client: {}", error.data()));
  return client;
}

auto cluster_metadata(rd_kafka_t* client) {
  const struct rd_kafka_metadata* metadata = nullptr;
  rd_kafka_metadata(client, 1, nullptr, &metadata, kQueryTimeoutMs);
  return owned(metadata, rd_kafka_metadata_destroy);
}

/// -1 where the leader does not answer. The call for a partition's watermarks would ignore its timeout if that leader
/// has gone.
std::vector<int64_t> end_offsets(rd_kafka_t* client, const std::vector<TopicPartition>& partitions) {
  const auto list = owned(rd_kafka_topic_partition_list_new(0), rd_kafka_topic_partition_list_destroy);
  for (const TopicPartition& each : partitions)
    rd_kafka_topic_partition_list_add(list.get(), each.topic.c_str(), each.partition)->offset = RD_KAFKA_OFFSET_END;
  // The client caches an old leader, and also that a topic is unknown.
  if (!partitions.empty() &&
      rd_kafka_offsets_for_times(client, list.get(), kQueryTimeoutMs) != RD_KAFKA_RESP_ERR_NO_ERROR)
    cluster_metadata(client);
  std::vector<int64_t> ends;
  for (const rd_kafka_topic_partition_t& each : std::span(list->elems, list->cnt))
    ends.push_back(each.err == RD_KAFKA_RESP_ERR_NO_ERROR ? std::max<int64_t>(each.offset, -1) : -1);
  return ends;
}

/// Over all topics, because a coordinator needs its partition of an internal one.
std::string outage_of(const rd_kafka_metadata_t* metadata, uint32_t min_in_sync) {
  if (metadata == nullptr) return "no broker answers";
  for (const rd_kafka_metadata_topic& topic : std::span(metadata->topics, metadata->topic_cnt))
    for (const rd_kafka_metadata_partition& each : std::span(topic.partitions, topic.partition_cnt)) {
      if (each.leader < 0)
        return fmt::format("{}/{} has no leader{}", topic.topic, each.id,
                           each.replica_cnt == 1 ? ", and the topic has only one replica" : "");
      if (each.isr_cnt < std::min(static_cast<int>(min_in_sync), each.replica_cnt))
        return fmt::format("{}/{} has fewer than {} in-sync replicas", topic.topic, each.id, min_in_sync);
    }
  return {};
}

std::vector<std::string> unreplicated_topics(const rd_kafka_metadata_t& metadata) {
  std::vector<std::string> names;
  for (const rd_kafka_metadata_topic& topic : std::span(metadata.topics, metadata.topic_cnt))
    if (topic.partition_cnt > 0 && topic.partitions[0].replica_cnt == 1) names.emplace_back(topic.topic);
  ranges::stable_sort(names);
  return names;
}

std::vector<harness::ClientFact> message_headers(const rd_kafka_message_t* message) {
  std::vector<harness::ClientFact> all;
  rd_kafka_headers_t* headers = nullptr;
  if (rd_kafka_message_headers(message, &headers) != RD_KAFKA_RESP_ERR_NO_ERROR) return all;
  const char* name = nullptr;
  const void* value = nullptr;
  for (size_t size = 0;
       rd_kafka_header_get_all(headers, all.size(), &name, &value, &size) == RD_KAFKA_RESP_ERR_NO_ERROR;) {
    all.push_back({lower_case(name), value != nullptr ? std::string(static_cast<const char*>(value), size) : ""});
  }
  return all;
}

/// Only an entry that finds the queue empty wakes the loop, so a reader that leaves entries must wake it again.
rd_kafka_queue_t* waking(Loop& loop, rd_kafka_queue_t* queue) {
  rd_kafka_queue_cb_event_enable(
      queue, [](rd_kafka_t*, void* opaque_loop) { static_cast<Loop*>(opaque_loop)->wake(); }, &loop);
  return queue;
}

/// Kafka chooses a coordinator by Java's hash of an id. These ids have consecutive hashes, so they reach each
/// partition.
std::string probe_id(int number) {
  constexpr int kHashFactor = 31;
  return fmt::format("wavetank-{:c}{:c}", 'A' + number / kHashFactor, 'A' + number % kHashFactor);
}

/// At least 1, because the first request for a coordinator creates its topic.
int partitions_of_internal_topic(const rd_kafka_metadata_t* metadata, std::string_view name) {
  if (metadata != nullptr)
    for (const rd_kafka_metadata_topic& topic : std::span(metadata->topics, metadata->topic_cnt))
      if (topic.topic == name) return std::max(topic.partition_cnt, 1);
  return 1;
}

/// The client looks for its coordinator as soon as it exists.
auto coordinator_probe(rd_kafka_type_t type, const std::string& servers, int number) {
  const auto destroy = [](rd_kafka_t* client) { rd_kafka_destroy_flags(client, RD_KAFKA_DESTROY_F_NO_CONSUMER_CLOSE); };
  return owned(make_kafka_client(type, servers,
                                 {{type == RD_KAFKA_CONSUMER ? "group.id" : "transactional.id", probe_id(number)}}),
               destroy);
}

bool group_coordinator_answers(rd_kafka_t* probe) {
  const auto offsets = owned(rd_kafka_topic_partition_list_new(0), rd_kafka_topic_partition_list_destroy);
  rd_kafka_topic_partition_list_add(offsets.get(), "__consumer_offsets", 0);
  return rd_kafka_committed(probe, offsets.get(), kQueryTimeoutMs) == RD_KAFKA_RESP_ERR_NO_ERROR &&
         offsets->elems[0].err == RD_KAFKA_RESP_ERR_NO_ERROR;
}

bool transaction_coordinator_answers(rd_kafka_t* probe) {
  return !owned(rd_kafka_init_transactions(probe, kQueryTimeoutMs), rd_kafka_error_destroy);
}

class KafkaAdmin final : public Admin {
 public:
  explicit KafkaAdmin(const std::string& servers);

  size_t live_brokers() override;
  std::string create_topic(const TopicSetup& topic) override;
  NodeId leader(const std::vector<TopicPartition>& partitions) override;
  std::string unready_coordinator() override;
  ProgressSurvey complete(ProgressSurvey survey, const std::set<std::string>& groups, uint32_t min_in_sync) override;
  Stream read_topic(Stream stream) override;
  uint64_t batch_limit(const std::string& topic) override;

 private:
  void add_offsets(ProgressSurvey& survey, const std::string& group);

  std::string servers_;
  rd_kafka_t* uncommitted_;
  rd_kafka_t* committed_;
  std::map<std::string, rd_kafka_t*> groups_;  // clients that read a group's offsets and never join it
};

KafkaAdmin::KafkaAdmin(const std::string& servers)
    : servers_(servers),
      uncommitted_(make_kafka_client(RD_KAFKA_CONSUMER, servers, {{"isolation.level", "read_uncommitted"}})),
      committed_(make_kafka_client(RD_KAFKA_CONSUMER, servers, {{"isolation.level", "read_committed"}})) {}

size_t KafkaAdmin::live_brokers() {
  const auto metadata = cluster_metadata(uncommitted_);
  return metadata ? static_cast<size_t>(metadata->broker_cnt) : 0;
}

std::string KafkaAdmin::create_topic(const TopicSetup& topic) {
  const auto queue = owned(rd_kafka_queue_new(uncommitted_), rd_kafka_queue_destroy);
  rd_kafka_NewTopic_t* request =
      rd_kafka_NewTopic_new(topic.name.c_str(), static_cast<int>(topic.partitions), -1, nullptr, 0);
  if (topic.log_append_time) rd_kafka_NewTopic_set_config(request, "message.timestamp.type", "LogAppendTime");
  rd_kafka_CreateTopics(uncommitted_, &request, 1, nullptr, queue.get());
  rd_kafka_NewTopic_destroy(request);
  const auto reply = owned(rd_kafka_queue_poll(queue.get(), kCreationTimeoutMs), rd_kafka_event_destroy);
  rd_kafka_resp_err_t error = reply ? rd_kafka_event_error(reply.get()) : RD_KAFKA_RESP_ERR__TIMED_OUT;
  size_t count = 0;
  if (error == RD_KAFKA_RESP_ERR_NO_ERROR)
    error = rd_kafka_topic_result_error(*rd_kafka_CreateTopics_result_topics(reply.get(), &count));
  const bool exists = error == RD_KAFKA_RESP_ERR_NO_ERROR || error == RD_KAFKA_RESP_ERR_TOPIC_ALREADY_EXISTS;
  return exists ? "" : rd_kafka_err2str(error);
}

NodeId KafkaAdmin::leader(const std::vector<TopicPartition>& partitions) {
  if (ranges::count(end_offsets(uncommitted_, partitions), -1) != 0) return kNoNode;
  if (const auto metadata = cluster_metadata(uncommitted_))
    for (const rd_kafka_metadata_topic& topic : std::span(metadata->topics, metadata->topic_cnt))
      if (topic.topic == partitions.front().topic && topic.partition_cnt > 0)
        return static_cast<NodeId>(topic.partitions[0].leader);
  return kNoNode;
}

/// The brokers report their own `message.max.bytes` for a topic that has no limit of its own.
uint64_t KafkaAdmin::batch_limit(const std::string& topic) {
  const auto queue = owned(rd_kafka_queue_new(uncommitted_), rd_kafka_queue_destroy);
  rd_kafka_ConfigResource_t* request = rd_kafka_ConfigResource_new(RD_KAFKA_RESOURCE_TOPIC, topic.c_str());
  rd_kafka_DescribeConfigs(uncommitted_, &request, 1, nullptr, queue.get());
  rd_kafka_ConfigResource_destroy(request);
  const auto reply = owned(rd_kafka_queue_poll(queue.get(), kQueryTimeoutMs), rd_kafka_event_destroy);
  if (!reply || rd_kafka_event_error(reply.get()) != RD_KAFKA_RESP_ERR_NO_ERROR) return 0;
  size_t count = 0;
  const rd_kafka_ConfigResource_t* const described = *rd_kafka_DescribeConfigs_result_resources(reply.get(), &count);
  const rd_kafka_ConfigEntry_t** const entries = rd_kafka_ConfigResource_configs(described, &count);
  for (const rd_kafka_ConfigEntry_t* entry : std::span(entries, count))
    if (std::string_view(rd_kafka_ConfigEntry_name(entry)) == "max.message.bytes")
      return std::strtoull(rd_kafka_ConfigEntry_value(entry), nullptr, 10);
  return 0;
}

std::string KafkaAdmin::unready_coordinator() {
  for (int number = 0, count = 1; number < count; ++number) {
    const auto group = coordinator_probe(RD_KAFKA_CONSUMER, servers_, number);
    const auto transaction = coordinator_probe(RD_KAFKA_PRODUCER, servers_, number);
    if (!transaction_coordinator_answers(transaction.get())) return "a transaction coordinator";
    if (!group_coordinator_answers(group.get())) return "a group coordinator";
    const auto metadata = cluster_metadata(uncommitted_);
    count = std::max(partitions_of_internal_topic(metadata.get(), "__consumer_offsets"),
                     partitions_of_internal_topic(metadata.get(), "__transaction_state"));
  }
  return {};
}

void KafkaAdmin::add_offsets(ProgressSurvey& survey, const std::string& group) {
  rd_kafka_t*& client = groups_[group];
  if (client == nullptr)
    client = make_kafka_client(
        RD_KAFKA_CONSUMER, servers_,
        {{"group.id", group}, {"enable.auto.commit", "false"}, {"isolation.level", "read_uncommitted"}});
  const auto offsets = owned(rd_kafka_topic_partition_list_new(0), rd_kafka_topic_partition_list_destroy);
  for (const PartitionState& state : survey.partitions)
    rd_kafka_topic_partition_list_add(offsets.get(), state.partition.topic.c_str(), state.partition.partition);
  if (rd_kafka_committed(client, offsets.get(), kQueryTimeoutMs) != RD_KAFKA_RESP_ERR_NO_ERROR)
    return survey.unanswered_groups.push_back(group);
  for (const rd_kafka_topic_partition_t& each : std::span(offsets->elems, offsets->cnt))
    if (each.offset >= 0) survey.offsets.push_back({group, {each.topic, each.partition}, each.offset});
}

/// The offsets come first: a transaction that commits them in between then shows as unread output, and not the reverse.
ProgressSurvey KafkaAdmin::complete(ProgressSurvey survey, const std::set<std::string>& groups, uint32_t min_in_sync) {
  const auto metadata = cluster_metadata(uncommitted_);
  survey.outage = outage_of(metadata.get(), min_in_sync);
  if (metadata) survey.unreplicated = unreplicated_topics(*metadata);
  for (const std::string& group : groups) add_offsets(survey, group);
  std::vector<TopicPartition> partitions;
  for (const PartitionState& state : survey.partitions) partitions.push_back(state.partition);
  const std::vector<int64_t> stable = end_offsets(committed_, partitions);
  const std::vector<int64_t> ends = end_offsets(uncommitted_, partitions);
  for (size_t i = 0; i < partitions.size(); ++i) {
    PartitionState& state = survey.partitions[i];
    state.stable = stable[i];
    state.end = stable[i] < 0 ? -1 : ends[i];
    if (state.end < 0 && survey.outage.empty())
      survey.outage = fmt::format("the leader of {} does not answer", partition_name(state.partition));
  }
  return survey;
}

Stream KafkaAdmin::read_topic(Stream stream) {
  records::Control control;
  const auto topic = records::open_topic({servers_, stream.name}, {}, control);
  Result<bool> more = topic ? Result<bool>(true) : std::unexpected(topic.error());
  const auto copy = [](std::optional<std::string_view> bytes) { return std::optional<std::string>(bytes); };
  for (records::KafkaRecord record; more && (more = (*topic)->next(record)) && *more;) {
    stream.log_append_time = record.log_append_time;
    stream.records.push_back({.partition = static_cast<int32_t>(record.partition),
                              .offset = record.offset,
                              .timestamp_ms = record.timestamp_ms,
                              .key = copy(record.key),
                              .value = copy(record.value),
                              .headers = message_headers(records::latest_message(**topic))});
  }
  if (!more) stream.unreadable = more.error().message;
  ranges::stable_sort(stream.records, {},
                      [](const StoredRecord& each) { return std::pair(each.partition, each.offset); });
  return stream;
}

class KafkaProducer final : public Producer {
 public:
  KafkaProducer(Loop& loop, const std::string& servers, ClientProperties properties,
                const std::vector<std::string>& topics);

  bool send(const InputRecord& record, size_t index) override;
  std::vector<Delivery> poll() override;
  bool idle() const override { return pending_ == 0; }

 private:
  rd_kafka_t* client_;
  rd_kafka_queue_t* reports_;
  std::vector<Delivery> refused_;
  uint64_t pending_ = 0;
};

KafkaProducer::KafkaProducer(Loop& loop, const std::string& servers, ClientProperties properties,
                             const std::vector<std::string>& topics)
    : client_(make_kafka_client(RD_KAFKA_PRODUCER, servers, with_rare_refresh(servers, std::move(properties)))),
      reports_(waking(loop, rd_kafka_queue_get_main(client_))) {
  // A handle makes the client fetch the topic's metadata before the first record is due.
  for (const std::string& topic : topics) rd_kafka_topic_new(client_, topic.c_str(), nullptr);
}

bool KafkaProducer::send(const InputRecord& record, size_t index) {
  using Text = std::optional<std::string>;
  const auto data = [](const Text& text) { return text ? text->data() : nullptr; };
  const auto size = [](const Text& text) { return text ? text->size() : size_t{0}; };
  rd_kafka_headers_t* const headers = rd_kafka_headers_new(record.headers.size());
  for (const auto& [name, value] : record.headers)
    rd_kafka_header_add(headers, name.data(), static_cast<ssize_t>(name.size()), data(value),
                        static_cast<ssize_t>(size(value)));
  auto number = std::make_unique<size_t>(index);
  const rd_kafka_resp_err_t error = rd_kafka_producev(
      client_, RD_KAFKA_VTYPE_TOPIC, record.topic.c_str(), RD_KAFKA_VTYPE_PARTITION, record.partition,
      RD_KAFKA_VTYPE_TIMESTAMP, record.timestamp_ms, RD_KAFKA_VTYPE_MSGFLAGS, RD_KAFKA_MSG_F_COPY, RD_KAFKA_VTYPE_KEY,
      data(record.key), size(record.key), RD_KAFKA_VTYPE_VALUE, data(record.value), size(record.value),
      RD_KAFKA_VTYPE_HEADERS, headers, RD_KAFKA_VTYPE_OPAQUE, number.get(), RD_KAFKA_VTYPE_END);
  if (error == RD_KAFKA_RESP_ERR_NO_ERROR) {
    std::ignore = number.release();  // the delivery report returns it
    ++pending_;
    return true;
  }
  rd_kafka_headers_destroy(headers);
  if (error != RD_KAFKA_RESP_ERR__QUEUE_FULL) refused_.push_back({.index = index, .error = rd_kafka_err2str(error)});
  return error != RD_KAFKA_RESP_ERR__QUEUE_FULL;
}

std::vector<Producer::Delivery> KafkaProducer::poll() {
  std::vector<Delivery> deliveries = std::exchange(refused_, {});
  while (const auto event = owned(rd_kafka_queue_poll(reports_, 0), rd_kafka_event_destroy))
    while (const rd_kafka_message_t* const report = rd_kafka_event_message_next(event.get())) {
      --pending_;
      const std::unique_ptr<size_t> index(static_cast<size_t*>(report->_private));
      deliveries.push_back({*index, report->partition, report->offset,
                            static_cast<NodeId>(rd_kafka_message_broker_id(report)),
                            report->err == RD_KAFKA_RESP_ERR_NO_ERROR ? "" : rd_kafka_err2str(report->err)});
    }
  return deliveries;
}

class KafkaFollower final : public Follower {
 public:
  KafkaFollower(Loop& loop, const std::string& servers);

  void follow(const TopicPartition& partition) override;
  void poll(bool with_content, const Receive& receive) override;
  void reconnect() override { sockets_->shut_down(); }
  const std::map<TopicPartition, PartitionState>& positions() const override { return positions_; }

 private:
  Loop& loop_;
  ClientSockets* sockets_ = new ClientSockets;  // never freed, because the client's threads run until the process ends
  rd_kafka_t* client_;
  rd_kafka_queue_t* records_;
  std::map<TopicPartition, PartitionState> positions_;
};

KafkaFollower::KafkaFollower(Loop& loop, const std::string& servers)
    : loop_(loop),
      client_(make_kafka_client(RD_KAFKA_CONSUMER, servers,
                                with_rare_refresh(servers, {{"isolation.level", "read_committed"},
                                                            {"fetch.error.backoff.ms", "100"},
                                                            {"fetch.wait.max.ms", "250"},
                                                            {"enable.partition.eof", "true"},
                                                            {"auto.offset.reset", "earliest"}}),
                                sockets_)),
      records_(waking(loop, rd_kafka_queue_new(client_))) {}

void KafkaFollower::follow(const TopicPartition& partition) {
  if (!positions_.try_emplace(partition, PartitionState{partition}).second) return;
  require(rd_kafka_consume_start_queue(rd_kafka_topic_new(client_, partition.topic.c_str(), nullptr),
                                       partition.partition, 0, records_) == 0,
          "read the topic " + partition.topic);
}

void KafkaFollower::poll(bool with_content, const Receive& receive) {
  const auto copy = [&](const void* bytes, size_t size) {
    return with_content && bytes != nullptr ? std::optional(std::string(static_cast<const char*>(bytes), size))
                                            : std::nullopt;
  };
  for (int i = 0; i < kRecordsPerPoll && rd_kafka_queue_length(records_) > 0; ++i) {
    const auto record = owned(rd_kafka_consume_queue(records_, 0), rd_kafka_message_destroy);
    if (!record || record->rkt == nullptr) continue;
    const auto found = positions_.find({rd_kafka_topic_name(record->rkt), record->partition});
    if (found == positions_.end()) continue;
    if (record->err == RD_KAFKA_RESP_ERR__PARTITION_EOF) found->second.read = record->offset;
    if (record->err != RD_KAFKA_RESP_ERR_NO_ERROR) continue;
    found->second.read = found->second.data_end = record->offset + 1;
    receive(found->first,
            {.partition = record->partition,
             .offset = record->offset,
             .timestamp_ms = rd_kafka_message_timestamp(record.get(), nullptr),
             .key = copy(record->key, record->key_len),
             .value = copy(record->payload, record->len),
             .headers = with_content ? message_headers(record.get()) : std::vector<harness::ClientFact>()});
  }
  if (rd_kafka_queue_length(records_) > 0) loop_.wake();
}

class ApacheKafka final : public Broker {
 public:
  ApacheKafka(Loop& loop, const KafkaInstallation& installation)
      : loop_(loop), installation_(installation), describer_(installation.definitions) {}

  std::unique_ptr<BrokerServers> servers(const Network& network, const Roster& roster, const std::string& properties,
                                         bool combined) override {
    return std::make_unique<KafkaServers>(installation_, network, roster, properties, combined);
  }
  std::shared_ptr<Admin> admin(const std::string& addresses) override {
    return std::make_shared<KafkaAdmin>(addresses);
  }
  std::unique_ptr<Producer> producer(const std::string& addresses, const ClientProperties& properties,
                                     const std::vector<std::string>& topics) override {
    return std::make_unique<KafkaProducer>(loop_, addresses, properties, topics);
  }
  std::unique_ptr<Follower> follower(const std::string& addresses) override {
    return std::make_unique<KafkaFollower>(loop_, addresses);
  }
  std::unique_ptr<Protocol> protocol() override { return std::make_unique<KafkaProtocol>(describer_); }
  std::string eviction(const Exchange& seen) override { return leave_request(describer_.definitions(), seen); }

 private:
  Loop& loop_;
  const KafkaInstallation& installation_;
  Describer describer_;
};

}  // namespace

int32_t partition_of_key(std::string_view key, uint32_t partitions) {
  return rd_kafka_msg_partitioner_murmur2(nullptr, key.data(), key.size(), static_cast<int32_t>(partitions), nullptr,
                                          nullptr);
}

std::unique_ptr<Broker> apache_kafka(Loop& loop, const KafkaInstallation& installation) {
  return std::make_unique<ApacheKafka>(loop, installation);
}

}  // namespace wavetank::tester

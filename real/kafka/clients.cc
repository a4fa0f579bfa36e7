// The clients, with librdkafka.
#include "real/kafka/clients.h"

#include <fmt/format.h>

#include <array>
#include <memory>
#include <span>

#include "real/host/sandbox.h"

namespace wavetank::real {
namespace {

constexpr int kQueryTimeoutMs = 2000;
constexpr int kCreationTimeoutMs = 60'000;
constexpr int kRecordsPerPoll = 2000;

template <class T, class Destroy>
std::unique_ptr<T, Destroy> owned(T* object, Destroy destroy) {
  return {object, destroy};
}

rd_kafka_t* make_kafka_client(rd_kafka_type_t type, const std::string& servers, ClientProperties properties) {
  properties.insert({{"bootstrap.servers", servers},
                     {"client.id", "wavetank"},
                     {"log_level", "0"},
                     {"reconnect.backoff.max.ms", "500"},
                     {"topic.metadata.refresh.interval.ms", "1000"},
                     {"metadata.max.age.ms", "3000"},
                     {"socket.nagle.disable", "true"}});
  rd_kafka_conf_t* const configuration = rd_kafka_conf_new();
  if (type == RD_KAFKA_PRODUCER) rd_kafka_conf_set_events(configuration, RD_KAFKA_EVENT_DR);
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

/// -1 if the leader does not answer.
int64_t end_offset(rd_kafka_t* client, const std::string& topic, uint32_t partition) {
  int64_t first = 0;
  int64_t end = 0;
  const auto error = rd_kafka_query_watermark_offsets(client, topic.c_str(), static_cast<int32_t>(partition), &first,
                                                      &end, kQueryTimeoutMs);
  // The client caches an old leader, and also that a topic is unknown.
  if (error != RD_KAFKA_RESP_ERR_NO_ERROR) cluster_metadata(client);
  return error == RD_KAFKA_RESP_ERR_NO_ERROR ? end : -1;
}

/// Over all topics, because an application can be busy with its own, such as a repartition topic.
int64_t committed_sum(rd_kafka_t* group) {
  const auto offsets = owned(rd_kafka_topic_partition_list_new(0), rd_kafka_topic_partition_list_destroy);
  if (const auto metadata = cluster_metadata(group))
    for (const rd_kafka_metadata_topic& topic : std::span(metadata->topics, metadata->topic_cnt))
      rd_kafka_topic_partition_list_add_range(offsets.get(), topic.topic, 0, topic.partition_cnt - 1);
  rd_kafka_committed(group, offsets.get(), kQueryTimeoutMs);
  int64_t sum = 0;
  for (const rd_kafka_topic_partition_t& each : std::span(offsets->elems, offsets->cnt))
    sum += std::max<int64_t>(each.offset, 0);
  return sum;
}

}  // namespace

Admin::Admin(const std::string& servers, Topics topics)
    : servers_(servers),
      topics_(std::move(topics)),
      uncommitted_(make_kafka_client(RD_KAFKA_CONSUMER, servers, {{"isolation.level", "read_uncommitted"}})),
      committed_(make_kafka_client(RD_KAFKA_CONSUMER, servers, {{"isolation.level", "read_committed"}})) {}

size_t Admin::live_brokers() const {
  const auto metadata = cluster_metadata(uncommitted_);
  return metadata ? static_cast<size_t>(metadata->broker_cnt) : 0;
}

void Admin::create_topics() const {
  const auto queue = owned(rd_kafka_queue_new(uncommitted_), rd_kafka_queue_destroy);
  for (const engine::TopicPlan& topic : topics_) {
    rd_kafka_NewTopic_t* request =
        rd_kafka_NewTopic_new(topic.vertex.c_str(), static_cast<int>(topic.partitions), -1, nullptr, 0);
    if (!topic.input) rd_kafka_NewTopic_set_config(request, "message.timestamp.type", "LogAppendTime");
    rd_kafka_CreateTopics(uncommitted_, &request, 1, nullptr, queue.get());
    rd_kafka_NewTopic_destroy(request);
    const auto reply = owned(rd_kafka_queue_poll(queue.get(), kCreationTimeoutMs), rd_kafka_event_destroy);
    rd_kafka_resp_err_t error = reply ? rd_kafka_event_error(reply.get()) : RD_KAFKA_RESP_ERR__TIMED_OUT;
    size_t count = 0;
    if (error == RD_KAFKA_RESP_ERR_NO_ERROR)
      error = rd_kafka_topic_result_error(*rd_kafka_CreateTopics_result_topics(reply.get(), &count));
    if (error != RD_KAFKA_RESP_ERR_NO_ERROR)
      abandon(fmt::format("cannot create the topic '{}': {}", topic.vertex, rd_kafka_err2str(error)));
  }
}

NodeId Admin::leader() const {
  for (const engine::TopicPlan& topic : topics_)
    for (uint32_t partition = 0; partition < topic.partitions; ++partition)
      if (end_offset(uncommitted_, topic.vertex, partition) < 0) return kNoNode;
  if (const auto metadata = cluster_metadata(uncommitted_))
    for (const rd_kafka_metadata_topic& topic : std::span(metadata->topics, metadata->topic_cnt))
      if (topic.topic == topics_.front().vertex && topic.partition_cnt > 0)
        return static_cast<NodeId>(topic.partitions[0].leader);
  return kNoNode;
}

bool Admin::discover_groups() {
  const auto queue = owned(rd_kafka_queue_new(uncommitted_), rd_kafka_queue_destroy);
  const auto options = owned(rd_kafka_AdminOptions_new(uncommitted_, RD_KAFKA_ADMIN_OP_LISTCONSUMERGROUPS),
                             rd_kafka_AdminOptions_destroy);
  rd_kafka_AdminOptions_set_request_timeout(options.get(), kQueryTimeoutMs, nullptr, 0);
  rd_kafka_ListConsumerGroups(uncommitted_, options.get(), queue.get());
  const auto reply = owned(rd_kafka_queue_poll(queue.get(), 3 * kQueryTimeoutMs), rd_kafka_event_destroy);
  if (!reply || rd_kafka_event_error(reply.get()) != RD_KAFKA_RESP_ERR_NO_ERROR) return !groups_.empty();
  size_t count = 0;
  const rd_kafka_ConsumerGroupListing_t** const listings =
      rd_kafka_ListConsumerGroups_result_valid(reply.get(), &count);
  for (size_t i = 0; i < count; ++i)
    if (const std::string group = rd_kafka_ConsumerGroupListing_group_id(listings[i]);
        !group.empty() && !groups_.contains(group))
      groups_[group] = make_kafka_client(
          RD_KAFKA_CONSUMER, servers_,
          {{"group.id", group}, {"enable.auto.commit", "false"}, {"isolation.level", "read_uncommitted"}});
  rd_kafka_ListConsumerGroups_result_errors(reply.get(), &count);
  return count == 0 || !groups_.empty();
}

void Admin::add_group(const std::string& group, Consumption& consumption,
                      std::map<std::string, int64_t>& unread) const {
  for (const engine::TopicPlan& topic : topics_) {
    if (!topic.input) continue;
    const auto offsets = owned(rd_kafka_topic_partition_list_new(0), rd_kafka_topic_partition_list_destroy);
    rd_kafka_topic_partition_list_add_range(offsets.get(), topic.vertex.c_str(), 0,
                                            static_cast<int32_t>(topic.partitions) - 1);
    bool answered = rd_kafka_committed(groups_.at(group), offsets.get(), kQueryTimeoutMs) == RD_KAFKA_RESP_ERR_NO_ERROR;
    bool reads_topic = false;
    int64_t lag = 0;
    for (const rd_kafka_topic_partition_t& each : std::span(offsets->elems, offsets->cnt)) {
      const int64_t end = answered ? end_offset(uncommitted_, topic.vertex, static_cast<uint32_t>(each.partition)) : -1;
      const int64_t committed = std::max<int64_t>(each.offset, 0);
      answered = end >= 0;
      reads_topic |= each.offset >= 0;
      lag += std::max<int64_t>(end - committed, 0);
    }
    if (!answered) consumption.unfinished = fmt::format("the offsets of the group '{}' are not available", group);
    if (answered && reads_topic) unread[group] += lag;
  }
}

Consumption Admin::consumption() {
  Consumption consumption;
  if (!discover_groups()) return {.unfinished = "the brokers do not list their consumer groups"};
  std::map<std::string, int64_t> unread;
  for (const auto& [group, client] : groups_) {
    add_group(group, consumption, unread);
    consumption.committed += committed_sum(client);
  }
  consumption.commits_offsets = !unread.empty();
  for (const auto& [group, lag] : unread)
    if (lag > 0) consumption.unfinished = fmt::format("the group '{}' has a lag of {}", group, lag);
  for (const engine::TopicPlan& topic : topics_)
    for (uint32_t partition = 0; !topic.input && partition < topic.partitions && consumption.unfinished.empty();
         ++partition)
      if (const int64_t end = end_offset(uncommitted_, topic.vertex, partition);
          end < 0 || end_offset(committed_, topic.vertex, partition) < end)
        consumption.unfinished =
            fmt::format("{}/{} has {}", topic.vertex, partition, end < 0 ? "no leader" : "an open transaction");
  return consumption;
}

Producer::Producer(const std::string& servers, ClientProperties properties, const Topics& topics)
    : client_(make_kafka_client(RD_KAFKA_PRODUCER, servers, std::move(properties))),
      reports_(rd_kafka_queue_get_main(client_)),
      first_topic_(topics.front().vertex) {
  // A handle makes the client fetch the topic's metadata before the first record is due.
  for (const engine::TopicPlan& topic : topics)
    if (topic.input) rd_kafka_topic_new(client_, topic.vertex.c_str(), nullptr);
}

bool Producer::send(const InputRecord& record) {
  const rd_kafka_resp_err_t error =
      rd_kafka_producev(client_, RD_KAFKA_VTYPE_TOPIC, record.topic->vertex.c_str(), RD_KAFKA_VTYPE_PARTITION,
                        record.partition, RD_KAFKA_VTYPE_TIMESTAMP, record.timestamp_ms, RD_KAFKA_VTYPE_MSGFLAGS,
                        RD_KAFKA_MSG_F_COPY, RD_KAFKA_VTYPE_KEY, record.key.data(), record.key.size(),
                        RD_KAFKA_VTYPE_VALUE, record.value.data(), record.value.size(), RD_KAFKA_VTYPE_END);
  if (error == RD_KAFKA_RESP_ERR__QUEUE_FULL) return false;
  ++(error == RD_KAFKA_RESP_ERR_NO_ERROR ? pending_ : failed_);
  return true;
}

void Producer::poll() {
  while (const auto event = owned(rd_kafka_queue_poll(reports_, 0), rd_kafka_event_destroy))
    while (const rd_kafka_message_t* const report = rd_kafka_event_message_next(event.get())) {
      const char* const topic = rd_kafka_topic_name(report->rkt);
      const bool written = report->err == RD_KAFKA_RESP_ERR_NO_ERROR;
      --pending_;
      ++(written ? acknowledged_[topic] : failed_);
      if (written && report->partition == 0 && topic == first_topic_)
        leader_ = static_cast<NodeId>(rd_kafka_message_broker_id(report));
    }
}

OutputReader::OutputReader(const std::string& servers, const Topics& topics) {
  rd_kafka_t* const client = make_kafka_client(
      RD_KAFKA_CONSUMER, servers,
      {{"isolation.level", "read_committed"}, {"fetch.error.backoff.ms", "100"}, {"auto.offset.reset", "earliest"}});
  records_ = rd_kafka_queue_new(client);
  for (const engine::TopicPlan& topic : topics)
    for (uint32_t partition = 0; !topic.input && partition < topic.partitions; ++partition)
      require(rd_kafka_consume_start_queue(rd_kafka_topic_new(client, topic.vertex.c_str(), nullptr),
                                           static_cast<int32_t>(partition), 0, records_) == 0,
              "read the topic " + topic.vertex);
}

void OutputReader::poll(const Receive& receive) {
  for (int i = 0; i < kRecordsPerPoll && rd_kafka_queue_length(records_) > 0; ++i)
    if (const auto record = owned(rd_kafka_consume_queue(records_, 0), rd_kafka_message_destroy);
        record && record->err == RD_KAFKA_RESP_ERR_NO_ERROR)
      receive(rd_kafka_topic_name(record->rkt), {static_cast<const char*>(record->payload), record->len},
              rd_kafka_message_timestamp(record.get(), nullptr));
}

}  // namespace wavetank::real

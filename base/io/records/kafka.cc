// librdkafka's simple consumer, which reads partitions directly and needs no group.
#include "base/io/records/kafka.h"

#include <fmt/format.h>
#include <librdkafka/rdkafka.h>

#include <algorithm>
#include <array>
#include <mutex>
#include <ranges>

#include "base/io/records/deadline.h"
#include "base/io/records/descriptor.h"
#include "base/io/records/kafka_properties.h"

namespace wavetank::records {
namespace {

template <auto kDestroy>
struct KafkaDeleter {
  template <class T>
  void operator()(T* object) const {
    kDestroy(object);
  }
};
template <class T, auto kDestroy>
using Handle = std::unique_ptr<T, KafkaDeleter<kDestroy>>;
using Queue = Handle<rd_kafka_queue_t, rd_kafka_queue_destroy>;
using PartitionList = Handle<rd_kafka_topic_partition_list_t, rd_kafka_topic_partition_list_destroy>;

constexpr int kWaitMilliseconds = 100;
/// Progress counts bytes, which a topic does not reveal in advance.
constexpr uint64_t kAssumedRecordBytes = 100;

/// The errors that Kafka's protocol calls retriable and that a reader can get, and the client's own while a broker is
/// away. A broker that is starting may not know the topic yet.
bool is_retriable(rd_kafka_resp_err_t error) {
  constexpr rd_kafka_resp_err_t kRetriable[] = {RD_KAFKA_RESP_ERR_INVALID_MSG,
                                                RD_KAFKA_RESP_ERR_UNKNOWN_TOPIC_OR_PART,
                                                RD_KAFKA_RESP_ERR_LEADER_NOT_AVAILABLE,
                                                RD_KAFKA_RESP_ERR_NOT_LEADER_FOR_PARTITION,
                                                RD_KAFKA_RESP_ERR_REQUEST_TIMED_OUT,
                                                RD_KAFKA_RESP_ERR_BROKER_NOT_AVAILABLE,
                                                RD_KAFKA_RESP_ERR_REPLICA_NOT_AVAILABLE,
                                                RD_KAFKA_RESP_ERR_NETWORK_EXCEPTION,
                                                RD_KAFKA_RESP_ERR_COORDINATOR_LOAD_IN_PROGRESS,
                                                RD_KAFKA_RESP_ERR_COORDINATOR_NOT_AVAILABLE,
                                                RD_KAFKA_RESP_ERR_NOT_COORDINATOR,
                                                RD_KAFKA_RESP_ERR_KAFKA_STORAGE_ERROR,
                                                RD_KAFKA_RESP_ERR_FETCH_SESSION_ID_NOT_FOUND,
                                                RD_KAFKA_RESP_ERR_INVALID_FETCH_SESSION_EPOCH,
                                                RD_KAFKA_RESP_ERR_LISTENER_NOT_FOUND,
                                                RD_KAFKA_RESP_ERR_FENCED_LEADER_EPOCH,
                                                RD_KAFKA_RESP_ERR_UNKNOWN_LEADER_EPOCH,
                                                RD_KAFKA_RESP_ERR_OFFSET_NOT_AVAILABLE,
                                                RD_KAFKA_RESP_ERR_UNSTABLE_OFFSET_COMMIT,
                                                RD_KAFKA_RESP_ERR__TRANSPORT,
                                                RD_KAFKA_RESP_ERR__RESOLVE,
                                                RD_KAFKA_RESP_ERR__ALL_BROKERS_DOWN,
                                                RD_KAFKA_RESP_ERR__TIMED_OUT,
                                                RD_KAFKA_RESP_ERR__TIMED_OUT_QUEUE,
                                                RD_KAFKA_RESP_ERR__WAIT_COORD,
                                                RD_KAFKA_RESP_ERR__UNKNOWN_TOPIC,
                                                RD_KAFKA_RESP_ERR__UNKNOWN_PARTITION,
                                                RD_KAFKA_RESP_ERR__AUTO_OFFSET_RESET};
  // UNKNOWN_TOPIC_ID, INCONSISTENT_TOPIC_ID and FETCH_SESSION_TOPIC_ID_ERROR have no names in librdkafka 2.0.
  const int code = error;
  return ranges::count(kRetriable, error) > 0 || code == 100 || code == 103 || code == 106;
}

void destroy_client(rd_kafka_t* kafka) { rd_kafka_destroy_flags(kafka, RD_KAFKA_DESTROY_F_NO_CONSUMER_CLOSE); }

Result<KafkaProperties> read_properties(const std::string& path) {
  if (path.empty()) return {};
  const Result<std::string> text = read_settings_file("--kafka-config", path);
  if (!text) return std::unexpected(text.error());
  Result<KafkaProperties> parsed = parse_kafka_properties(*text);
  if (!parsed) return invalid(fmt::format("--kafka-config {}: {}", path, parsed.error().message), parsed.error().hint);
  return parsed;
}

/// A client whose log is never printed; its last error explains a failure, with the secrets removed.
class Client {
 public:
  Result<void> connect(const KafkaAddress& address, KafkaProperties properties) {
    properties_ = std::move(properties);
    std::map<std::string, std::string> settings = properties_.settings;
    settings.try_emplace("client.id", "wavetank-verify");
    settings.insert({{"bootstrap.servers", address.brokers},
                     {"isolation.level", "read_committed"},
                     {"enable.partition.eof", "true"},
                     {"auto.commit.enable", "false"},
                     {"enable.auto.offset.store", "false"},
                     {"auto.offset.reset", "error"},
                     {"allow.auto.create.topics", "false"},
                     {"fetch.wait.max.ms", "50"},
                     {"fetch.error.backoff.ms", "100"},
                     {"reconnect.backoff.max.ms", "1000"},
                     {"queued.max.messages.kbytes", "16384"}});
    Handle<rd_kafka_conf_t, rd_kafka_conf_destroy> conf(rd_kafka_conf_new());
    std::array<char, 512> message{};
    for (const auto& [name, value] : settings) {
      const rd_kafka_conf_res_t set =
          rd_kafka_conf_set(conf.get(), name.c_str(), value.c_str(), message.data(), message.size());
      // Unknown names are settings that only the Java client has.
      if (set == RD_KAFKA_CONF_INVALID && !name.starts_with("ssl.truststore.") && !name.starts_with("sasl.login."))
        return invalid(fmt::format("--kafka-config: librdkafka does not accept the value of {}", name));
    }
    rd_kafka_conf_set_opaque(conf.get(), this);
    rd_kafka_conf_set_log_cb(conf.get(), &Client::log);
    kafka_.reset(rd_kafka_new(RD_KAFKA_CONSUMER, conf.get(), message.data(), message.size()));
    if (!kafka_) return invalid("cannot create the Kafka client: " + properties_.scrubbed(message.data()));
    (void)conf.release();  // the client owns it now
    return {};
  }

  rd_kafka_t* get() const { return kafka_.get(); }

  bool refused() const {
    const std::lock_guard lock(mutex_);
    // librdkafka suggests missing authentication whenever a new connection is closed.
    return last_error_.find("uthentication") != std::string::npos &&
           last_error_.find("might require") == std::string::npos;
  }

  std::unexpected<Error> failure(const std::string& what, std::string_view cause) const {
    const std::lock_guard lock(mutex_);
    return invalid(properties_.scrubbed(fmt::format("{}: {}", what, last_error_.empty() ? cause : last_error_)),
                   "check the address and the broker's advertised.listeners; TLS and SASL need --kafka-config");
  }

  /// The error for a request that has got `error` for the last time.
  std::unexpected<Error> gave_up(const std::string& what, rd_kafka_resp_err_t error) const {
    if (error < RD_KAFKA_RESP_ERR_UNKNOWN) return failure(what, rd_kafka_err2str(error));
    return invalid(
        fmt::format("{}: {}", what, rd_kafka_err2str(error)),
        is_retriable(error) ? "this was retried until --kafka-timeout; raise it if Kafka is still recovering" : "");
  }

 private:
  static void log(const rd_kafka_t* kafka, int /*level*/, const char* facility, const char* text) {
    auto* const client = static_cast<Client*>(rd_kafka_opaque(kafka));
    if (client == nullptr || std::string_view(facility) != "FAIL") return;
    std::string_view message = text;
    if (const size_t thread = message.find("]: "); message.starts_with("[thrd:")) message.remove_prefix(thread + 3);
    const std::lock_guard lock(client->mutex_);
    client->last_error_ = message.substr(0, message.rfind(" (after "));
  }

  KafkaProperties properties_;
  mutable std::mutex mutex_;
  std::string last_error_;
  Handle<rd_kafka_t, destroy_client> kafka_;  // last: its threads log until it is destroyed
};

using Topic = Handle<rd_kafka_topic_t, rd_kafka_topic_destroy>;

/// The number of partitions. This is the first request, so it is where a bad address or password shows.
Result<int> count_partitions(const Client& client, const Topic& topic, Deadline& deadline, const Control& control) {
  for (int wait = 5 * kWaitMilliseconds;; wait = std::min(2 * wait, 20 * kWaitMilliseconds)) {
    const rd_kafka_metadata_t* answer = nullptr;
    const rd_kafka_resp_err_t error = rd_kafka_metadata(client.get(), 0, topic.get(), &answer, wait);
    if (error != RD_KAFKA_RESP_ERR_NO_ERROR) {
      if (client.refused()) return client.failure("the broker refused the credentials", rd_kafka_err2str(error));
      if (deadline.wait_for_retry(control)) continue;
      return client.failure("the broker is unreachable", rd_kafka_err2str(error));
    }
    const Handle<const rd_kafka_metadata_t, rd_kafka_metadata_destroy> metadata(answer);
    auto problem = metadata->topic_cnt == 1 ? metadata->topics->err : RD_KAFKA_RESP_ERR_UNKNOWN_TOPIC_OR_PART;
    if (problem == RD_KAFKA_RESP_ERR_NO_ERROR && metadata->topics->partition_cnt == 0)
      problem = RD_KAFKA_RESP_ERR_LEADER_NOT_AVAILABLE;
    if (problem == RD_KAFKA_RESP_ERR_NO_ERROR) return metadata->topics->partition_cnt;
    if (is_retriable(problem) && deadline.wait_for_retry(control)) continue;
    if (problem == RD_KAFKA_RESP_ERR_UNKNOWN_TOPIC_OR_PART) return invalid("the topic does not exist");
    return client.gave_up("cannot read the topic", problem);
  }
}

PartitionList all_partitions(const std::string& topic, int count) {
  PartitionList list(rd_kafka_topic_partition_list_new(count));
  rd_kafka_topic_partition_list_add_range(list.get(), topic.c_str(), 0, count - 1);
  return list;
}

std::span<rd_kafka_topic_partition_t> entries_of(const rd_kafka_topic_partition_list_t& list) {
  return {list.elems, static_cast<size_t>(list.cnt)};
}

class TopicReader final : public Messages {
 public:
  TopicReader(KafkaAddress address, KafkaOptions options, Control& control)
      : address_(std::move(address)), options_(std::move(options)), control_(control) {}
  TopicReader(const TopicReader&) = delete;
  TopicReader& operator=(const TopicReader&) = delete;
  ~TopicReader() override {
    message_.reset();
    for (size_t i = 0; queue_ && i < partitions_.size(); ++i)
      rd_kafka_consume_stop(topic_.get(), static_cast<int32_t>(i));
  }

  Result<void> open(bool detect_transactions) {
    const Result<KafkaProperties> properties = read_properties(options_.properties_file);
    if (!properties) return std::unexpected(properties.error());
    // The ends of the log are taken first, so only an open transaction can leave a last stable offset before one.
    TopicReader log(address_, options_, control_);
    if (detect_transactions) {
      KafkaProperties uncommitted = *properties;
      uncommitted.settings["isolation.level"] = "read_uncommitted";
      if (Result<void> found = log.find_partitions(std::move(uncommitted)); !found) return found;
    }
    if (Result<void> found = find_partitions(*properties); !found) return found;
    const auto is_stable = [](const auto& pair) { return std::get<0>(pair).end >= std::get<1>(pair).end; };
    known_stable_ = detect_transactions && ranges::all_of(std::views::zip(partitions_, log.partitions_), is_stable);
    for (const Partition& partition : partitions_) offsets_ += partition.end - partition.begin;
    control_.total += static_cast<uint64_t>(offsets_) * kAssumedRecordBytes;
    return {};
  }

  Result<bool> next(KafkaRecord& record) override {
    if (!queue_) start();
    rd_kafka_resp_err_t last_error = RD_KAFKA_RESP_ERR__TIMED_OUT;
    for (Deadline deadline(options_.timeout); unfinished_ > 0;) {
      message_.reset(rd_kafka_consume_queue(queue_.get(), kWaitMilliseconds));
      if (control_.stopped()) return cancelled();
      const bool known = message_ && static_cast<size_t>(message_->partition) < partitions_.size();
      if (!known && deadline.passed()) return client_.gave_up("the broker stopped answering", last_error);
      if (!known) continue;
      Partition& partition = partitions_[static_cast<size_t>(message_->partition)];
      if (partition.finished) continue;
      if (message_->err == RD_KAFKA_RESP_ERR__PARTITION_EOF) {
        // A new leader may report an earlier end until its followers have caught up.
        if (message_->offset >= partition.end) finish(partition);
      } else if (message_->err != RD_KAFKA_RESP_ERR_NO_ERROR) {
        last_error = message_->err;
        if (!is_retriable(last_error) || !deadline.wait_for_retry(control_))
          return client_.gave_up(fmt::format("cannot read partition {}", message_->partition), last_error);
        rd_kafka_consume_stop(topic_.get(), message_->partition);
        rd_kafka_consume_start_queue(topic_.get(), message_->partition, partition.next, queue_.get());
      } else if (message_->offset >= partition.next) {
        partition.next = message_->offset + 1;
        if (partition.next >= partition.end) finish(partition);
        if (message_->offset < partition.end) return fill(record), true;
      }
    }
    return false;
  }

  const rd_kafka_message_t* message() const { return message_.get(); }
  bool keeps_bytes() const override { return true; }

  /// The marker of a transaction takes an offset, either before the last stable one or behind an open transaction.
  MessageOrigin origin() const override {
    return {.format = "Kafka topic",
            .live = true,
            .held_back = held_back_,
            .may_have_transactions = records_ < offsets_ || !known_stable_};
  }

 private:
  struct Partition {
    int64_t begin = 0;
    int64_t end = 0;
    int64_t next = RD_KAFKA_OFFSET_BEGINNING;
    bool finished = false;
  };

  Result<void> find_partitions(KafkaProperties properties) {
    if (Result<void> connected = client_.connect(address_, std::move(properties)); !connected) return connected;
    topic_.reset(rd_kafka_topic_new(client_.get(), address_.topic.c_str(), nullptr));
    if (!topic_) return invalid("the topic's name is not valid");
    Deadline deadline(options_.timeout);
    const Result<int> count = count_partitions(client_, topic_, deadline, control_);
    if (!count) return std::unexpected(count.error());
    partitions_.resize(unfinished_ = static_cast<size_t>(*count));
    if (Result<void> found = find_offsets(RD_KAFKA_OFFSET_BEGINNING, &Partition::begin); !found) return found;
    // With read_committed, the end is the last stable offset.
    return find_offsets(RD_KAFKA_OFFSET_END, &Partition::end);
  }

  /// rd_kafka_query_watermark_offsets asks for both ends at once, and can report success when only one has come.
  Result<void> find_offsets(int64_t logical, int64_t Partition::*member) {
    for (Deadline deadline(options_.timeout);;) {
      const PartitionList list = all_partitions(address_.topic, static_cast<int>(partitions_.size()));
      for (rd_kafka_topic_partition_t& entry : entries_of(*list)) entry.offset = logical;
      rd_kafka_resp_err_t error = rd_kafka_offsets_for_times(client_.get(), list.get(), deadline.milliseconds());
      for (const rd_kafka_topic_partition_t& entry : entries_of(*list)) {
        if (error == RD_KAFKA_RESP_ERR_NO_ERROR) error = entry.err;
        if (error == RD_KAFKA_RESP_ERR_NO_ERROR && entry.offset < 0) error = RD_KAFKA_RESP_ERR_OFFSET_NOT_AVAILABLE;
        partitions_[static_cast<size_t>(entry.partition)].*member = entry.offset;
      }
      if (error == RD_KAFKA_RESP_ERR_NO_ERROR) return {};
      if (!is_retriable(error) || !deadline.wait_for_retry(control_))
        return client_.gave_up("cannot get the offsets from the leaders of the partitions", error);
      // The leader may have changed.
      if (const Result<int> count = count_partitions(client_, topic_, deadline, control_); !count)
        return std::unexpected(count.error());
    }
  }

  void start() {
    queue_.reset(rd_kafka_queue_new(client_.get()));
    for (size_t i = 0; i < partitions_.size(); ++i)
      rd_kafka_consume_start_queue(topic_.get(), static_cast<int32_t>(i), RD_KAFKA_OFFSET_BEGINNING, queue_.get());
  }

  void finish(Partition& partition) {
    partition.finished = true;
    --unfinished_;
    int64_t low = 0;
    int64_t high = 0;
    if (rd_kafka_get_watermark_offsets(client_.get(), address_.topic.c_str(), message_->partition, &low, &high) ==
        RD_KAFKA_RESP_ERR_NO_ERROR)
      held_back_ += std::max<int64_t>(0, high - partition.end);
  }

  void fill(KafkaRecord& record) {
    rd_kafka_timestamp_type_t type{};
    record = {address_.topic, message_->partition, message_->offset, rd_kafka_message_timestamp(message_.get(), &type)};
    record.log_append_time = type == RD_KAFKA_TIMESTAMP_LOG_APPEND_TIME;
    if (message_->key != nullptr) record.key.emplace(static_cast<const char*>(message_->key), message_->key_len);
    if (message_->payload != nullptr) record.value.emplace(static_cast<const char*>(message_->payload), message_->len);
    ++records_;
    control_.done += kAssumedRecordBytes;
  }

  KafkaAddress address_;
  KafkaOptions options_;
  Control& control_;
  Client client_;
  Topic topic_;
  Queue queue_;
  Handle<rd_kafka_message_t, rd_kafka_message_destroy> message_;
  std::vector<Partition> partitions_;
  size_t unfinished_ = 0;
  int64_t offsets_ = 0;  // between the begin and the end of all partitions
  int64_t records_ = 0;
  int64_t held_back_ = 0;
  bool known_stable_ = false;  // no transaction was open
};

rd_kafka_resp_err_t read_offsets(rd_kafka_event_t* event, GroupOffsets& offsets) {
  if (rd_kafka_event_error(event) != RD_KAFKA_RESP_ERR_NO_ERROR) return rd_kafka_event_error(event);
  size_t count = 0;
  const rd_kafka_group_result_t** groups =
      rd_kafka_ListConsumerGroupOffsets_result_groups(rd_kafka_event_ListConsumerGroupOffsets_result(event), &count);
  for (const rd_kafka_group_result_t* group : std::span(groups, count)) {
    if (const rd_kafka_error_t* error = rd_kafka_group_result_error(group)) return rd_kafka_error_code(error);
    const rd_kafka_topic_partition_list_t* list = rd_kafka_group_result_partitions(group);
    if (list == nullptr) continue;
    for (const rd_kafka_topic_partition_t& entry : entries_of(*list)) {
      if (entry.err != RD_KAFKA_RESP_ERR_NO_ERROR) return entry.err;
      offsets[{entry.topic, entry.partition}] = entry.offset < 0 ? kNotCommitted : entry.offset;
    }
  }
  return RD_KAFKA_RESP_ERR_NO_ERROR;
}

rd_kafka_resp_err_t ask_coordinator(const Client& client, rd_kafka_ListConsumerGroupOffsets_t* request,
                                    const Deadline& deadline, GroupOffsets& offsets) {
  constexpr int kLongestAttemptMilliseconds = 5000;
  const Handle<rd_kafka_AdminOptions_t, rd_kafka_AdminOptions_destroy> options(
      rd_kafka_AdminOptions_new(client.get(), RD_KAFKA_ADMIN_OP_LISTCONSUMERGROUPOFFSETS));
  rd_kafka_AdminOptions_set_request_timeout(options.get(),
                                            std::min(deadline.milliseconds(), kLongestAttemptMilliseconds), nullptr, 0);
  const Queue queue(rd_kafka_queue_new(client.get()));
  rd_kafka_ListConsumerGroupOffsets(client.get(), &request, 1, options.get(), queue.get());
  const Handle<rd_kafka_event_t, rd_kafka_event_destroy> event(
      rd_kafka_queue_poll(queue.get(), 2 * kLongestAttemptMilliseconds));
  return event ? read_offsets(event.get(), offsets) : RD_KAFKA_RESP_ERR__TIMED_OUT;
}

}  // namespace

Result<KafkaAddress> parse_kafka_address(std::string_view location) {
  location.remove_prefix(std::string_view("kafka://").size());
  if (location.find_first_of("@?") != std::string_view::npos)
    return invalid("a kafka:// address must not contain credentials or parameters",
                   "put them into a properties file and pass it as --kafka-config");
  const size_t slash = location.find('/');
  if (slash == 0 || slash == std::string_view::npos || slash + 1 == location.size())
    return invalid("a kafka:// address needs a broker and a topic", "write kafka://HOST:9092/TOPIC");
  return KafkaAddress{std::string(location.substr(0, slash)), std::string(location.substr(slash + 1))};
}

Result<std::unique_ptr<Messages>> open_topic(const KafkaAddress& address, const KafkaOptions& options, Control& control,
                                             bool detect_transactions) {
  auto reader = std::make_unique<TopicReader>(address, options, control);
  if (const Result<void> opened = reader->open(detect_transactions); !opened) return std::unexpected(opened.error());
  return reader;
}

const rd_kafka_message_s* latest_message(const Messages& topic) {
  return dynamic_cast<const TopicReader&>(topic).message();
}

Result<GroupOffsets> fetch_group_offsets(const KafkaAddress& address, const KafkaOptions& options, Control& control) {
  Result<KafkaProperties> properties = read_properties(options.properties_file);
  if (!properties) return std::unexpected(properties.error());
  // A client that asks for a group's offsets must have a group itself, or librdkafka crashes on NOT_COORDINATOR. It
  // never subscribes, so it does not join.
  properties->settings.insert({{"group.id", options.group}, {"enable.auto.commit", "false"}});
  // A client remembers the coordinator even after NOT_COORDINATOR, so each attempt has a new one.
  for (Deadline deadline(options.timeout);;) {
    Client client;
    if (const Result<void> connected = client.connect(address, *properties); !connected)
      return std::unexpected(connected.error());
    const Topic topic(rd_kafka_topic_new(client.get(), address.topic.c_str(), nullptr));
    if (!topic) return invalid("the topic's name is not valid");
    const Result<int> count = count_partitions(client, topic, deadline, control);
    if (!count) return std::unexpected(count.error());
    const Handle<rd_kafka_ListConsumerGroupOffsets_t, rd_kafka_ListConsumerGroupOffsets_destroy> request(
        rd_kafka_ListConsumerGroupOffsets_new(options.group.c_str(), all_partitions(address.topic, *count).get()));
    GroupOffsets offsets;
    const rd_kafka_resp_err_t error = ask_coordinator(client, request.get(), deadline, offsets);
    if (error == RD_KAFKA_RESP_ERR_NO_ERROR && has_commit(offsets)) return offsets;
    if (error == RD_KAFKA_RESP_ERR_NO_ERROR)
      return invalid("it has committed no offsets for this topic", "check the group's name");
    if (!is_retriable(error) || !deadline.wait_for_retry(control))
      return client.gave_up("cannot get the offsets from the group's coordinator", error);
  }
}

}  // namespace wavetank::records

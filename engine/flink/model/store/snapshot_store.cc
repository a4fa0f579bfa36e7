// The store's requests: which are let in, and what is read, listed and deleted; what comes in is IncomingObjects' work.
#include "engine/flink/model/store/snapshot_store.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <utility>

#include "base/ranges.h"
#include "engine/common/model/events/events.h"
#include "engine/common/model/log/queue_gauge.h"
#include "engine/common/model/retry/retry_budget.h"
#include "engine/flink/model/store/disk_continuations.h"
#include "engine/flink/model/store/incoming_objects.h"
#include "engine/flink/model/store/refill.h"
#include "engine/flink/model/store/remembered.h"
#include "engine/flink/model/store/stored_objects.h"
#include "engine/flink/model/store/transfer.h"

namespace wavetank::engine::flink {
namespace {

enum Timer : TimerId { kRecover, kCleanUp, kRefill };

/// Of a chunk that does not match its checksum, before it is answered as it is.
constexpr uint32_t kReadings = 4;

class SnapshotStore final : public Actor {
 public:
  SnapshotStore(EngineConfig config, std::vector<NodeId> stores)
      : config_(std::move(config)),
        stores_(std::move(stores)),
        backoff_(backoff_of(config_.request)),
        incoming_(objects_, disk_, config_.request.delivery_timeout, kCleanUp, config_.request.multipart),
        operations_(Queue::kStoreOperations, config_.queues.store_operations) {
    if (const StoreConfig& store = config_.store; store.requests_per_second > 0)
      rate_.emplace(store.requests_per_second, store.burst);
  }

  void start(Env& env) override {
    env_ = &env;
    incoming_.start(env);
    recover();
  }

  void receive(Address from, Message message) override {
    env_->spend(config_.costs.per_message +
                config_.costs.per_byte_serialised * static_cast<int64_t>(message.body.weighted_size()));
    if (message.type == type_of<PutRequest>)
      route<PutRequest, PutReply>(from, message,
                                  [&](const PutRequest& put) { incoming_.put(from, put, message.body); });
    else if (message.type == type_of<GetRequest>)
      route<GetRequest, GetReply>(from, message, [&](const GetRequest& get) { this->get(from, get); });
    else if (message.type == type_of<DeleteRequest>)
      route<DeleteRequest, DeleteReply>(from, message, [&](const DeleteRequest& each) { remove(from, each); });
    else if (message.type == type_of<ListRequest>)
      route<ListRequest, ListReply>(from, message, [&](const ListRequest& each) { list(from, each); });
    else if (ranges::any_of(sources_, [&](Source& source) { return source.refill.receive(message); }))
      refill();
  }

  void completed(DiskOperation operation, Result<Bytes> outcome) override { disk_.completed(operation, outcome); }

  void wake(TimerId timer) override {
    if (timer == kRecover) recover();
    if (timer == kCleanUp) incoming_.clean_up();
    if (timer == kRefill) refill();
  }

  std::string inspect() const override {
    return fmt::format("{} objects, {} arriving\n", objects_.size(), incoming_.size());
  }

 private:
  /// A chunk that the disk is asked for.
  struct Reading {
    Address from;
    std::string name;
    uint64_t offset;
    friend bool operator==(const Reading&, const Reading&) = default;
  };
  /// Another store, from which this one is refilled.
  struct Source {
    NodeId store;
    Refill refill;
    bool told = false;  ///< that it is done
  };
  struct Removal {
    Address from;
    uint64_t request;
    size_t open = 0;
    bool failed = false;
  };

  template <class Request, class Reply, class Handler>
  void route(Address from, const Message& message, Handler handler) {
    const auto request = decode<Request>(message.head);
    if (!request) return;
    const StoreStatus status = admit(from);
    if (status == StoreStatus::kOk) return handler(*request);
    Reply reply;
    reply.request = request->request;
    reply.status = status;
    env_->send(from, make_message(reply));
  }

  void list(Address from, const ListRequest& request) {
    ListReply reply = objects_.list(request);
    if (std::vector<std::string> names = incoming_.names(request.prefix); request.after.empty() && !names.empty())
      reply.unfinished.value = std::move(names);
    env_->send(from, make_message(reply));
  }

  /// May one more request be begun?
  StoreStatus admit(Address from) {
    if (!serving_) return StoreStatus::kDiskTrouble;
    if (operations_.full(disk_.open()) || (rate_ && !rate_->take(env_->now()))) {
      env_->report(make_event(events::StoreThrottled{from.node}));
      return StoreStatus::kSlowDown;
    }
    operations_.holds(disk_.open(), *env_);
    return StoreStatus::kOk;
  }

  // Recovery: what was arriving is dropped, what is whole is listed.

  void recover() {
    objects_.clear();
    incoming_.clean_up_after_predecessor();
    disk_.then(env_->disk().list(kObjectFiles), [this](const Result<Bytes>& outcome) {
      if (missing(outcome)) return serve();
      const auto files = outcome ? decode<FileList>(*outcome) : make_error(ErrorCode::kInputOutput, "not listed");
      if (!files) return recover_later();
      unread_ = files->files.size();
      if (unread_ == 0) return serve();
      for (const FileEntry& file : files->files)
        disk_.then(env_->disk().read(file.name, 0, kObjectHeaderBytes),
                   [this, file](const Result<Bytes>& header) { recovered(file, header); });
    });
  }

  void recovered(const FileEntry& file, const Result<Bytes>& outcome) {
    outcome ? objects_.found(file, *outcome) : objects_.found_unreadable(file);
    if (--unread_ == 0) serve();
  }

  void recover_later() { env_->arm(kRecover, env_->now() + backoff_.delay(refusals_++, env_->random())); }

  void serve() {
    serving_ = true;
    env_->report(make_event(events::StoreRecovered{static_cast<int64_t>(objects_.size())}));
    if (env_->replacement()) begin_refill();
  }

  // Refill: with each start, for nothing says how far an earlier process has come.

  void begin_refill() {
    const auto has = [this](const std::string& name) {
      const StoredObject* const object = objects_.find(name);
      return object != nullptr && object->sound && object->durable;
    };
    for (const NodeId store : stores_)
      if (store != env_->self().node) sources_.push_back({store, Refill(config_, has, env_->now())});
    refill();
  }

  void refill() {
    Time next = Time::never();
    for (auto& [store, refill, told] : sources_) {
      if (auto request = refill.poll(env_->now(), env_->random()))
        env_->send(request->to_own ? env_->self() : Address{store, kRoleActor}, std::move(request->message));
      if (refill.done() && !std::exchange(told, true))
        env_->report(make_event(events::StoreRefilled{store, static_cast<int64_t>(refill.copied())}));
      next = std::min(next, refill.next_wake());
    }
    if (next != Time::never()) env_->arm(kRefill, std::max(next, env_->now()));
  }

  // Get.

  void get(Address from, const GetRequest& request) {
    GetReply reply{.request = request.request, .offset = request.offset};
    const StoredObject* object = objects_.find(request.name);
    if (object == nullptr && !ranges::all_of(sources_, &Source::told))
      reply.status = StoreStatus::kDiskTrouble;  // the old machine may have had it: three "not found" drop a checkpoint
    else if (object == nullptr || object->deleting)
      reply.status = StoreStatus::kNotFound;
    else if (!object->read)
      reply.status = read_again(request.name);
    else if (!object->sound)
      read_again(request.name), reply.status = StoreStatus::kCorrupt;
    else if (request.offset > object->size)
      reply.status = StoreStatus::kCorrupt;
    if (reply.status != StoreStatus::kOk) return env_->send(from, make_message(reply));
    reply.size = object->size;
    reply.digest = object->digest;
    // Whoever repeats its question is answered once: a slow disk would otherwise read for ever what nobody waits for.
    const Reading reading{from, request.name, request.offset};
    if (ranges::find(readings_, reading) != readings_.end()) return;
    readings_.push_back(reading);
    if (!object->checksums.known()) read_checksums(request.name, *object);
    read_chunk(reading, reply, std::min({request.limit, kChunkBytes, reply.size - request.offset}), 1);
  }

  /// Those of an object that an earlier process has stored. The disk gives them before the chunk that is asked for
  /// next.
  void read_checksums(const std::string& name, const StoredObject& object) {
    const uint64_t bytes = ChunkChecksums::encoded_bytes(object.size, object.chunk_bytes);
    disk_.then(env_->disk().read(file_of_object(name), kObjectHeaderBytes + object.size, bytes),
               [this, name, digest = object.digest](const Result<Bytes>& outcome) {
                 StoredObject* const same = objects_.find(name, digest);
                 if (outcome && same != nullptr) same->checksums = ChunkChecksums::decoded(*outcome);
               });
  }

  void read_chunk(const Reading& reading, GetReply reply, uint64_t due, uint32_t count) {
    disk_.then(env_->disk().read(file_of_object(reading.name), kObjectHeaderBytes + reading.offset, due),
               [this, reading, reply, due, count](const Result<Bytes>& outcome) mutable {
                 if (outcome && outcome->size() == due && misread(reading, reply, *outcome) && count < kReadings)
                   return read_chunk(reading, reply, due, count + 1);
                 std::erase(readings_, reading);
                 if (!outcome)
                   reply.status = missing(outcome) ? StoreStatus::kNotFound : StoreStatus::kDiskTrouble;
                 else if (outcome->size() != due)
                   reply.status = StoreStatus::kCorrupt;
                 answer_get(reading.from, reply, reply.status == StoreStatus::kOk ? *outcome : Bytes());
               });
  }

  bool misread(const Reading& reading, const GetReply& reply, const Bytes& bytes) {
    const StoredObject* const object = objects_.find(reading.name, reply.digest);
    if (object == nullptr || reading.offset % object->chunk_bytes != 0) return false;
    const uint64_t whole = std::min(object->chunk_bytes, object->size - reading.offset);
    return bytes.size() == whole && !object->checksums.match(reading.offset / object->chunk_bytes, bytes.span());
  }

  /// One file that the disk will not read must not keep the store from serving all others.
  StoreStatus read_again(const std::string& name) {
    const FileEntry file{file_of_object(name), objects_.find(name)->size};
    disk_.then(env_->disk().read(file.name, 0, kObjectHeaderBytes), [this, name, file](const Result<Bytes>& header) {
      const StoredObject* same = objects_.find(name);
      if (same == nullptr || (same->read && same->sound)) return;
      // What was misread once says nothing of a file that the disk refuses now.
      header ? objects_.found(file, *header) : objects_.found_unreadable(file);
    });
    return StoreStatus::kDiskTrouble;
  }

  void answer_get(Address from, const GetReply& reply, const Bytes& bytes) {
    if (reply.status == StoreStatus::kOk)
      env_->spend(config_.costs.per_byte_serialised * static_cast<int64_t>(bytes.weighted_size()));
    env_->send(from, make_message(reply, bytes));
  }

  // Delete.

  void remove(Address from, const DeleteRequest& request) {
    if (request.names.empty() || finished_removals_.contains(request.request))
      return answer_removal({from, request.request});
    auto removal = std::make_shared<Removal>(Removal{from, request.request, request.names.size(), false});
    for (const std::string& name : request.names) {
      incoming_.abandon(name);
      if (StoredObject* object = objects_.find(name)) object->deleting = true;
      disk_.then(env_->disk().remove(file_of_object(name)), [this, name, removal](const Result<Bytes>& outcome) {
        removed(name, outcome || missing(outcome), removal);
      });
    }
  }

  // Also what is not there is synced: an earlier try may have removed it without making that durable.
  void removed(const std::string& name, bool gone, const std::shared_ptr<Removal>& removal) {
    StoredObject* object = objects_.find(name);
    if (object != nullptr && object->deleting) {
      object->deleting = false;
      if (gone) objects_.erase(name);
    }
    if (!gone) return part_of_removal_done(removal, false);
    disk_.then(env_->disk().sync(file_of_object(name)), [this, removal](const Result<Bytes>& outcome) {
      part_of_removal_done(removal, outcome || missing(outcome));
    });
  }

  void part_of_removal_done(const std::shared_ptr<Removal>& removal, bool good) {
    removal->failed = removal->failed || !good;
    if (--removal->open > 0) return;
    if (!removal->failed) finished_removals_.add(removal->request);
    env_->report(make_event(events::StoreHolds{static_cast<int64_t>(objects_.size())}));
    answer_removal(*removal);
  }

  void answer_removal(const Removal& removal) {
    const StoreStatus status = removal.failed ? StoreStatus::kDiskTrouble : StoreStatus::kOk;
    env_->send(removal.from, make_message(DeleteReply{removal.request, status}));
  }

  EngineConfig config_;
  std::vector<NodeId> stores_;
  std::vector<Source> sources_;
  Backoff backoff_;
  Env* env_ = nullptr;
  StoredObjects objects_;
  DiskContinuations disk_;
  IncomingObjects incoming_;
  QueueGauge operations_;
  std::optional<TokenBucket> rate_;  ///< of requests; none: no bound
  Remembered finished_removals_;
  std::vector<Reading> readings_;
  size_t unread_ = 0;
  bool serving_ = false;
  uint32_t refusals_ = 0;
};

}  // namespace

std::unique_ptr<Actor> make_snapshot_store(EngineConfig config, std::vector<NodeId> stores) {
  // An object store has as many servers as its clients need.
  if (config.request.multipart.part_bytes != 0) {
    config.costs.per_message = config.costs.per_byte_serialised = {};
    config.queues.store_operations = UINT32_MAX;
  }
  return std::make_unique<SnapshotStore>(std::move(config), std::move(stores));
}

}  // namespace wavetank::engine::flink

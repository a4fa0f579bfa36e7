// IncomingObjects: objects on their way into a snapshot store: chunk by chunk into a file beside the others, which
// takes the object's name when it is whole.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/flink/model/store/disk_continuations.h"
#include "engine/flink/model/store/remembered.h"
#include "engine/flink/model/store/stored_objects.h"
#include "engine/flink/model/store/transfer.h"
#include "wavetank/env.h"

namespace wavetank::engine::flink {

/// Where the files of objects that are not whole yet are.
constexpr std::string_view kIncomingFiles = "incoming/";

class IncomingObjects {
 public:
  /// Uploads that nothing was heard of for `idle` are dropped by clean_up(), which is due when `timer` is.
  IncomingObjects(StoredObjects& stored, DiskContinuations& disk, Duration idle, TimerId timer,
                  MultipartConfig multipart = {})
      : stored_(stored), disk_(disk), idle_(idle + multipart.part_time), timer_(timer), multipart_(multipart) {}
  void start(Env& env) { env_ = &env; }

  /// Takes the chunk in, and answers when it is on disk, or refuses it.
  void put(Address from, const PutRequest& request, const Bytes& chunk);
  void clean_up();
  /// The objects with this prefix whose last chunk has not arrived.
  std::vector<std::string> names(std::string_view prefix) const;
  /// Deletes the partial file of this object, if there is one.
  void abandon(const std::string& name);
  /// Removes what was arriving when an earlier process died.
  void clean_up_after_predecessor();
  size_t size() const { return uploads_.size(); }

 private:
  using Key = std::pair<std::string, Digest>;
  struct Asker {
    Address from;
    uint64_t request;
  };
  struct Incoming {
    Key key;
    std::string file;
    uint64_t size = 0;
    uint64_t wanted = 0;
    uint64_t kept = 0;  ///< of these, on the disk
    uint64_t chunk_bytes = 0;
    ObjectDigest digest;
    ObjectDigest digest_kept;  ///< of what is on the disk
    ChunkChecksums checksums;
    Time touched;
    bool finishing = false;
    bool dropped = false;
    std::vector<Asker> askers;   ///< waiting for the whole to be durable
    std::set<uint64_t> uploads;  ///< of the clients that sent parts of it
  };
  using Upload = std::shared_ptr<Incoming>;

  static void await(const Upload& upload, const Asker& asker);
  void acknowledge_existing(const Asker& asker, const PutRequest& request);
  Upload begin(const Key& key, uint64_t size, uint64_t chunk_bytes);
  void take_chunk(const Upload& upload, const Asker& asker, const PutRequest& request, const Bytes& chunk);
  void keep_chunk(const Upload& upload, const Asker& asker, uint64_t size, DiskOperation append);
  void finish(const Upload& upload);
  /// The disk has refused the last chunk: it may come once more, and the others need not.
  void take_back(const Upload& upload, uint64_t chunk, const Result<Bytes>& outcome);
  void sync_incoming(const Upload& upload);
  void rename(const Upload& upload);
  void sync_object(const Upload& upload);
  void report_stored(const std::string& name);
  void fail(const Upload& upload, StoreStatus status);
  void drop(const Upload& upload);
  /// Drops uploads of which nothing was heard for so long.
  void drop_untouched(Duration longest);
  void discard(const std::string& file);
  bool arriving(const std::string& file) const;
  void clean_up_later();
  void answer(const Asker& asker, StoreStatus status, uint64_t wanted, bool stored);

  StoredObjects& stored_;
  DiskContinuations& disk_;
  Duration idle_;
  TimerId timer_;
  MultipartConfig multipart_;
  Env* env_ = nullptr;
  std::map<Key, Upload> uploads_;
  std::set<std::string> undeleted_;  ///< files that the disk has refused to remove
  bool cleaning_ = false;            ///< the timer is armed
  bool unlisted_ = false;            ///< it has refused to say what an earlier process left
  Remembered finished_;
};

}  // namespace wavetank::engine::flink

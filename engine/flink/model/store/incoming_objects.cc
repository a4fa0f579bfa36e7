// Uploads, from the first chunk to the name that is durable.
#include "engine/flink/model/store/incoming_objects.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <utility>

#include "base/ranges.h"
#include "engine/common/model/events/events.h"
#include "wavetank/hash.h"

namespace wavetank::engine::flink {

void IncomingObjects::put(Address from, const PutRequest& request, const Bytes& chunk) {
  const Asker asker{from, request.request};
  const StoredObject* object = stored_.find(request.name, request.digest);
  const bool exists = object != nullptr && !object->deleting && object->sound;
  const Key key{request.name, request.digest};
  const auto arriving = uploads_.find(key);
  if (arriving != uploads_.end() && arriving->second->finishing) {
    await(arriving->second, asker);
  } else if (exists) {
    acknowledge_existing(asker, request);
  } else if (finished_.contains(request.upload)) {
    answer(asker, StoreStatus::kOk, request.size, true);
  } else {
    const uint32_t weight = std::max(request.shared_weight.value.value_or(chunk.weight()), 1U);
    take_chunk(
        arriving != uploads_.end() ? arriving->second : begin(key, request.size, chunk_bytes(weight, multipart_)),
        asker, request, chunk);
  }
}

/// A client that asks again does not wait for the answer to what it asked before.
void IncomingObjects::await(const Upload& upload, const Asker& asker) {
  std::erase_if(upload->askers, [&](const Asker& other) { return other.from == asker.from; });
  upload->askers.push_back(asker);
}

/// What a process left behind when it died may be in the page cache only.
void IncomingObjects::acknowledge_existing(const Asker& asker, const PutRequest& request) {
  if (stored_.find(request.name)->durable) return answer(asker, StoreStatus::kOk, request.size, true);
  disk_.then(env_->disk().sync(file_of_object(request.name)), [this, asker, request](const Result<Bytes>& outcome) {
    StoredObject* same = stored_.find(request.name, request.digest);
    const bool good = outcome && same != nullptr;
    if (good) {
      same->durable = true;
      report_stored(request.name);
      finished_.add(request.upload);
    }
    answer(asker, good ? StoreStatus::kOk : StoreStatus::kDiskTrouble, 0, good);
  });
}

IncomingObjects::Upload IncomingObjects::begin(const Key& key, uint64_t size, uint64_t chunk_bytes) {
  auto upload = std::make_shared<Incoming>();
  upload->key = key;
  upload->file = fmt::format("{}{}/{}", kIncomingFiles, to_string(key.second), key.first);
  upload->size = size;
  upload->chunk_bytes = chunk_bytes;
  undeleted_.erase(upload->file);
  // An earlier try may have left its bytes there: nothing may be added to them.
  disk_.then(env_->disk().remove(upload->file), [this, upload](const Result<Bytes>& outcome) {
    if (!outcome && !missing(outcome)) fail(upload, StoreStatus::kDiskTrouble);
  });
  disk_.then(env_->disk().append(upload->file, encode(ObjectHeader{key.first, key.second, size, chunk_bytes})),
             [this, upload](const Result<Bytes>& outcome) {
               if (!outcome) fail(upload, StoreStatus::kDiskTrouble);
             });
  clean_up_later();
  return uploads_[key] = upload;
}

void IncomingObjects::take_chunk(const Upload& upload, const Asker& asker, const PutRequest& request,
                                 const Bytes& chunk) {
  upload->touched = env_->now();
  upload->uploads.insert(request.upload);
  const std::optional<uint32_t> shared_weight = request.shared_weight.value;
  const uint64_t chunks = shared_weight ? (chunk.size() + upload->chunk_bytes - 1) / upload->chunk_bytes : 1;
  const uint64_t due = std::min(chunks * upload->chunk_bytes, upload->size - upload->wanted);
  // Its first copy is answered when it is on the disk. To ask for more before would only fill the disk's queue.
  // Nor may another follow it: should the disk refuse the first, the second would lie in its place.
  if (upload->kept < upload->wanted) return;
  if (request.offset != upload->wanted || request.size != upload->size || chunk.size() != due)
    return answer(asker, StoreStatus::kOk, upload->wanted, false);
  upload->digest.add(chunk.span());
  for (uint64_t from = 0; from < chunk.size(); from += upload->chunk_bytes)
    upload->checksums.add(chunk.span().subspan(from, std::min<uint64_t>(upload->chunk_bytes, chunk.size() - from)));
  const auto append = [&] {
    return shared_weight
               ? env_->disk().append_shared(upload->file, reweighed(chunk, *shared_weight), chunk.weighted_size())
               : env_->disk().append(upload->file, chunk);
  };
  upload->wanted += chunk.size();
  if (upload->wanted < upload->size) return keep_chunk(upload, asker, chunk.size(), append());
  await(upload, asker);
  if (upload->digest.value() != upload->key.second) return fail(upload, StoreStatus::kCorrupt);
  upload->finishing = true;
  if (chunk.empty()) return finish(upload);
  disk_.then(append(), [this, upload, size = chunk.size()](const Result<Bytes>& outcome) {
    outcome ? finish(upload) : take_back(upload, size, outcome);
  });
}

void IncomingObjects::finish(const Upload& upload) {
  if (upload->dropped) return;
  disk_.then(env_->disk().append(upload->file, upload->checksums.encoded()),
             [this, upload](const Result<Bytes>& outcome) {
               outcome ? sync_incoming(upload) : fail(upload, StoreStatus::kDiskTrouble);
             });
}

void IncomingObjects::keep_chunk(const Upload& upload, const Asker& asker, uint64_t size, DiskOperation append) {
  disk_.then(append, [this, upload, asker, size](const Result<Bytes>& outcome) {
    if (!outcome) {
      await(upload, asker);
      return take_back(upload, size, outcome);
    }
    upload->kept += size;
    upload->digest_kept = upload->digest;
    answer(asker, StoreStatus::kOk, upload->wanted, false);
  });
}

void IncomingObjects::take_back(const Upload& upload, uint64_t chunk, const Result<Bytes>& outcome) {
  const auto refuse = [this, upload] {
    for (const Asker& asker : std::exchange(upload->askers, {}))
      answer(asker, StoreStatus::kDiskTrouble, upload->wanted, false);
  };
  if (upload->dropped) return refuse();
  // Uploads that wait for each other's room would wait for ever.
  if (outcome.error().code == ErrorCode::kFull) return fail(upload, StoreStatus::kDiskTrouble);
  disk_.then(env_->disk().truncate(upload->file, kObjectHeaderBytes + upload->kept),
             [this, upload, chunk, refuse](const Result<Bytes>& cut) {
               if (upload->dropped) return refuse();
               if (!cut) return fail(upload, StoreStatus::kDiskTrouble);
               upload->wanted -= chunk;
               upload->digest = upload->digest_kept;
               upload->checksums.keep_first(upload->wanted / upload->chunk_bytes);
               upload->finishing = false;
               refuse();
             });
}

void IncomingObjects::sync_incoming(const Upload& upload) {
  if (upload->dropped) return;
  disk_.then(env_->disk().sync(upload->file), [this, upload](const Result<Bytes>& outcome) {
    outcome ? rename(upload) : fail(upload, StoreStatus::kDiskTrouble);
  });
}

/// The disk works in the order it was asked, so from here on the name means the new object to all that follows.
void IncomingObjects::rename(const Upload& upload) {
  if (upload->dropped) return;
  const auto& [name, digest] = upload->key;
  const StoredObject* previous = stored_.find(name);
  const std::optional<StoredObject> replaced = previous == nullptr ? std::nullopt : std::optional(*previous);
  stored_.set(
      name,
      {.digest = digest, .size = upload->size, .chunk_bytes = upload->chunk_bytes, .checksums = upload->checksums});
  disk_.then(env_->disk().rename(upload->file, file_of_object(name)),
             [this, upload, replaced](const Result<Bytes>& outcome) {
               if (outcome) return sync_object(upload);
               stored_.erase(upload->key.first);
               if (replaced && !replaced->deleting) stored_.set(upload->key.first, *replaced);
               fail(upload, StoreStatus::kDiskTrouble);
             });
}

void IncomingObjects::sync_object(const Upload& upload) {
  disk_.then(env_->disk().sync(file_of_object(upload->key.first)), [this, upload](const Result<Bytes>& outcome) {
    // Not found: it was there, and was deleted since.
    if (!outcome && !missing(outcome)) return fail(upload, StoreStatus::kDiskTrouble);
    if (StoredObject* object = stored_.find(upload->key.first, upload->key.second)) object->durable = true;
    report_stored(upload->key.first);
    for (uint64_t number : upload->uploads) finished_.add(number);
    uploads_.erase(upload->key);
    for (const Asker& asker : upload->askers) answer(asker, StoreStatus::kOk, upload->size, true);
  });
}

void IncomingObjects::report_stored(const std::string& name) {
  env_->report(
      make_event(events::StoreHolds{static_cast<int64_t>(stored_.size()), static_cast<int64_t>(hash_name(name))}));
}

void IncomingObjects::fail(const Upload& upload, StoreStatus status) {
  if (upload->dropped) return;
  drop(upload);
  // The disk may be full of what dead clients have left.
  if (status == StoreStatus::kDiskTrouble) drop_untouched(idle_ / 8);
  for (const Asker& asker : upload->askers) answer(asker, status, 0, false);
}

void IncomingObjects::drop(const Upload& upload) {
  upload->dropped = true;
  upload->wanted = 0;
  uploads_.erase(upload->key);
  discard(upload->file);
}

void IncomingObjects::clean_up_after_predecessor() {
  disk_.then(env_->disk().list(kIncomingFiles), [this](const Result<Bytes>& outcome) {
    const auto files = outcome ? decode<FileList>(*outcome) : Result<FileList>();
    if (!outcome && !missing(outcome)) {
      unlisted_ = true;
      return clean_up_later();
    }
    if (!files) return;
    for (const FileEntry& file : files->files)
      if (!arriving(file.name)) discard(file.name);
  });
}

/// Until it is gone.
void IncomingObjects::discard(const std::string& file) {
  disk_.then(env_->disk().remove(file), [this, file](const Result<Bytes>& outcome) {
    // The same object may be arriving again: then the file is that one's.
    if (outcome || missing(outcome) || arriving(file)) return;
    undeleted_.insert(file);
    clean_up_later();
  });
}

bool IncomingObjects::arriving(const std::string& file) const {
  return ranges::any_of(uploads_, [&](const auto& each) { return each.second->file == file; });
}

void IncomingObjects::clean_up_later() {
  if (!std::exchange(cleaning_, true)) env_->arm(timer_, env_->now() + idle_);
}

void IncomingObjects::clean_up() {
  cleaning_ = false;
  if (std::exchange(unlisted_, false)) clean_up_after_predecessor();
  for (const std::string& file : std::exchange(undeleted_, {})) discard(file);
  drop_untouched(idle_);
  if (!uploads_.empty()) clean_up_later();
}

void IncomingObjects::drop_untouched(Duration longest) {
  const Time now = env_->now();
  std::vector<Upload> idle;
  for (const auto& [key, upload] : uploads_)
    if (!upload->finishing && now - upload->touched >= longest) idle.push_back(upload);
  for (const Upload& upload : idle) drop(upload);
}

std::vector<std::string> IncomingObjects::names(std::string_view prefix) const {
  std::vector<std::string> names;
  for (const auto& [key, upload] : uploads_)
    if (!upload->finishing && key.first.starts_with(prefix)) names.push_back(key.first);
  return names;
}

void IncomingObjects::abandon(const std::string& name) {
  std::vector<Upload> abandoned;
  for (const auto& [key, upload] : uploads_)
    if (!upload->finishing && key.first == name) abandoned.push_back(upload);
  for (const Upload& upload : abandoned) drop(upload);
}

void IncomingObjects::answer(const Asker& asker, StoreStatus status, uint64_t wanted, bool stored) {
  env_->send(asker.from, make_message(PutReply{asker.request, status, wanted, stored}));
}

}  // namespace wavetank::engine::flink

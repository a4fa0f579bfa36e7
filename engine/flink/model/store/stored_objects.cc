// Objects by name.
#include "engine/flink/model/store/stored_objects.h"

#include <fmt/format.h>

#include <algorithm>
#include <span>

namespace wavetank::engine::flink {
namespace {

constexpr size_t kNamesPerReply = 1000;

uint64_t checksum_of(const ObjectHeader& header, std::string_view name) {
  return hash_name(name) ^ hash_bytes(std::as_bytes(std::span(&header.digest, 1))) ^ mix64(header.size) ^
         mix64(~header.chunk_bytes);
}

std::span<const std::byte> bytes_of(const std::vector<uint64_t>& values) { return std::as_bytes(std::span(values)); }

}  // namespace

ObjectHeader::ObjectHeader(std::string_view name, const Digest& digest, uint64_t size, uint64_t chunk_bytes)
    : digest(digest), size(size), chunk_bytes(chunk_bytes), checksum(checksum_of(*this, name)) {}

bool ObjectHeader::sound(std::string_view name) const { return checksum == checksum_of(*this, name); }

Bytes ChunkChecksums::encoded() const {
  const uint64_t own = hash_bytes(bytes_of(all_));
  BytesBuilder bytes((all_.size() + 1) * sizeof own);
  bytes.append(all_.data(), all_.size() * sizeof own);
  bytes.append(&own, sizeof own);
  return bytes.freeze();
}

ChunkChecksums ChunkChecksums::decoded(const Bytes& bytes) {
  ChunkChecksums read;
  if (bytes.size() < sizeof(uint64_t) || bytes.size() % sizeof(uint64_t) != 0) return read;
  read.all_.resize(bytes.size() / sizeof(uint64_t));
  std::memcpy(read.all_.data(), bytes.data(), bytes.size());
  const uint64_t own = read.all_.back();
  read.all_.pop_back();
  return hash_bytes(bytes_of(read.all_)) == own ? read : ChunkChecksums();
}

uint64_t ChunkChecksums::encoded_bytes(uint64_t size, uint64_t chunk_bytes) {
  return ((size + chunk_bytes - 1) / chunk_bytes + 1) * sizeof(uint64_t);
}

std::string file_of_object(const std::string& name) { return fmt::format("{}{}", kObjectFiles, name); }

std::string_view object_in_file(std::string_view file) {
  return file.starts_with(kObjectFiles) ? file.substr(kObjectFiles.size()) : std::string_view();
}

void StoredObjects::found(const FileEntry& file, const Bytes& header) {
  const auto read = decode<ObjectHeader>(header);
  StoredObject& object = objects_[std::string(object_in_file(file.name))];
  object.read = true;
  object.sound =
      read && read->sound(object_in_file(file.name)) &&
      file.size_bytes == kObjectHeaderBytes + read->size + ChunkChecksums::encoded_bytes(read->size, read->chunk_bytes);
  object.digest = object.sound ? read->digest : Digest{};
  object.size = object.sound ? read->size : file.size_bytes;
  object.chunk_bytes = object.sound ? read->chunk_bytes : 0;
}

void StoredObjects::found_unreadable(const FileEntry& file) {
  objects_[std::string(object_in_file(file.name))] = {.size = file.size_bytes, .sound = false, .read = false};
}

StoredObject* StoredObjects::find(const std::string& name) {
  const auto place = objects_.find(name);
  return place == objects_.end() ? nullptr : &place->second;
}

StoredObject* StoredObjects::find(const std::string& name, const Digest& digest) {
  StoredObject* object = find(name);
  return object != nullptr && object->digest == digest ? object : nullptr;
}

ListReply StoredObjects::list(const ListRequest& request) const {
  ListReply reply{.request = request.request};
  const std::string& first = std::max(request.prefix, request.after);
  for (auto place = objects_.lower_bound(first); place != objects_.end(); ++place) {
    if (place->first.compare(0, request.prefix.size(), request.prefix) != 0) break;
    if (place->second.deleting || place->first == request.after) continue;
    reply.more = reply.names.size() == kNamesPerReply;
    if (reply.more) break;
    reply.names.push_back(place->first);
  }
  return reply;
}

}  // namespace wavetank::engine::flink

// Partitions: those of one input or output, and the offsets that were read from each.
#pragma once

#include <deque>
#include <map>
#include <string>
#include <tuple>
#include <vector>

#include "base/io/records/messages.h"
#include "tester/verify/sources/offset_set.h"

namespace wavetank::verify {

/// A partition of a topic, or a file without partitions.
struct Partition {
  std::string source;   ///< what messages call it: the topic, else the dataset's name, else the file
  std::string topic;    ///< "": unknown
  int64_t number = -1;  ///< -1: unknown
  bool lines = true;    ///< positions are line numbers, not offsets
  bool rows = false;    ///< with `lines`: they number the rows of a table or a list
};

/// "partition 2, offset 17", "line 18" or "row 18".
std::string place_text(const Partition& partition, int64_t position);

class Partitions {
 public:
  /// The index of a partition that was met in the file with the number `file`. `make` returns it if it is new.
  template <class Make>
  uint32_t find(std::string_view topic, int64_t number, size_t file, Make make) {
    // Two files without topic names may be dumps of different topics.
    const size_t scope = topic.empty() ? file : 0;
    key_ = std::tie(topic, number, scope);
    if (const auto found = index_.find(key_); found != index_.end()) return found->second;
    all_.push_back(make());
    states_.emplace_back();
    return index_[key_] = static_cast<uint32_t>(all_.size() - 1);
  }

  enum class Offset : uint8_t { kNew, kRepeated, kRepeatedInFile, kConflicting };
  /// Notes the offset of `message`. With `several_files`, a sample of the repeated ones is compared.
  Offset add(uint32_t partition, const records::KafkaRecord& message, size_t file, bool several_files);

  const std::vector<Partition>& all() const { return all_; }
  /// Whether a partition starts after offset 0.
  bool is_trimmed(uint32_t partition) const { return states_[partition].offsets.first() > 0; }
  void describe(SourceSummary& summary) const;

 private:
  struct State {
    OffsetSet offsets;
    size_t file = 0;  ///< in which `last` was read
    int64_t last = -1;
    std::map<int64_t, uint64_t> samples;  ///< hashes of records by offset
  };
  using Key = std::tuple<std::string, int64_t, size_t>;  ///< topic, number and file

  std::vector<Partition> all_;
  std::deque<State> states_;
  std::map<Key, uint32_t> index_;
  Key key_;  // reused, so that a lookup does not allocate
};

}  // namespace wavetank::verify

// The settings, stored records and messages of Pulsar and BookKeeper.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <string_view>
#include <vector>

#include "engine/common/model/timer_phases.h"
#include "engine/zookeeper/model/protocol.h"

namespace wavetank::pulsar {

using zookeeper::on_message;

/// The sequence number of the ledger's node in ZooKeeper. Later ledgers have larger ids.
using LedgerId = int64_t;
/// From 0 within a ledger; -1 stands before the first entry.
using EntryId = int64_t;

struct Position {
  LedgerId ledger = -1;
  EntryId entry = -1;
  friend auto operator<=>(const Position&, const Position&) = default;
};
BOOST_DESCRIBE_STRUCT(Position, (), (ledger, entry))

/// What brokers, bookies and clients are configured with. The defaults are those of Pulsar.
struct Config {
  uint32_t partitions = 1;
  uint32_t ensemble_size = 2;
  uint32_t write_quorum = 2;
  uint32_t ack_quorum = 2;
  bool journal_sync = true;
  bool deduplication = false;
  uint32_t deduplication_interval = 1000;
  Duration cursor_interval = 1_s;
  uint32_t ledger_entries = 50'000;
  Duration ledger_min_age = 10_min;
  Duration session_timeout = 30_s;
  Duration bookie_timeout = 30_s;
  bool auto_recovery = true;

  std::vector<NodeId> zookeepers = {};
  std::vector<NodeId> brokers = {};
  engine::TimerPhases timers = {};
};

/// The bookies that hold the entries from `first` up to the next fragment.
struct Fragment {
  EntryId first = 0;
  std::vector<NodeId> bookies;
};
BOOST_DESCRIBE_STRUCT(Fragment, (), (first, bookies))

enum class LedgerState : uint8_t { kOpen, kInRecovery, kClosed };

/// A ledger's node in ZooKeeper. It changes only by compare-and-set.
struct LedgerMetadata {
  uint32_t write_quorum = 0;
  uint32_t ack_quorum = 0;
  std::vector<Fragment> fragments = {};
  LedgerState state = LedgerState::kOpen;
  EntryId last_entry = -1;  ///< once it is closed

  /// The bookies to which the entry is written: consecutive ones of its fragment, starting at `entry` modulo their
  /// count.
  std::vector<NodeId> write_set(EntryId entry) const {
    const auto& bookies = (std::ranges::upper_bound(fragments, entry, {}, &Fragment::first) - 1)->bookies;
    std::vector<NodeId> set(write_quorum);
    for (size_t i = 0; i < set.size(); ++i) set[i] = bookies[(static_cast<size_t>(entry) + i) % bookies.size()];
    return set;
  }
};
BOOST_DESCRIBE_STRUCT(LedgerMetadata, (), (write_quorum, ack_quorum, fragments, state, last_entry))

struct Ledger {
  LedgerId id = -1;
  LedgerMetadata metadata = {};
};
BOOST_DESCRIBE_STRUCT(Ledger, (), (id, metadata))

// Between a BookKeeper client and a bookie.

/// The body is the entry.
struct AddEntry {
  static constexpr std::string_view kName = "bookie.add";
  Position position;
  EntryId last_confirmed = -1;
  bool recovery = false;  ///< accepted by a fenced ledger
};
BOOST_DESCRIBE_STRUCT(AddEntry, (), (position, last_confirmed, recovery))

enum class BookieCode : uint8_t { kOk, kFenced, kFailed };

struct EntryAdded {
  static constexpr std::string_view kName = "bookie.added";
  Position position;
  BookieCode code = BookieCode::kOk;
  bool recovery = false;
};
BOOST_DESCRIBE_STRUCT(EntryAdded, (), (position, code, recovery))

/// Asks for those of the `count` entries from `first` on that the bookie has.
struct ReadEntries {
  static constexpr std::string_view kName = "bookie.read";
  uint64_t request = 0;
  Position first;
  uint32_t count = 0;
  bool fence = false;  ///< the bookie fences the ledger durably before it answers
};
BOOST_DESCRIBE_STRUCT(ReadEntries, (), (request, first, count, fence))

/// The most entries in one read (dispatcherMaxReadBatchSize). With the largest batches, they still fit into a message.
constexpr uint32_t kReadBatch = 100;
using Entries = std::map<EntryId, Bytes>;

struct EntriesRead {
  static constexpr std::string_view kName = "bookie.entries";
  uint64_t request = 0;
  BookieCode code = BookieCode::kOk;
  EntryId last_confirmed = -1;  ///< the highest that the writer has sent along
  Entries entries = {};
};
BOOST_DESCRIBE_STRUCT(EntriesRead, (), (request, code, last_confirmed, entries))

// Between a Pulsar client and a broker.

/// One entry of a topic begins with this, and continues with eight bytes for each message.
struct BatchHeader {
  uint64_t producer = 0;  ///< its name; each start of a producer has a new one
  int64_t sequence = 0;
  uint64_t batch = 0;  ///< the application's own id
  uint64_t messages = 0;
};
inline BatchHeader header_of(const Bytes& entry) {
  BatchHeader header;
  WAVETANK_CHECK(entry.size() >= sizeof header, "an entry of {} bytes", entry.size());
  std::memcpy(&header, entry.data(), sizeof header);
  return header;
}

/// A connection serves one client and one partition. Each side numbers its messages; a gap means that it was reset.
struct Link {
  uint32_t partition = 0;
  uint64_t connection = 0;
  uint32_t sequence = 0;
};
BOOST_DESCRIBE_STRUCT(Link, (), (partition, connection, sequence))

/// Looks up the partition's owner and, if the receiver is the owner, creates a producer or a consumer there.
struct Attach {
  static constexpr std::string_view kName = "pulsar.attach";
  Link link;
  bool consumer = false;
};
BOOST_DESCRIBE_STRUCT(Attach, (), (link, consumer))

/// A broker's immediate answer to Attach, which stands for the TCP handshake.
struct Accepted {
  static constexpr std::string_view kName = "pulsar.accepted";
  Link link;
};
BOOST_DESCRIBE_STRUCT(Accepted, (), (link))

/// From the kernel to a client: the TCP handshake has timed out.
struct ConnectFailed {
  static constexpr std::string_view kName = "pulsar.connect-failed";
  Link link;
};
BOOST_DESCRIBE_STRUCT(ConnectFailed, (), (link))

struct Attached {
  static constexpr std::string_view kName = "pulsar.attached";
  Link link;
};
BOOST_DESCRIBE_STRUCT(Attached, (), (link))

/// Refuses or closes a connection.
struct Detached {
  static constexpr std::string_view kName = "pulsar.detached";
  Link link;
  NodeId owner = kNoNode;  ///< the broker to ask, if it is another one
};
BOOST_DESCRIBE_STRUCT(Detached, (), (link, owner))

/// The broker answers with the same message.
struct KeepAlive {
  static constexpr std::string_view kName = "pulsar.ping";
  Link link;
};
BOOST_DESCRIBE_STRUCT(KeepAlive, (), (link))

/// The body is the entry.
struct Publish {
  static constexpr std::string_view kName = "pulsar.send";
  Link link;
};
BOOST_DESCRIBE_STRUCT(Publish, (), (link))

struct Receipt {
  static constexpr std::string_view kName = "pulsar.receipt";
  Link link;
  int64_t sequence = 0;
  Position position;  ///< none for a duplicate
};
BOOST_DESCRIBE_STRUCT(Receipt, (), (link, sequence, position))

/// The body is the entry.
struct Deliver {
  static constexpr std::string_view kName = "pulsar.message";
  Link link;
  Position position;
};
BOOST_DESCRIBE_STRUCT(Deliver, (), (link, position))

/// Acknowledges everything up to `position`.
struct Acknowledge {
  static constexpr std::string_view kName = "pulsar.ack";
  Link link;
  Position position;
};
BOOST_DESCRIBE_STRUCT(Acknowledge, (), (link, position))

/// Allows the broker to deliver this many more messages.
struct Flow {
  static constexpr std::string_view kName = "pulsar.flow";
  Link link;
  int64_t permits = 0;
};
BOOST_DESCRIBE_STRUCT(Flow, (), (link, permits))

}  // namespace wavetank::pulsar

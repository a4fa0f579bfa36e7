// Trail: the requests that belong to one damaged result. A pattern may rest only on these.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "real/cause/calls.h"
#include "real/cause/damage.h"

namespace wavetank::real {

struct Evidence {
  const Calls& calls;
  const std::vector<TracedResult>& results;
  const std::vector<DamagedResult>& damaged;
};

/// A result of another input record in the same output.
struct Neighbour {
  const TracedResult* result = nullptr;
  const InputEntry* input = nullptr;
  const StoredRecord* stored = nullptr;
  const Call* fetch = nullptr;   ///< that led to it; null if several can have
  const Call* writer = nullptr;  ///< null if no reply shows it, or the output is no topic

  Time written() const { return writer != nullptr ? writer->sent() : stored->written; }
};

class Trail {
 public:
  /// Both must outlive the trail.
  Trail(const Evidence& evidence, const DamagedResult& result);

  const Evidence& evidence() const { return evidence_; }
  const Calls& calls() const { return evidence_.calls; }
  const DamagedResult& result() const { return result_; }
  bool is(DamagedResult::Kind kind) const { return result_.kind == kind; }

  /// The output in this run (0) or in a fault-free run; empty if the record lacks it.
  const std::vector<StoredRecord>& output(uint32_t reference = 0) const;
  bool is_in_topic() const { return in_topic_; }
  /// The last input of the result, which must have one.
  const InputEntry& input() const { return calls().record().input[result_.inputs.back()]; }
  bool names_input() const { return result_.inputs.size() == 1; }
  /// Whether its inputs belong to this result, and not also to other windows or updates of its key.
  bool owns_inputs() const;

  /// The batches that are proven to have carried the result or a copy, in the order of their sending.
  const std::vector<const Batch*>& batches() const { return batches_; }
  const std::vector<Neighbour>& neighbours() const { return neighbours_; }
  /// The longest that a record took which a later one of its partition overtook within a process. Nothing if the
  /// application kept their order.
  std::optional<Duration> longest_overtaken() const;

  /// "result of offset 12 of orders/2", or "result trip=t-1 in trips".
  std::string name() const;
  /// "The result of offset 12 of orders/2 is missing."
  std::string consequence() const;

 private:
  void find_neighbours();
  const Batch* batch_with(const StoredRecord& stored) const;

  const Evidence& evidence_;
  const DamagedResult& result_;
  bool in_topic_ = true;
  std::vector<Neighbour> neighbours_;
  std::vector<const Batch*> batches_;
};

/// The first commit beyond `input` that followed `fetch` in its process and took effect; null if there is none.
const Call* commit_after(const Calls& calls, const Call& fetch, const InputEntry& input);
/// The requests of a process to services other than Kafka.
std::vector<const Call*> service_calls(const Calls& calls, Incarnation process, TimeSpan period);

}  // namespace wavetank::real

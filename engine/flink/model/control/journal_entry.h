// Journal entries: what a coordinator must not forget, and what they say together.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/common/model/job/graph.h"
#include "engine/flink/model/control/lessons.h"
#include "engine/flink/model/control/messages.h"
#include "engine/flink/model/control/rescale_record.h"
#include "engine/flink/model/store/catalogue.h"

namespace wavetank::engine::flink {

struct JournalEntry {
  enum class Kind : uint8_t {
    kEpoch,                ///< number: the coordinator's epoch
    kJob,                  ///< job
    kAttempt,              ///< number: an attempt was begun. kept: its plan, if the scheduler adapts
    kCheckpointReserved,   ///< number: this and smaller ones are used up
    kCheckpointCompleted,  ///< pointer. Only now may its output be committed
    kCheckpointsDropped,   ///< number, kept, uncommitted: of all checkpoints up to that one only `kept` are kept
    kFinished,
    kGivenUp,  ///< number, pointer: the job has failed permanently, for that FailureReason and with that checkpoint
    kLearned,  ///< lessons
    kRegionAttempt,  ///< number: an attempt was begun for some regions
    kStopping,       ///< number, kept: the job is stopped for that rescale step, in that try
    kSavepoint,      ///< number: the checkpoint that is the savepoint of this stop
  };
  Kind kind = Kind::kEpoch;
  uint64_t number = 0;
  CheckpointPointer pointer;
  std::vector<uint64_t> kept;
  std::vector<uint64_t> uncommitted;  ///< of the dropped ones those that never committed any output
  JobSpec job;
  Lessons lessons;
};
BOOST_DESCRIBE_STRUCT(JournalEntry, (), (kind, number, pointer, kept, uncommitted, job, lessons))

/// What all entries together say.
struct JournalState {
  uint64_t epoch = 0;
  uint64_t attempt = 0;
  Lessons lessons;
  CheckpointRecord checkpoints;
  bool has_job = false;
  bool finished = false;
  FailureReason given_up = FailureReason::kNone;  ///< why the job has failed for good; kNone: it has not
  CheckpointPointer given_up_with;                ///< what it could start from, or would double
  JobSpec job;
  Trailing<RescaleRecord> rescaling = {};  ///< absent until the job first rescales

  void apply(const JournalEntry& entry);
};
BOOST_DESCRIBE_STRUCT(JournalState, (),
                      (epoch, attempt, lessons, checkpoints, has_job, finished, given_up, given_up_with, job,
                       rescaling))

}  // namespace wavetank::engine::flink

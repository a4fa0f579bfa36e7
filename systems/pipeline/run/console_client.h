// ConsoleClient: the role of whoever runs the experiment: submits the job and, when told, reads the whole log back.
#pragma once

#include <memory>
#include <vector>

#include "engine/config.h"
#include "engine/job/plan.h"
#include "engine/log/layout.h"
#include "systems/pipeline/run/client_log.h"
#include "wavetank/actor.h"
#include "wavetank/codec.h"

namespace wavetank::pipeline {

/// To the console: read every partition of every topic from its beginning to its present end. May be said often.
struct ReadEverything {
  static constexpr std::string_view kName = "client.read-everything";
  bool unused = false;
};
BOOST_DESCRIBE_STRUCT(ReadEverything, (), (unused))

/// What the console fills; all are the caller's.
struct ConsoleLogs {
  ClientLog& tail;     ///< the committed output as it appears
  ClientLog& whole;    ///< everything, once ReadEverything was said
  ClientLog& archive;  ///< where logs are trimmed: everything as it appears. `whole` takes from it what is gone by then
};

/// Input topics are read as they are, output topics as a reader of committed data sees them, and at the end also with
/// their control records. The job is submitted only if `layout` has a coordinator. `companion` runs beside the console.
std::unique_ptr<Actor> make_console_client(const engine::JobSpec& job, const engine::Plan& plan,
                                           const engine::EngineConfig& config, const engine::Layout& layout,
                                           ConsoleLogs logs, std::unique_ptr<Actor> companion = nullptr);

}  // namespace wavetank::pipeline

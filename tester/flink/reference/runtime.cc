// A Flink job's input is paced by its checkpoints, and its watermarks make the order of the partitions matter.
#include "tester/flink/reference/runtime.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "base/text.h"
#include "tester/flink/analysis/events.h"
#include "tester/flink/job.h"
#include "tester/flink/plan.h"

namespace wavetank::tester {
namespace {

class FlinkRuntime final : public Runtime {
 public:
  bool paces_input() const override { return true; }
  bool defaults_to_virtual_time() const override { return true; }
  size_t reproducer_seeds() const override { return 3; }

  Result<void> prepare(const ApplicationSpec& spec, const RealOptions& options) const override {
    return find_flink_for(spec.flink, spec.directory).and_then([&](const FlinkRuntimeFiles& found) {
      std::ranges::for_each(flink_plan(spec, found.flink.version), options.progress);
      return prepare_flink(found.flink, options);
    });
  }

  std::string adopt_settings(const std::vector<std::string>& wanted, ApplicationSpec& spec) const override {
    if (wanted.empty()) return {};
    spec.flink.properties.insert(spec.flink.properties.end(), wanted.begin(), wanted.end());
    spec.flink.taskmanagers = spec.flink.facts.taskmanagers;
    configure_flink_job(spec);
    return fmt::format(
        "The submitted job needs other settings, so the runs begin again with these in flink.properties: {}",
        fmt::join(wanted, ", "));
  }

  std::string late_input(const Record& record) const override {
    const std::string records = late_records_text(flink_events(record));
    return records.empty() ? "" : "Flink dropped " + records;
  }

  std::vector<std::string> describe(const ApplicationSpec& spec, const Record& record) const override {
    // The plan has come before the runs, so only what the job's code has changed is new.
    std::vector<std::string> changed;
    for (const Replacement& each : record.header.replacements)
      if (each.in_code) changed.push_back(each.text);
    std::vector<std::string> lines{fmt::format(
        "Flink {}; checkpoint interval: {}; parallelism.default: {}; TaskManagers: {}", record.header.flink_version,
        spec.flink.facts.checkpoint_interval == 0_s ? "none" : format_option(spec.flink.facts.checkpoint_interval),
        spec.flink.facts.parallelism, spec.flink.facts.taskmanagers)};
    if (!changed.empty()) lines.push_back(fmt::format("also replaced: {}", fmt::join(changed, ", ")));
    return lines;
  }
};

}  // namespace

const Runtime& flink_runtime() {
  static const FlinkRuntime kRuntime;
  return kRuntime;
}

}  // namespace wavetank::tester

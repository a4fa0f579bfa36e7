// A Flink job's input is paced by its checkpoints, and its watermarks make the order of the partitions matter.
#include "real/flink/reference/runtime.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "real/flink/analysis/account.h"
#include "real/flink/analysis/events.h"
#include "real/flink/cluster.h"
#include "real/flink/installation.h"

namespace wavetank::real {
namespace {

class FlinkRuntime final : public Runtime {
 public:
  bool paces_input() const override { return true; }
  bool defaults_to_virtual_time() const override { return true; }
  size_t reproducer_seeds() const override { return 3; }

  Result<void> prepare(const ApplicationSpec& spec, const RealOptions& options) const override {
    return find_flink(spec.flink.version).and_then([&](const FlinkInstallation& flink) {
      return prepare_flink(flink, options);
    });
  }

  std::string adopt_settings(const std::string& trouble, ApplicationSpec& spec) const override {
    const std::vector<std::string> wanted = flink_properties_in(trouble);
    if (wanted.empty()) return {};
    spec.flink.properties.insert(spec.flink.properties.end(), wanted.begin(), wanted.end());
    spec.flink.taskmanagers = spec.flink.facts.taskmanagers;
    configure_flink_job(spec);
    return fmt::format(
        "The job's code overrides its configuration, so the runs begin again with these in flink.properties: {}",
        fmt::join(wanted, ", "));
  }

  std::string late_input(const Record& record) const override {
    const std::string records = late_records_text(flink_events(record));
    return records.empty() ? "" : "Flink dropped " + records;
  }

  std::vector<std::string> describe(const ApplicationSpec& spec, const Record& record) const override {
    return {flink_settings_text(record.header),
            fmt::format("parallelism.default: {}; TaskManagers: {}", spec.flink.facts.parallelism,
                        spec.flink.facts.taskmanagers)};
  }
};

}  // namespace

const Runtime& flink_runtime() {
  static const FlinkRuntime kRuntime;
  return kRuntime;
}

}  // namespace wavetank::real

// What a Flink job changes in the experiment of an application.
#include "real/flink/engine.h"

#include <fmt/format.h>

#include <algorithm>
#include <fstream>

#include "real/flink/cluster.h"
#include "real/flink/installation.h"

namespace wavetank::real {
namespace {

class FlinkEngine final : public Engine {
 public:
  FlinkEngine(const ApplicationSpec& spec, const faults::FaultPlan& plan) : spec_(spec), plan_(plan) {}

  std::vector<scenarios::Problem> configuration_problems() const override { return spec_.flink.problems; }

  void check(ProblemList& problems, bool isolated) const override {
    if (!isolated)
      problems.refuse("flink", "the nodes of a Flink cluster need networks of their own", "remove --no-isolation");
    for (const std::string& jar : flink_job_jars(spec_.flink, spec_.directory))
      if (std::string magic(2, ' '); !std::ifstream(jar).read(magic.data(), 2) || magic != "PK")
        problems.refuse("flink", fmt::format("cannot read {} as a jar", jar),
                        "build the job first, as with `mvn package`");
  }

  /// Flink's Kafka sink stamps its results with their event time, and its default timeout is above the brokers' limit.
  BrokerNeeds broker_needs() const override { return {true, {"transaction.max.timeout.ms=3600000"}}; }

  void add_to(Setup& setup) const override {
    add_flink_roles(spec_.flink, spec_.directory, setup);
    // By default, Flink's file sink closes a part after up to two minutes, and commits it with the next checkpoint.
    if (!std::ranges::all_of(spec_.outputs, [](const OutputSpec& each) { return each.file.empty(); }))
      setup.settle = std::max(setup.settle, 120_s + spec_.flink.facts.checkpoint_interval * 2);
  }

  void prepare(RecordHeader& header, ApplicationSpec& stored) const override {
    FlinkSpec& flink = stored.flink;
    header.flink_version = find_flink(flink.version).value_or(FlinkInstallation()).version;
    header.checkpoint_interval = flink.facts.checkpoint_interval;
    // A record has the same nodes where the configuration file is missing.
    flink.taskmanagers = flink.facts.taskmanagers;
    if (flink.facts.high_availability) flink.properties.emplace_back("high-availability.type=zookeeper");
  }

  std::unique_ptr<Output> control(Site& site) const override { return flink_control(site, spec_.flink, plan_); }

 private:
  const ApplicationSpec& spec_;
  const faults::FaultPlan& plan_;
};

}  // namespace

std::unique_ptr<Engine> flink_engine(const ApplicationSpec& spec, const faults::FaultPlan& plan) {
  return std::make_unique<FlinkEngine>(spec, plan);
}

}  // namespace wavetank::real

// The table of built-in systems.
#include "systems/built_in.h"

#include <vector>

#include "systems/active_replicas/kind.h"
#include "systems/advice/adviser.h"
#include "systems/celery/system.h"
#include "systems/fidelity.h"
#include "systems/kafka_consumer/system.h"
#include "systems/kafka_streams/system.h"
#include "systems/pulsar/system.h"
#include "systems/spark/system.h"
#include "systems/storm/system.h"
#include "systems/zookeeper/system.h"

namespace wavetank::systems {
namespace {

std::vector<SystemKind> with_fidelity_and_advice(std::vector<SystemKind> kinds) {
  for (SystemKind& kind : kinds) {
    kind.fidelity = fidelity_text(kind.name);
    kind.adviser = &built_in_adviser();
  }
  return kinds;
}

}  // namespace

std::span<const SystemKind> built_in_systems() {
  static const std::vector<SystemKind> kSystems = with_fidelity_and_advice({
      barrier::barrier_kind(),
      kafka_streams::kafka_streams_kind(),
      kafka_consumer::kafka_consumer_kind(),
      spark::spark_kind(),
      storm::storm_kind(),
      active_replicas::active_replicas_kind(),
      zookeeper::zookeeper_kind(),
      pulsar::pulsar_kind(),
      celery::celery_kind(),
  });
  return kSystems;
}

}  // namespace wavetank::systems

// Patterns match the words of a name, joined by dots: `spark.dynamicAllocation.enabled`,
// `SPARK_DYNAMIC_ALLOCATION_ENABLED` and `spark.dynamic-allocation.enabled` are all "spark.dynamic.allocation.enabled".
#include "engine/registry/imports/key_category.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <fnmatch.h>

#include <algorithm>
#include <optional>

#include "base/io/config/remaining.h"
#include "base/io/secrets/names.h"
#include "base/ranges.h"
#include "base/text.h"
#include "engine/registry/imports/chosen_names.h"

namespace wavetank::imports {
namespace {

constexpr KeyCategory kResourceCategory{"resources", true, true};
constexpr KeyCategory kVolumeCategory{"volume", true, true};
constexpr KeyCategory kPodCategory{"placement or probe", true, true};
constexpr KeyCategory kLabelCategory{harness::key_categories::kLabel, false, true};
constexpr KeyCategory kAnnotationCategory{"annotation"};
constexpr KeyCategory kLoggingCategory{harness::key_categories::kLogging};
constexpr KeyCategory kMonitoringCategory{harness::key_categories::kMonitoring};
constexpr KeyCategory kNameCategory{harness::key_categories::kName, false, true};
constexpr KeyCategory kDeploymentCategory{"not a key of the engine", false, true};
constexpr KeyCategory kTlsCategory{"TLS"};
constexpr KeyCategory kCodeCategory{"application's code", false, true};

struct CategoryRule {
  KeyCategory category;
  std::string_view patterns;
};

/// The first match decides. A common word such as "labels" or "metrics" counts only in a known place, because it can
/// also be a part of an option that matters, as in a sink's `label-prefix`.
constexpr CategoryRule kSharedCategoryRules[] = {
    {kAnnotationCategory, "kubernetes.*.annotations spark.kubernetes.*.annotation"},
    {kLabelCategory, "kubernetes.*.labels spark.kubernetes.*.label"},
    {kLoggingCategory,
     "*.log.level *.loglevel logging *.log4j* *.logback logger root.logger *.log.configuration *.log.format *.logfile "
     "debug env.log quarkus.log spark.log spark.event.log spark.driver.log spark.executor.logs xlog *.log.color "
     "*.log.every java.util.logging"},
    {kMonitoringCategory,
     "metrics monitoring prometheus jmx *.jmxremote tracing otel traces events.reporter management web historyserver "
     "rest.flamegraph rest.profiling state.backend.*.metrics spark.metrics spark.executor.metrics "
     "spark.sql.streaming.metrics spark.ui spark.history spark.sql.ui spring.jmx quarkus.micrometer quarkus.otel "
     "*.metric.reporters *.metrics.recording.level *.metrics.num.samples *.metrics.sample.window "
     "*.enable.metrics.push *.statistics.interval"},
    // Like a new image, these decide whether a job starts, and not how it recovers.
    {kCodeCategory, "classloader.resolve.order classloader.parent.first.patterns"},
    {kTlsCategory, "security.ssl"},
    {kNameCategory, "*.client.id pipeline.name spark.app.name spring.application.name quarkus.application.name"},
};

struct EngineNamespaces {
  std::string_view importer;
  std::string_view options;    ///< in its configuration
  std::string_view variables;  ///< these also count in the environment, where the application's names are mixed in
};

constexpr EngineNamespaces kEngineNamespaces[] = {
    {"flink",
     "akka azure blob classloader client cluster compiler containerized dstl env execution external.resource* "
     "fine.grained fs gs hadoop heartbeat high.availability hive io job.autoscaler job.event job.result.store "
     "jobmanager jobstore kubernetes parallelism pekko pipeline presto process python queryable.state recovery "
     "resourcemanager rest restart.strategy s3 s3a scheduler.mode security shuffle sink slot slotmanager sql.client "
     "state table task.cancellation taskmanager yarn zookeeper",
     "flink job.manager task.manager enable.built.in.plugins"},
    {"spark", "spark.default.parallelism spark.master spark.speculation",
     "spark.archives spark.authenticate spark.barrier spark.blacklist spark.block.manager spark.broadcast spark.buffer "
     "spark.checkpoint spark.cleaner spark.cores spark.databricks spark.decommission spark.delta spark.deploy "
     "spark.driver spark.dynamic.allocation spark.exclude.on.failure spark.executor spark.extra.listeners spark.files "
     "spark.hadoop spark.hive spark.io spark.jars spark.kerberos spark.kryo* spark.kubernetes spark.local "
     "spark.locality spark.master spark.memory spark.mesos spark.network spark.plugins spark.port spark.pyspark "
     "spark.python spark.rdd spark.reducer spark.resources spark.rpc spark.scheduler spark.security spark.serializer "
     "spark.shuffle spark.sql spark.ssl spark.stage spark.standalone spark.storage spark.streaming spark.submit "
     "spark.task spark.unsafe spark.worker spark.yarn"},
    {"celery", "accept.content beat control event imports include redis result task worker",
     "celery celeryd broker result.backend"},
};

/// Of Kafka's Java clients, Kafka Streams and librdkafka. A job of any engine can pass them on.
constexpr std::string_view kKafkaClientNamespaces =
    "acceptable.recovery acks allow.auto allow.os api.version application.id application.server auto.commit "
    "auto.include auto.offset batch.num batch.size.bytes bootstrap broker.address brokers buffer.memory "
    "buffered.records cache.max check.crcs client.dns client.rack commit.interval compression connections.max "
    "coordinator.query default.api default.client default.deserialization default.dsl default.key default.list "
    "default.production default.timestamp default.value default.windowed delivery.timeout deserialization.exception "
    "dsl.store enable.auto enable.gapless enable.idempotence enable.partition ensure.explicit errors.dead "
    "exclude.internal fetch.error fetch.max fetch.min fetch.wait group.id group.instance group.protocol group.remote "
    "heartbeat.interval interceptor.classes isolation.level key.deserializer key.serializer linger max.block "
    "max.in.flight max.partition max.poll max.request max.task max.warmup message.max message.send message.timeout "
    "metadata.broker metadata.max metadata.recovery num.standby num.stream partition.assignment partitioner poll.ms "
    "probing.rebalance processing.exception processing.guarantee processor.wrapper production.exception "
    "queue.buffering queued rack.aware receive.buffer reconnect.backoff repartition.purge replication.factor "
    "request.required request.timeout.ms retries retry.backoff rocksdb sasl schema.registry security.protocol "
    "send.buffer session.timeout.ms socket.connection socket.keepalive socket.timeout.ms ssl state.cleanup state.dir "
    "statestore task.assignor task.timeout.ms topic.cleanup topic.compression topic.delete topic.flush topic.max "
    "topic.message topic.metadata topic.min topic.replication topic.retention topic.segment topic.unclean "
    "topology.optimization transaction.timeout transactional.id upgrade.from value.deserializer value.serializer "
    "window.size.ms windowed.inner windowstore admin.retries consumer global.consumer main.consumer producer "
    "restore.consumer share.acknowledgement share.acquire transaction.two.phase internal.leave.group offset.store "
    "config.providers security.providers receive.message.max sticky.partitioning delivery.report";
/// The frameworks' own settings for these clients.
constexpr std::string_view kKafkaFrameworkNamespaces =
    "*.spring.kafka *.spring.cloud.stream *.mp.messaging *.kafka.streams *.quarkus.kafka *.spring.profiles "
    "*.spring.config quarkus.profile";

/// The frameworks' other settings, which count if their names have a word of fault tolerance.
constexpr std::string_view kFrameworkNamespaces = "spring quarkus micronaut server mp smallrye";

/// These options of an engine set the application's own variables, parameters and arguments.
constexpr std::string_view kApplicationOptions =
    "containerized.*.env pipeline.global.job.parameters internal.application.program.args spark.executor.env "
    "spark.*.driver.env spark.yarn.app.master.env";

/// Of `flink run`, `spark-submit`, `celery worker` and the JVM.
constexpr std::string_view kEngineFlags =
    "allow.non.restored.state autoscale claim.mode concurrency deploy.mode from.savepoint master max.memory.per.child "
    "max.tasks.per.child num.executors parallelism pool prefetch.multiplier properties.file queues restore.mode "
    "soft.time.limit supervise time.limit without *.cores *.memory";

constexpr CategoryRule kFieldCategoryRules[] = {
    {kAnnotationCategory, "*.annotations"},
    {kLabelCategory, "*.metadata.labels spec.driver.labels spec.executor.labels services.name.labels"},
    {kDeploymentCategory, "api.version kind metadata status *.labels *.selector"},
    {kVolumeCategory, "*.volumes *.volume.mounts *.volume.claim.templates *.tmpfs *.persistent.volume.claim*"},
    {kResourceCategory,
     "*.resource.* *.resources.* *.cpu* *.core *.cores *.memory *.mem *.shm.size *.replicas *.instances *.scale *.gpu"},
    // The importers read these, because they decide whether a worker can stop cleanly and whether it comes back.
    {kEngineCategory, "*.grace.period *.restart.policy services.*.restart"},
};

constexpr CategoryRule kObservabilityFieldRules[] = {
    {kLoggingCategory, "*.logging *.log.configuration"},
    {kMonitoringCategory, "*.monitoring *.metrics.config *.jmx.options *.kafka.exporter"},
};

struct NeededKeys {
  std::string_view setting;  ///< as needed_by_setting() returns it
  std::string_view patterns;
  std::string_view value = {};  ///< "": any
};

constexpr NeededKeys kNeededKeys[] = {
    {"flink_high_availability",
     "high.availability.storage.dir high.availability.zookeeper.storage.dir high.availability.zookeeper.quorum "
     "high.availability.zookeeper.path.root high.availability.cluster.id"},
    {"engine.failover.lease", "high.availability.kubernetes.leader.election.renew.deadline"},
    {"job.sinks.*.mode", "sink.transactional.id.prefix"},
    {"consumer.commit", "*.enable.auto.commit", "false"},
};

/// The kinds whose `spec` configures the engine, its brokers or its size, except for kOperatorPodFields.
constexpr std::string_view kEngineResources =
    "FlinkDeployment FlinkSessionJob SparkApplication Kafka KafkaNodePool KafkaTopic "
    "PersistentVolumeClaim PersistentVolume";
constexpr std::string_view kScalingResources = "HorizontalPodAutoscaler ScaledObject";
constexpr std::string_view kOperatorPodFields =
    "*.pod.template *.template spec.driver spec.executor spec.ingress spec.service.account spec.image.pull "
    "spec.node.selector spec.batch.scheduler* spec.spark.ui* spec.time.to.live spec.proxy.user spec.restart.nonce "
    "*.trigger.nonce";
/// These decide on which nodes the pods of a FlinkDeployment run, what they may do, and when Kubernetes kills them.
constexpr std::string_view kFlinkPodFields =
    "*.node.selector *.affinity *.tolerations *.topology.spread.constraints *.priority.class.name *.liveness.probe "
    "*.startup.probe *.active.deadline.seconds *.node.name *.scheduler.name spec.service.account";
constexpr std::string_view kOperatorCodeFields =
    "spec.job.jar.uri spec.job.entry.class spec.main spec.deps spec.type spec.python.version";

std::string dotted_words(std::string_view name) { return fmt::to_string(fmt::join(config::words_in_name(name), ".")); }

/// Whether `words` is one of the `patterns` or lies below one. A leading `*.` also matches nothing.
bool is_in_namespace(std::string_view patterns, const std::string& words) {
  const std::string text = "." + words + ".";
  return ranges::any_of(words_of(patterns), [&](const std::string& pattern) {
    const std::string below = (pattern.starts_with('*') ? "" : ".") + pattern + ".*";
    return ::fnmatch(below.c_str(), text.c_str(), 0) == 0;
  });
}

std::optional<KeyCategory> first_category(std::span<const CategoryRule> rules, const std::string& words) {
  for (const CategoryRule& rule : rules)
    if (is_in_namespace(rule.patterns, words)) return rule.category;
  return std::nullopt;
}

/// Applications put a prefix of their own before the clients' names: "app.kafka.max.poll.records".
bool is_kafka_client_key(const std::string& words) {
  // The name of a topic is the application's, and so is a batch size unless a Kafka client can get it.
  if (words.ends_with(".topic") || words.ends_with(".topics")) return false;
  if (is_in_namespace(kKafkaFrameworkNamespaces, words) || is_in_namespace(kKafkaClientNamespaces, words)) return true;
  for (const std::string_view marker : {"kafka.", "consumer.", "producer.", "streams.", "properties."})
    if (const size_t at = words.find(marker); at != std::string::npos) {
      const std::string rest = words.substr(at + marker.size());
      if (rest == "batch.size" || is_in_namespace(kKafkaClientNamespaces, rest)) return true;
    }
  return false;
}

KeyCategory category_of_setting(const FileEntry& entry, std::string_view importer) {
  const std::string words = dotted_words(without_chosen_name(entry.own));
  const bool is_option = entry.role == FileEntry::Role::kOption;
  if (const std::optional<KeyCategory> shared = first_category(kSharedCategoryRules, words)) return *shared;
  if (entry.role == FileEntry::Role::kEngineValue) return kEngineCategory;
  if (entry.own.starts_with("-X")) return kResourceCategory;
  if (is_in_namespace("kubernetes spark.kubernetes", words) && mentions(words, "image")) {
    if (words.ends_with("image") || words.ends_with("image.ref")) return kImageCategory;
    return kDeploymentCategory;
  }
  if (is_in_namespace(kApplicationOptions, words)) return kApplicationCategory;
  for (const EngineNamespaces& engine : kEngineNamespaces)
    if (engine.importer == importer &&
        (is_in_namespace(engine.variables, words) || (is_option && is_in_namespace(engine.options, words))))
      return kEngineCategory;
  if (is_kafka_client_key(words) || (is_option && words == "batch.size")) return kEngineCategory;
  if (entry.role == FileEntry::Role::kArgument && is_in_namespace(kEngineFlags, words)) return kEngineCategory;
  if (is_in_namespace(kFrameworkNamespaces, words) && config::could_change_verdict({}, words, entry.value))
    return kEngineCategory;
  const bool locates_state = mentions_any(words, {"checkpoint", "savepoint"});
  return locates_state ? kEngineCategory : kApplicationCategory;
}

KeyCategory category_of_field(const FileEntry& entry) {
  const std::string words = dotted_words(entry.path);
  if (entry.own == "image") return kImageCategory;
  if (is_among(words, "spec.flink.version spec.spark.version spec.kafka.version")) return kVersionCategory;
  // Under another name, these start without their state.
  if (is_among(words, "metadata.name metadata.namespace") &&
      is_among(entry.resource, "FlinkDeployment FlinkSessionJob StatefulSet PersistentVolumeClaim"))
    return kEngineCategory;
  if (entry.resource == "FlinkDeployment" && is_in_namespace(kFlinkPodFields, words)) return kPodCategory;
  if (const std::optional<KeyCategory> field = first_category(kFieldCategoryRules, words)) return *field;
  if (is_among(entry.resource, kScalingResources)) return kEngineCategory;
  if (const std::optional<KeyCategory> observes = first_category(kObservabilityFieldRules, words)) return *observes;
  if (!is_among(entry.resource, kEngineResources) || is_in_namespace(kOperatorPodFields, words))
    return kDeploymentCategory;
  return is_in_namespace(kOperatorCodeFields, words) ? kCodeCategory : kEngineCategory;
}

/// The fields of other kinds, such as a SealedSecret, can hold anything. A Compose file has no kind.
bool is_known_resource(const std::string& kind) {
  return kind.empty() || is_among(kind, kEngineResources) || is_among(kind, kScalingResources) ||
         is_among(kind, "Deployment StatefulSet DeploymentConfig Rollout Job Pod Service PodDisruptionBudget");
}

}  // namespace

KeyCategory category_of_entry(const FileEntry& entry, std::string_view importer) {
  using Role = FileEntry::Role;
  // These fields name a secret or a label, and hold none.
  const bool is_reference = entry.role == Role::kField && is_among(entry.own, "key topologyKey secretName runAsUser");
  const bool is_switch = is_among(lower_case(entry.value), "true false");
  // In a list of names and values, such as the headers of a probe, the item's name says what it holds.
  const std::string name =
      entry.role == Role::kField && entry.own == "value" ? entry.name : without_chosen_name(entry.own);
  if (entry.role == Role::kQuery) return kQueryCategory;
  if (entry.role == Role::kSecret || (secrets::may_be_secret_setting(name) && !is_reference && !is_switch))
    return kCredentialCategory;
  if (entry.role == Role::kLogging) return kLoggingCategory;
  if (entry.role == Role::kOpaque || (entry.role == Role::kField && !is_known_resource(entry.resource)))
    return kApplicationCategory;
  return entry.role == Role::kField ? category_of_field(entry) : category_of_setting(entry, importer);
}

std::string_view category_of_context(FileEntry::Context context) {
  switch (context) {
    case FileEntry::Context::kJvm:
      return "JVM option";
    case FileEntry::Context::kInitContainer:
      return "init container";
    case FileEntry::Context::kSqlOverride:
      return harness::key_categories::kSqlOverride;
    case FileEntry::Context::kNone:
      break;
  }
  return {};
}

std::string_view needed_by_setting(const FileEntry& entry) {
  const std::string words = dotted_words(entry.own);
  // A local folder can be lost with its machine, which the model does not simulate.
  const bool is_local = !mentions(entry.value, "://") || lower_case(entry.value).starts_with("file:");
  if (entry.value.empty() || (words.ends_with(".dir") && is_local)) return {};
  for (const NeededKeys& needed : kNeededKeys)
    if (is_in_namespace(needed.patterns, words) && (needed.value.empty() || needed.value == lower_case(entry.value)))
      return needed.setting;
  return {};
}

bool is_engine_credential(const FileEntry& entry, std::string_view importer) {
  return entry.role == FileEntry::Role::kOption && category_of_setting(entry, importer).critical;
}

bool is_partly_simulated(const FileEntry& entry) {
  const std::string words = dotted_words(without_chosen_name(entry.own));
  // Flink refuses state with another number of key groups, and a checkpoint of Spark keeps its partitions.
  if (is_in_namespace("pipeline.max.parallelism spark.sql.shuffle.partitions", words)) return true;
  // The backends differ in their costs, and cannot restore each other's checkpoints.
  if (words == "state.backend" || words == "state.backend.type") return true;
  // Instances with the same static id fence each other.
  return words.ends_with("group.instance.id") && !mentions(entry.value, "$");
}

bool names_the_group(const FileEntry& entry, std::span<const FileEntry> entries, std::string_view importer) {
  if (!importer.starts_with("kafka") ||
      !is_in_namespace("*.spring.application.name *.quarkus.application.name", dotted_words(entry.own)))
    return false;
  return ranges::none_of(entries, [](const FileEntry& other) {
    return is_in_namespace("*.application.id *.group.id *.bindings.name.group",
                           dotted_words(without_chosen_name(other.own)));
  });
}

std::string minor_version_in(std::string_view text) {
  if (text.starts_with('v')) text.remove_prefix(1);
  const std::vector<std::string> numbers = words_of(text.substr(0, text.find_first_not_of("0123456789._")), "._");
  return numbers.size() < 2 ? "" : numbers[0] + "." + numbers[1];
}

std::string engine_version_of_image(const std::string& image, const std::string& declared) {
  const std::string reference = lower_case(image.substr(0, image.find('@')));
  const std::string last = reference.substr(reference.rfind('/') + 1);
  const size_t colon = last.find(':');
  const std::string tag = colon == std::string::npos ? "latest" : last.substr(colon + 1);
  const std::string version = minor_version_in(tag);
  if (is_among(last.substr(0, colon), "flink pyflink spark spark-py pyspark kafka cp-kafka rabbitmq"))
    return version.empty() ? tag : version;
  // As in "orders:7-flink1.20" or "orders:spark-3.5.1".
  for (const std::string_view engine : {"flink", "spark"})
    if (const size_t at = tag.find(engine); at != std::string::npos) {
      const size_t number = std::min(tag.find_first_not_of("-_", at + engine.size()), tag.size());
      if (std::string named = minor_version_in(tag.substr(number)); !named.empty()) return named;
    }
  return version == declared ? version : "";
}

}  // namespace wavetank::imports

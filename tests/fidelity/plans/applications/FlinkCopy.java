// Runs a JobManager, and submits a job that copies orders. With stateful=true, they pass through keyed state.
// With rpc.delay=AFTER,LENGTH,DELAY in milliseconds, RPCs are delayed for a time that counts from the submission.
// A restarted JobManager submits the job anew, unless resubmit is `never`, or `checkpoint` to restore the latest one.
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.serialization.SimpleStringSchema;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.GlobalConfiguration;
import org.apache.flink.connector.base.DeliveryGuarantee;
import org.apache.flink.connector.kafka.sink.KafkaRecordSerializationSchema;
import org.apache.flink.connector.kafka.sink.KafkaSink;
import org.apache.flink.connector.kafka.source.KafkaSource;
import org.apache.flink.runtime.entrypoint.StandaloneSessionClusterEntrypoint;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

public final class FlinkCopy {
  private static final ObjectMapper JSON = new ObjectMapper();

  public static void main(String[] arguments) throws Exception {
    Settings settings = new Settings(arguments);
    Configuration flink = GlobalConfiguration.loadConfiguration(settings.get("config"));
    settings.of("flink.").forEach((name, value) -> flink.setString((String) name, (String) value));
    flink.setString("execution.checkpointing.dir", "file://" + System.getenv("WAVETANK_SHARED"));
    DelayingRelay relay = settings.get("rpc.delay") == null ? null : relayRpcs(flink);
    new StandaloneSessionClusterEntrypoint(flink).startCluster();
    Path shared = Path.of(System.getenv("WAVETANK_SHARED"));
    if (settings.get("resubmit") != null && !shared.resolve("submitted").toFile().createNewFile()) {
      if (settings.get("resubmit").equals("never")) Thread.currentThread().join();
      flink.setString("execution.state-recovery.path", latestCheckpoint(shared).toURI().toString());
    }

    var environment = StreamExecutionEnvironment.createRemoteEnvironment("localhost", 8081, flink);
    DataStream<String> orders = environment.fromSource(source(settings), WatermarkStrategy.noWatermarks(), "orders");
    if (settings.get("stateful").equals("true"))
      orders = orders.keyBy(order -> JSON.readTree(order).get("key").asLong()).reduce((last, next) -> next);
    orders.sinkTo(sink(settings));
    environment.executeAsync("copier");
    if (relay != null) {
      var times = Arrays.stream(settings.get("rpc.delay").split(",")).map(Long::valueOf).map(Duration::ofMillis).toList();
      relay.delay(times.get(0), times.get(1), times.get(2));
    }
    Thread.currentThread().join();
  }

  private static File latestCheckpoint(Path folder) throws Exception {
    try (var files = Files.walk(folder)) {
      return files
          .filter(file -> file.endsWith("_metadata"))
          .map(file -> file.getParent().toFile())
          .max(Comparator.comparingInt(checkpoint -> Integer.parseInt(checkpoint.getName().substring("chk-".length()))))
          .orElseThrow();
    }
  }

  private static DelayingRelay relayRpcs(Configuration flink) throws Exception {
    int port = Integer.parseInt(flink.getString("jobmanager.rpc.port", null));
    flink.setString("jobmanager.rpc.bind-port", String.valueOf(port + 1));
    return new DelayingRelay(port, port + 1);
  }

  private static KafkaSource<String> source(Settings settings) {
    return KafkaSource.<String>builder()
        .setProperties(settings.of("consumer."))
        .setTopics("orders")
        .setGroupId("copier") // its offsets show Wavetank when the job has caught up
        .setValueOnlyDeserializer(new SimpleStringSchema())
        .build();
  }

  private static KafkaSink<String> sink(Settings settings) {
    return KafkaSink.<String>builder()
        .setKafkaProducerConfig(settings.of("producer."))
        .setRecordSerializer(
            KafkaRecordSerializationSchema.builder()
                .setTopic("copies")
                .setValueSerializationSchema(new SimpleStringSchema())
                .build())
        .setDeliveryGuarantee(DeliveryGuarantee.valueOf(settings.get("guarantee")))
        .setTransactionalIdPrefix("copier")
        .build();
  }
}

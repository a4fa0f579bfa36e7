// Emits the count and the sum of each key's orders after every order, exactly once.
import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

public final class Totals {
  private static final ObjectMapper JSON = new ObjectMapper();

  public static void main(String[] arguments) {
    StreamsBuilder builder = new StreamsBuilder();
    builder.<String, String>stream("orders").groupByKey().aggregate(() -> "{}", Totals::add).toStream().to("totals");

    KafkaStreams streams = new KafkaStreams(builder.build(), settings());
    streams.setStateListener((state, _) -> {
      if (state == KafkaStreams.State.RUNNING) reportTasks(streams);
    });
    Runtime.getRuntime().addShutdownHook(new Thread(streams::close));
    streams.start();
  }

  private static Properties settings() {
    Properties settings = new Properties();
    settings.put("application.id", "totals");
    settings.put("bootstrap.servers", System.getenv("KAFKA_BOOTSTRAP_SERVERS"));
    settings.put("state.dir", System.getenv("WAVETANK_DATA"));
    settings.put("default.key.serde", Serdes.StringSerde.class);
    settings.put("default.value.serde", Serdes.StringSerde.class);
    // As in scenario.yaml.
    settings.put("processing.guarantee", "exactly_once_v2");
    settings.put("commit.interval.ms", 500);
    settings.put("session.timeout.ms", 6000);
    settings.put("heartbeat.interval.ms", 1000);
    settings.put("statestore.cache.max.bytes", 0);
    return settings;
  }

  private static String add(String key, String orderText, String totalsText) {
    JsonNode order = JSON.readTree(orderText);
    JsonNode totals = JSON.readTree(totalsText);
    return JSON.createObjectNode()
        .put("key", order.get("key").asLong())
        .put("time", order.get("time").asLong())
        .put("n", totals.path("n").asLong(0) + 1)
        .put("total", totals.path("total").asLong(0) + order.get("value").asLong())
        .toString();
  }

  /** Optional: lets a fault select `owner-of(orders/N)`. */
  private static void reportTasks(KafkaStreams streams) {
    for (var thread : streams.metadataForLocalThreads())
      for (var task : thread.activeTasks()) System.out.println("WAVETANK owns orders/" + task.taskId().partition());
  }
}

// Copies orders with Kafka Streams. With stateful=true, they pass through a store.
import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.KStream;

public final class StreamsCopy {
  public static void main(String[] arguments) {
    Settings settings = new Settings(arguments);
    StreamsBuilder builder = new StreamsBuilder();
    KStream<String, String> orders = builder.stream("orders");
    if (settings.get("stateful").equals("true")) orders = orders.groupByKey().reduce((last, next) -> next).toStream();
    orders.to("copies");

    Properties properties = settings.of("streams.");
    properties.put("application.id", "copier");
    properties.put("state.dir", System.getenv("WAVETANK_DATA"));
    properties.put("default.key.serde", Serdes.StringSerde.class);
    properties.put("default.value.serde", Serdes.StringSerde.class);
    KafkaStreams streams = new KafkaStreams(builder.build(), properties);
    // The model's instance exits after an exception, and is restarted.
    streams.setStateListener((state, previous) -> {
      if (state == KafkaStreams.State.ERROR) Runtime.getRuntime().halt(1);
    });
    Runtime.getRuntime().addShutdownHook(new Thread(streams::close));
    streams.start();
  }
}

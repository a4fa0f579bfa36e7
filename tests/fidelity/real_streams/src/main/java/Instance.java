// One instance of the measured application. System properties that start with "streams." configure it.
import java.time.Duration;
import java.util.Properties;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Suppressed;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.processor.api.FixedKeyProcessor;
import org.apache.kafka.streams.processor.api.FixedKeyProcessorContext;
import org.apache.kafka.streams.processor.api.FixedKeyRecord;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.Stores;

public class Instance {
  static final long COST_NS = 4_000_000;

  /** Takes 4 ms for each record on average, and overwrites one entry of the preloaded store. */
  static class Work implements FixedKeyProcessor<String, String, String> {
    FixedKeyProcessorContext<String, String> context;
    KeyValueStore<String, String> store;
    long oversleptNs;

    @Override
    public void init(FixedKeyProcessorContext<String, String> context) {
      this.context = context;
      store = context.getStateStore("preloaded");
    }

    @Override
    public void process(FixedKeyRecord<String, String> record) {
      long start = System.nanoTime();
      LockSupport.parkNanos(COST_NS - oversleptNs);
      oversleptNs = Math.min(oversleptNs + System.nanoTime() - start - COST_NS, 50_000_000);
      store.put(Preload.entryKey(context.recordMetadata().get().offset()), record.value());
      context.forward(record);
    }
  }

  public static void main(String[] arguments) throws Exception {
    String brokers = System.getenv("KAFKA_BOOTSTRAP_SERVERS");
    Preload.once(brokers);
    Properties settings = new Properties();
    settings.put("application.id", "measured");
    settings.put("bootstrap.servers", brokers);
    settings.put("state.dir", System.getenv("WAVETANK_DATA"));
    settings.put("default.key.serde", Serdes.StringSerde.class);
    settings.put("default.value.serde", Serdes.StringSerde.class);
    for (String name : System.getProperties().stringPropertyNames())
      if (name.startsWith("streams.")) settings.put(name.substring("streams.".length()), System.getProperty(name));

    StreamsBuilder builder = new StreamsBuilder();
    builder.addStateStore(
        Stores.keyValueStoreBuilder(Stores.persistentKeyValueStore("preloaded"), Serdes.String(), Serdes.String()));
    KStream<String, String> records = builder.<String, String>stream("in").processValues(Work::new, "preloaded");
    records.to("out");
    records.groupByKey(Grouped.with(Serdes.String(), Serdes.String()))
        .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofSeconds(10), Duration.ofSeconds(2)))
        .count()
        .suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()))
        .toStream()
        .map((window, count) -> KeyValue.pair(window.key(), count.toString()))
        .to("counts");
    new KafkaStreams(builder.build(), settings).start();
  }
}

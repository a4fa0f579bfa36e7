// Fills the changelog of the preloaded store before the application first starts.
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

class Preload {
  static final int PARTITIONS = 4;
  static final int ENTRIES = Integer.getInteger("entries");
  static final String CHANGELOG = "measured-preloaded-changelog";

  static String entryKey(long number) {
    return "e" + (1_000_000 + number % ENTRIES);
  }

  /** The first worker fills the changelog, and the others wait for it. */
  static void once(String brokers) throws Exception {
    Path done = Path.of(System.getenv("WAVETANK_SHARED"), "preloaded");
    if (System.getenv("WAVETANK_NODE").equals("worker-1") && !Files.exists(done)) {
      fill(Map.of("bootstrap.servers", brokers));
      Files.createFile(done);
    }
    while (!Files.exists(done)) Thread.sleep(100);
  }

  static void fill(Map<String, Object> kafka) throws Exception {
    try (Admin admin = Admin.create(kafka)) {
      NewTopic changelog = new NewTopic(CHANGELOG, PARTITIONS, (short) 1).configs(Map.of("cleanup.policy", "compact"));
      admin.createTopics(List.of(new NewTopic("counts", PARTITIONS, (short) 1), changelog)).all().get();
    }
    try (var producer = new KafkaProducer<>(kafka, new StringSerializer(), new StringSerializer())) {
      Random random = new Random(1);
      byte[] value = new byte[50];
      for (int entry = 0; entry < PARTITIONS * ENTRIES; entry++) {
        random.nextBytes(value);
        var sent = producer.send(
            new ProducerRecord<>(CHANGELOG, entry / ENTRIES, entryKey(entry), HexFormat.of().formatHex(value)));
        if (entry % ENTRIES == 0) sent.get(); // a new partition may not have a leader yet
      }
    }
  }
}

import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Makes the topics and writes records at a steady rate: one that comes late is followed by others sooner. */
public final class Load {
  public static void main(String[] args) throws Exception {
    String brokers = System.getProperty("brokers");
    int partitions = Integer.getInteger("partitions");
    long records = Long.getLong("records", Long.MAX_VALUE);
    double rate = Double.parseDouble(System.getProperty("rate"));

    try (Admin admin = Admin.create(Map.of("bootstrap.servers", brokers))) {
      admin.createTopics(
              List.of(new NewTopic("input", partitions, (short) 1), new NewTopic("output", partitions, (short) 1)))
          .all()
          .get();
    }
    System.out.println("topics are there");

    ByteArraySerializer serializer = new ByteArraySerializer();
    try (var producer =
        new KafkaProducer<>(Map.of("bootstrap.servers", brokers, "linger.ms", "5"), serializer, serializer)) {
      long began = System.currentTimeMillis();
      for (long sent = 0; sent < records; Thread.sleep(5)) {
        long due = Math.min(records, (long) ((System.currentTimeMillis() - began) * rate / 1000));
        for (; sent < due; ++sent) {
          long time = began + (long) (sent * 1000 / rate);
          byte[] value = ("{\"id\":" + sent + "}").getBytes();
          producer.send(new ProducerRecord<>("input", (int) (sent % partitions), time, null, value));
        }
      }
    }
  }
}

// Copies orders with Kafka's Java clients, in the poll loop that `system: kafka-consumer` models.
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

public final class JavaConsumer {
  private final Settings settings;
  private final String commit;
  private final KafkaConsumer<String, String> consumer;
  private KafkaProducer<String, String> producer;
  private volatile boolean running = true;

  private JavaConsumer(Settings settings) {
    this.settings = settings;
    commit = settings.get("commit");
    consumer = new KafkaConsumer<>(settings.of("consumer."), new StringDeserializer(), new StringDeserializer());
    openProducer();
  }

  public static void main(String[] arguments) throws Exception {
    JavaConsumer application = new JavaConsumer(new Settings(arguments));
    Thread loop = Thread.currentThread();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> application.stop(loop)));
    application.run();
  }

  private void stop(Thread loop) {
    running = false;
    try {
      loop.join();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void openProducer() {
    if (producer != null) producer.close(Duration.ZERO);
    producer = new KafkaProducer<>(settings.of("producer."), new StringSerializer(), new StringSerializer());
    if (commit.equals("transaction")) producer.initTransactions();
    producer.partitionsFor("copies");
  }

  private void run() throws Exception {
    consumer.subscribe(List.of("orders"));
    try {
      while (running) {
        ConsumerRecords<String, String> records = consumer.poll(Duration.ofMillis(100));
        if (records.isEmpty()) continue;
        if (commit.equals("transaction")) inTransaction(records);
        else outsideTransaction(records);
      }
    } finally {
      producer.close();
      consumer.close();
    }
  }

  private List<Future<?>> process(ConsumerRecords<String, String> records) throws InterruptedException {
    List<Future<?>> sends = new ArrayList<>();
    for (var record : records) {
      Thread.sleep(Long.parseLong(settings.get("call.ms")));
      sends.add(producer.send(new ProducerRecord<>("copies", record.key(), record.value())));
    }
    return sends;
  }

  private void outsideTransaction(ConsumerRecords<String, String> records) throws Exception {
    if (commit.equals("before_processing") && !committed()) {
      rewind();
      return;
    }
    List<Future<?>> sends = process(records);
    if (settings.get("await").equals("true")) {
      producer.flush();
      for (Future<?> send : sends) send.get();
    }
    if (commit.equals("after_processing")) committed();
  }

  private boolean committed() {
    try {
      consumer.commitSync();
      return true;
    } catch (CommitFailedException | RebalanceInProgressException | TimeoutException failure) {
      System.out.println("the commit failed: " + failure);
      return false;
    }
  }

  private void inTransaction(ConsumerRecords<String, String> records) throws InterruptedException {
    try {
      producer.beginTransaction();
      process(records);
      producer.sendOffsetsToTransaction(records.nextOffsets(), consumer.groupMetadata());
      producer.commitTransaction();
    } catch (KafkaException failure) {
      System.out.println("the transaction failed: " + failure);
      try {
        producer.abortTransaction();
      } catch (KafkaException | IllegalStateException fenced) {
        openProducer();
      }
      rewind();
    }
  }

  private void rewind() throws InterruptedException {
    consumer.committed(consumer.assignment())
        .forEach((partition, offset) -> consumer.seek(partition, offset == null ? 0 : offset.offset()));
    Thread.sleep(100);
  }
}

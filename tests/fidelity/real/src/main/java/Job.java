import java.io.FileWriter;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.functions.AggregateFunction;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.api.common.functions.RichMapFunction;
import org.apache.flink.api.common.functions.RuntimeContext;
import org.apache.flink.api.common.serialization.SimpleStringSchema;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.java.tuple.Tuple2;
import org.apache.flink.api.java.tuple.Tuple3;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.GlobalConfiguration;
import org.apache.flink.configuration.RestOptions;
import org.apache.flink.connector.base.DeliveryGuarantee;
import org.apache.flink.connector.kafka.sink.KafkaRecordSerializationSchema;
import org.apache.flink.connector.kafka.sink.KafkaSink;
import org.apache.flink.connector.kafka.source.KafkaSource;
import org.apache.flink.connector.kafka.source.enumerator.initializer.OffsetsInitializer;
import org.apache.flink.connector.kafka.source.reader.deserializer.KafkaRecordDeserializationSchema;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.functions.windowing.ProcessWindowFunction;
import org.apache.flink.streaming.api.windowing.assigners.TumblingEventTimeWindows;
import org.apache.flink.streaming.api.windowing.windows.TimeWindow;
import org.apache.flink.util.Collector;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Counts records of each key in windows, from Kafka to Kafka, exactly once. Settings are properties of the process. */
public final class Job {
  public static void main(String[] args) throws Exception {
    String brokers = System.getProperty("brokers");
    long costNanos = Long.getLong("cost_ns");

    // Checkpoints and restarts are settings of the job, which it has from the same file as the cluster.
    Configuration settings = GlobalConfiguration.loadConfiguration(System.getProperty("config"));
    StreamExecutionEnvironment environment =
        StreamExecutionEnvironment.createRemoteEnvironment("localhost", settings.get(RestOptions.PORT), settings);
    environment.setParallelism(Integer.getInteger("partitions"));

    KafkaSource<Tuple3<Integer, Long, Integer>> source =
        KafkaSource.<Tuple3<Integer, Long, Integer>>builder()
            .setBootstrapServers(brokers)
            .setTopics(System.getProperty("source"))
            .setGroupId("job")
            .setStartingOffsets(OffsetsInitializer.earliest())
            .setDeserializer(new PlaceAndKey())
            .build();
    KafkaSink<String> sink =
        KafkaSink.<String>builder()
            .setBootstrapServers(brokers)
            .setRecordSerializer(
                KafkaRecordSerializationSchema.builder()
                    .setTopic(System.getProperty("sink"))
                    .setValueSerializationSchema(new SimpleStringSchema())
                    .build())
            .setDeliveryGuarantee(DeliveryGuarantee.EXACTLY_ONCE)
            .setTransactionalIdPrefix("job")
            .setProperty("transaction.timeout.ms", "600000")
            .build();

    environment
        .fromSource(source, WatermarkStrategy.forMonotonousTimestamps(), "source")
        .map(new HandOn(costNanos, System.getProperty("progress")))
        .name("progress")
        .keyBy(key -> key)
        .window(TumblingEventTimeWindows.of(Duration.ofMillis(Long.getLong("window_ms"))))
        .aggregate(
            new Count(costNanos, Integer.getInteger("state_bytes")),
            new Row(),
            Types.TUPLE(Types.LONG, Types.PRIMITIVE_ARRAY(Types.BYTE)),
            Types.STRING,
            Types.STRING)
        .name("window")
        .sinkTo(sink)
        .name("sink");
    environment.executeAsync("measured");
  }

  /**
   * Work that costs time and hardly a core, since two cores carry a whole cluster. It is done in portions; the core's
   * time that Flink itself has needed for a record is part of its cost, up to the property `own_ns` (default: all of
   * it). CPU time beyond that limit, such as that of a cold JVM or of a checkpoint, slows the task.
   */
  private static final class Work implements java.io.Serializable {
    private static final long PORTION = 4_000_000;
    private static final long MOST_CREDIT = 50_000_000;
    private final long cost;
    private final long mostOwn = Long.getLong("own_ns", Integer.MAX_VALUE);
    private final CpuSamples samples;
    private long records;
    private long owed;
    private long used;

    Work(long cost, String task) {
      this.cost = cost;
      this.samples = new CpuSamples(System.getProperty("cpu"), task);
    }

    void one() {
      owed += cost;
      ++records;
      if (owed < PORTION) return;
      long before = used;
      used = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
      if (before > 0) owed -= Math.min(used - before, mostOwn * records);
      samples.add(records, used);
      records = 0;
      long began = System.nanoTime();
      if (owed > 0) LockSupport.parkNanos(owed);
      // Whoever slept too long works less next time; but not after a pause of the whole process.
      owed = Math.max(owed - (System.nanoTime() - began), -MOST_CREDIT);
    }
  }

  /** Partition, offset and key of each record. */
  private static final class PlaceAndKey implements KafkaRecordDeserializationSchema<Tuple3<Integer, Long, Integer>> {
    @Override
    public void deserialize(ConsumerRecord<byte[], byte[]> record, Collector<Tuple3<Integer, Long, Integer>> out) {
      out.collect(Tuple3.of(record.partition(), record.offset(), Integer.parseInt(new String(record.key()))));
    }

    @Override
    public TypeInformation<Tuple3<Integer, Long, Integer>> getProducedType() {
      return Types.TUPLE(Types.INT, Types.LONG, Types.INT);
    }
  }

  /** Hands keys on, and writes 20 times a second how far it is: what Flink's metrics tell is seconds old. */
  private static final class HandOn extends RichMapFunction<Tuple3<Integer, Long, Integer>, Integer> {
    private static final long EVERY_MS = 50;
    private final Work work;
    private final String folder;
    private final String source = System.getProperty("source");
    private transient Map<Integer, Long> written;
    private transient FileWriter file;
    private transient int attempt;

    HandOn(long cost, String folder) {
      this.work = new Work(cost, "source");
      this.folder = folder;
    }

    @Override
    public void open(OpenContext context) throws IOException {
      attempt = getRuntimeContext().getTaskInfo().getAttemptNumber();
      reportOwner(source, getRuntimeContext());
      written = new HashMap<>();
      file = new FileWriter(folder + "/" + getRuntimeContext().getTaskInfo().getIndexOfThisSubtask(), true);
    }

    @Override
    public Integer map(Tuple3<Integer, Long, Integer> record) throws IOException {
      work.one();
      long now = System.currentTimeMillis();
      if (now - written.getOrDefault(record.f0, 0L) >= EVERY_MS) {
        written.put(record.f0, now);
        file.write(now + " " + attempt + " " + record.f0 + " " + (record.f1 + 1) + "\n");
        file.flush();
      }
      return record.f2;
    }

    @Override
    public void close() throws IOException {
      if (file != null) file.close();
    }
  }

  private static void reportOwner(String operator, RuntimeContext task) {
    System.out.println("WAVETANK owns " + operator + "/" + task.getTaskInfo().getIndexOfThisSubtask());
  }

  /** A window's count as the row that Wavetank expects. */
  private static final class Row extends ProcessWindowFunction<String, String, Integer, TimeWindow> {
    private final String operator = System.getProperty("operator");

    @Override
    public void open(OpenContext context) {
      reportOwner(operator, getRuntimeContext());
    }

    @Override
    public void process(Integer key, Context context, Iterable<String> count, Collector<String> out) {
      long end = context.window().getEnd();
      out.collect("{\"key\":" + key + ",\"window_end\":" + end + ",\"value\":" + count.iterator().next() + "}");
    }
  }

  /** A count, and as much state beside it as the scenario's keys stand for. */
  private static final class Count implements AggregateFunction<Integer, Tuple2<Long, byte[]>, String> {
    private final Work work;
    private final int stateBytes;

    Count(long cost, int stateBytes) {
      this.work = new Work(cost, "window");
      this.stateBytes = stateBytes;
    }

    @Override
    public Tuple2<Long, byte[]> createAccumulator() {
      return Tuple2.of(0L, new byte[stateBytes]);
    }

    @Override
    public Tuple2<Long, byte[]> add(Integer key, Tuple2<Long, byte[]> count) {
      work.one();
      count.f0++;
      return count;
    }

    @Override
    public String getResult(Tuple2<Long, byte[]> count) {
      return count.f0.toString();
    }

    @Override
    public Tuple2<Long, byte[]> merge(Tuple2<Long, byte[]> one, Tuple2<Long, byte[]> other) {
      one.f0 += other.f0;
      return one;
    }
  }
}

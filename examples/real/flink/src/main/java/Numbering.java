// Numbers the orders of each key, from Kafka to Kafka, exactly once.
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.api.common.functions.RichMapFunction;
import org.apache.flink.api.common.serialization.SimpleStringSchema;
import org.apache.flink.api.common.state.ValueState;
import org.apache.flink.api.common.state.ValueStateDescriptor;
import org.apache.flink.connector.base.DeliveryGuarantee;
import org.apache.flink.connector.kafka.sink.KafkaRecordSerializationSchema;
import org.apache.flink.connector.kafka.sink.KafkaSink;
import org.apache.flink.connector.kafka.source.KafkaSource;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

public final class Numbering {
  private static final ObjectMapper JSON = new ObjectMapper();

  static void submit(StreamExecutionEnvironment environment) throws Exception {
    String brokers = System.getenv("KAFKA_BOOTSTRAP_SERVERS");
    KafkaSource<String> orders =
        KafkaSource.<String>builder()
            .setBootstrapServers(brokers)
            .setTopics("orders")
            .setGroupId("numbering") // its offsets show Wavetank when the job has caught up
            .setValueOnlyDeserializer(new SimpleStringSchema())
            .build();
    KafkaSink<String> numbered =
        KafkaSink.<String>builder()
            .setBootstrapServers(brokers)
            .setRecordSerializer(
                KafkaRecordSerializationSchema.builder()
                    .setTopic("numbered")
                    .setValueSerializationSchema(new SimpleStringSchema())
                    .build())
            .setDeliveryGuarantee(DeliveryGuarantee.EXACTLY_ONCE)
            .setTransactionalIdPrefix("numbering")
            .setProperty("transaction.timeout.ms", "900000") // as in scenario.yaml
            .build();

    environment
        .fromSource(orders, WatermarkStrategy.noWatermarks(), "orders")
        .keyBy(order -> JSON.readTree(order).get("key").asLong())
        .map(new NextNumber())
        .name("number")
        .sinkTo(numbered);
    environment.executeAsync("numbering");
  }

  private static final class NextNumber extends RichMapFunction<String, String> {
    private transient ValueState<Long> count;

    @Override
    public void open(OpenContext context) {
      count = getRuntimeContext().getState(new ValueStateDescriptor<>("count", Long.class));
      // Optional: lets a fault select `owner-of(number/N)`.
      System.out.println("WAVETANK owns number/" + getRuntimeContext().getTaskInfo().getIndexOfThisSubtask());
    }

    @Override
    public String map(String order) throws IOException {
      long number = count.value() == null ? 1 : count.value() + 1;
      count.update(number);
      return JSON.createObjectNode().put("id", JSON.readTree(order).get("id").asLong()).put("number", number).toString();
    }
  }
}

// Numbers each customer's orders. The mistake: the operator with the counts has no uid, so its id depends on the graph.
import java.io.IOException;
import java.util.List;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.api.common.functions.RichMapFunction;
import org.apache.flink.api.common.state.ValueState;
import org.apache.flink.api.common.state.ValueStateDescriptor;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

public final class MissingUid {
  public static void main(String[] arguments) throws Exception {
    List<String> flags = List.of(arguments);
    var environment = StreamExecutionEnvironment.getExecutionEnvironment();
    DataStream<String> orders = environment
        .fromSource(Topics.source("orders").build(), WatermarkStrategy.noWatermarks(), "orders")
        .uid("orders");
    if (flags.contains("--filter")) orders = orders.filter(order -> Json.parse(order).has("customer")).name("valid");
    var numbered = orders.keyBy(order -> Json.parse(order).get("customer").asText()).map(new Count()).name("number");
    if (flags.contains("--previous-id")) numbered.uid("number").setUidHash(flags.get(flags.indexOf("--previous-id") + 1));
    numbered.sinkTo(Topics.sink("numbered").build()).uid("numbered");
    environment.execute("missing-uid");
  }

  private static final class Count extends RichMapFunction<String, String> {
    private transient ValueState<Long> count;

    @Override
    public void open(OpenContext context) {
      count = getRuntimeContext().getState(new ValueStateDescriptor<>("count", Long.class));
    }

    @Override
    public String map(String record) throws IOException {
      long number = count.value() == null ? 1 : count.value() + 1;
      count.update(number);
      return Json.parse(record).put("number", number).toString();
    }
  }
}

// A topology in one process: a Kafka spout, a bolt that extracts each order, and a bolt that posts it to a service.
// The first bolt does not anchor its tuples, so a failed call is never replayed. With --anchor, it is.
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.apache.storm.Config;
import org.apache.storm.LocalCluster;
import org.apache.storm.generated.StormTopology;
import org.apache.storm.kafka.spout.KafkaSpout;
import org.apache.storm.kafka.spout.KafkaSpoutConfig;
import org.apache.storm.shade.net.minidev.json.JSONValue;
import org.apache.storm.task.OutputCollector;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.topology.BasicOutputCollector;
import org.apache.storm.topology.FailedException;
import org.apache.storm.topology.OutputFieldsDeclarer;
import org.apache.storm.topology.TopologyBuilder;
import org.apache.storm.topology.base.BaseBasicBolt;
import org.apache.storm.topology.base.BaseRichBolt;
import org.apache.storm.tuple.Fields;
import org.apache.storm.tuple.Tuple;
import org.apache.storm.tuple.Values;

public final class Shipping {
  static final class Extract extends BaseRichBolt {
    private final boolean anchor;
    private OutputCollector collector;

    Extract(boolean anchor) {
      this.anchor = anchor;
    }

    @Override
    public void prepare(Map<String, Object> config, TopologyContext context, OutputCollector collector) {
      this.collector = collector;
    }

    @Override
    public void execute(Tuple record) {
      Values order = new Values(record.getStringByField("value"));
      if (anchor) {
        collector.emit(record, order);
      } else {
        collector.emit(order);
      }
      collector.ack(record);
    }

    @Override
    public void declareOutputFields(OutputFieldsDeclarer declarer) {
      declarer.declare(new Fields("order"));
    }
  }

  /** A basic bolt acknowledges its tuple when execute() returns, and fails it on a FailedException. */
  static final class Post extends BaseBasicBolt {
    @Override
    public void execute(Tuple order, BasicOutputCollector collector) {
      try {
        var call = (HttpURLConnection) URI.create("http://shipping:8000/shipments").toURL().openConnection();
        call.setConnectTimeout(5000);
        call.setReadTimeout(5000);
        call.setDoOutput(true);
        call.getOutputStream().write(order.getString(0).getBytes(StandardCharsets.UTF_8));
        call.getInputStream().close();
      } catch (IOException error) {
        throw new FailedException(error);
      }
    }

    @Override
    public void declareOutputFields(OutputFieldsDeclarer declarer) {}
  }

  public static void main(String[] arguments) throws Exception {
    var orders =
        KafkaSpoutConfig.builder("kafka:9092", "orders")
            .setProp("group.id", "shipping")
            .setOffsetCommitPeriodMs(1000)
            .build();
    TopologyBuilder topology = new TopologyBuilder();
    topology.setSpout("orders", new KafkaSpout<>(orders));
    topology.setBolt("extract", new Extract(List.of(arguments).contains("--anchor"))).shuffleGrouping("orders");
    topology.setBolt("post", new Post()).shuffleGrouping("extract");
    // By default, an idle executor wakes up every millisecond, which costs CPU time in a long run.
    Config config = new Config();
    config.put(Config.TOPOLOGY_BOLT_WAIT_PROGRESSIVE_LEVEL2_COUNT, 0);
    config.put(Config.TOPOLOGY_BOLT_WAIT_PROGRESSIVE_LEVEL3_SLEEP_MILLIS, 50);
    config.put(Config.TOPOLOGY_SPOUT_WAIT_PROGRESSIVE_LEVEL3_SLEEP_MILLIS, 50);
    submitLocally(config, topology.createTopology());
    Thread.currentThread().join();
  }

  /** A pause of this process also freezes its Nimbus and ZooKeeper, from which a plain LocalCluster does not recover. */
  static void submitLocally(Config config, StormTopology topology) throws Exception {
    var cluster = new LocalCluster.Builder().withDaemonConf(Config.TOPOLOGY_ENABLE_MESSAGE_TIMEOUTS, true);
    // A local supervisor kills a worker whose heartbeat is late, but cannot start it again.
    for (String heartbeat : List.of("supervisor.worker", "nimbus.task", "nimbus.supervisor")) {
      cluster.withDaemonConf(heartbeat + ".timeout.secs", 86_400);
    }
    // Nimbus resumes its leadership only if it has each topology's jar, and LocalCluster.submitTopology() gives it none.
    String emptyJar = Files.createTempFile("topology", ".jar").toString();
    cluster.build().getNimbus().submitTopology("shipping", emptyJar, JSONValue.toJSONString(config), topology);
  }
}

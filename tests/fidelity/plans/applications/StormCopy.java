// The Kafka spout and the Kafka bolt in a LocalCluster, with the default timeouts of a topology.
import java.util.Properties;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.storm.Config;
import org.apache.storm.LocalCluster;
import org.apache.storm.kafka.bolt.KafkaBolt;
import org.apache.storm.kafka.bolt.mapper.FieldNameBasedTupleToKafkaMapper;
import org.apache.storm.kafka.spout.KafkaSpout;
import org.apache.storm.kafka.spout.KafkaSpoutConfig;
import org.apache.storm.topology.TopologyBuilder;

public final class StormCopy {
  private static final String BROKERS = System.getenv("KAFKA_BOOTSTRAP_SERVERS");

  public static void main(String[] arguments) throws Exception {
    Properties producer = new Properties();
    producer.put("bootstrap.servers", BROKERS);
    producer.put("key.serializer", StringSerializer.class.getName());
    producer.put("value.serializer", StringSerializer.class.getName());
    var bolt =
        new KafkaBolt<String, String>()
            .withProducerProperties(producer)
            .withTopicSelector("results")
            .withTupleToKafkaMapper(new FieldNameBasedTupleToKafkaMapper<>("key", "value"));
    var spout = KafkaSpoutConfig.builder(BROKERS, "records").setProp("group.id", "copy").build();
    TopologyBuilder topology = new TopologyBuilder();
    topology.setSpout("records", new KafkaSpout<>(spout));
    topology.setBolt("results", bolt).shuffleGrouping("records");
    // An idle executor would wake up every millisecond.
    Config config = new Config();
    config.put(Config.TOPOLOGY_BOLT_WAIT_PROGRESSIVE_LEVEL2_COUNT, 0);
    config.put(Config.TOPOLOGY_BOLT_WAIT_PROGRESSIVE_LEVEL3_SLEEP_MILLIS, 50);
    config.put(Config.TOPOLOGY_SPOUT_WAIT_PROGRESSIVE_LEVEL3_SLEEP_MILLIS, 50);
    // A pause of this process also freezes its ZooKeeper. A LocalCluster that loses that connection stops its topology.
    new LocalCluster.Builder()
        .withDaemonConf(Config.TOPOLOGY_ENABLE_MESSAGE_TIMEOUTS, true)
        .withDaemonConf(Config.STORM_ZOOKEEPER_SESSION_TIMEOUT, 40_000)
        .build()
        .submitTopology("copy", config, topology.createTopology());
    Thread.currentThread().join();
  }
}

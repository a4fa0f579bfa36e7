// Starts a Flink cluster on loopback from a configuration folder, runs a job on it, and prints the values in effect as
// NAME=VALUE lines. The same source compiles against Flink 1.12 to 2.x. Usage: EffectiveConfig FOLDER
import java.net.URL;
import java.time.Duration;
import java.util.Scanner;
import org.apache.flink.api.common.functions.FilterFunction;
import org.apache.flink.configuration.ConfigOption;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.GlobalConfiguration;
import org.apache.flink.configuration.MemorySize;
import org.apache.flink.configuration.TaskManagerOptions;
import org.apache.flink.runtime.jobgraph.JobGraph;
import org.apache.flink.runtime.minicluster.MiniCluster;
import org.apache.flink.runtime.minicluster.MiniClusterConfiguration;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

public class EffectiveConfig {
  /** Options that the REST API does not report. They are read through the constants that Flink itself uses. */
  static final String[] OPTIONS = {
    "CheckpointingOptions.MAX_RETAINED_CHECKPOINTS",
    "CheckpointingOptions.INCREMENTAL_CHECKPOINTS",
    "HeartbeatManagerOptions.HEARTBEAT_INTERVAL",
    "HeartbeatManagerOptions.HEARTBEAT_TIMEOUT",
    "HeartbeatManagerOptions.HEARTBEAT_RPC_FAILURE_THRESHOLD",
    "TaskManagerOptions.MEMORY_SEGMENT_SIZE",
    "TaskManagerOptions.TASK_MANAGER_LOAD_BALANCE_MODE",
    "ClusterOptions.EVENLY_SPREAD_OUT_SLOTS_STRATEGY",
    "JobManagerOptions.SLOT_REQUEST_TIMEOUT",
    "ResourceManagerOptions.STANDALONE_CLUSTER_STARTUP_PERIOD_TIME",
  };

  public static class DropSlowly implements FilterFunction<Long> {
    @Override
    public boolean filter(Long value) throws InterruptedException {
      Thread.sleep(20);
      return false;
    }
  }

  static void printOption(Configuration configuration, String name) throws Exception {
    String[] parts = name.split("\\.");
    ConfigOption<?> option;
    try {
      Class<?> options = Class.forName("org.apache.flink.configuration." + parts[0]);
      option = (ConfigOption<?>) options.getField(parts[1]).get(null);
    } catch (NoSuchFieldException notInThisVersion) {
      return;
    }
    Object value = configuration.get(option);
    if (value instanceof Duration) value = ((Duration) value).toMillis();
    if (value instanceof MemorySize) value = ((MemorySize) value).getBytes();
    System.out.println(parts[1] + "=" + value);
  }

  static String get(MiniCluster cluster, String path) throws Exception {
    URL url = new URL("http", "127.0.0.1", cluster.getRestAddress().get().getPort(), path);
    try (Scanner answer = new Scanner(url.openStream(), "UTF-8")) {
      return answer.useDelimiter("\\A").next();
    }
  }

  static void run(String folder) throws Exception {
    Configuration configuration = GlobalConfiguration.loadConfiguration(folder);
    MiniCluster cluster =
        new MiniCluster(
            new MiniClusterConfiguration.Builder()
                .setConfiguration(configuration)
                .setNumTaskManagers(1)
                .setNumSlotsPerTaskManager(configuration.get(TaskManagerOptions.NUM_TASK_SLOTS))
                .build());
    cluster.start();
    StreamExecutionEnvironment env = new StreamExecutionEnvironment(configuration);
    env.fromSequence(0, Long.MAX_VALUE - 1).filter(new DropSlowly()).print();
    System.out.println("buffer_timeout=" + env.getBufferTimeout());
    System.out.println("watermark_interval=" + env.getConfig().getAutoWatermarkInterval());
    JobGraph graph = env.getStreamGraph().getJobGraph();
    cluster.submitJob(graph).get();
    for (int i = 0; !cluster.getJobStatus(graph.getJobID()).get().name().equals("RUNNING"); i++) {
      if (i == 600) throw new IllegalStateException("the job does not start");
      Thread.sleep(100);
    }
    String job = "/jobs/" + graph.getJobID();
    System.out.println("checkpoints=" + get(cluster, job + "/checkpoints/config"));
    System.out.println("job=" + get(cluster, job));
    System.out.println("max_parallelism=" + graph.getVerticesAsArray()[0].getMaxParallelism());
    for (int i = 0; i < 600 && get(cluster, "/overview").contains("\"taskmanagers\":0"); i++) Thread.sleep(100);
    System.out.println("overview=" + get(cluster, "/overview"));
    for (String name : OPTIONS) printOption(configuration, name);
    cluster.close();
  }

  public static void main(String[] arguments) {
    int status = 0;
    try {
      run(arguments[0]);
    } catch (Throwable error) {
      error.printStackTrace();
      status = 1;
    }
    System.exit(status);
  }
}

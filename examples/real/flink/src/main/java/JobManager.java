// Runs the JobManager of a session cluster, and submits the job to it.
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.GlobalConfiguration;
import org.apache.flink.runtime.entrypoint.StandaloneSessionClusterEntrypoint;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

public final class JobManager {
  public static void main(String[] arguments) throws Exception {
    Configuration settings = GlobalConfiguration.loadConfiguration(".");
    settings.setString("execution.checkpointing.dir", "file://" + System.getenv("WAVETANK_SHARED"));
    new StandaloneSessionClusterEntrypoint(settings).startCluster();
    Numbering.submit(StreamExecutionEnvironment.createRemoteEnvironment("localhost", 8081, settings));
    Thread.currentThread().join();
  }
}

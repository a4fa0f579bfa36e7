import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import org.apache.flink.configuration.GlobalConfiguration;
import org.apache.flink.runtime.entrypoint.StandaloneSessionClusterEntrypoint;

/** A JobManager that runs the class in the property `job` as soon as `workers` TaskManagers have registered. */
public final class Coordinator {
  public static void main(String[] args) throws Exception {
    // Flink's threads would keep the process alive after a failed submission.
    Thread.currentThread().setUncaughtExceptionHandler((thread, error) -> {
      error.printStackTrace();
      System.exit(1);
    });
    new StandaloneSessionClusterEntrypoint(GlobalConfiguration.loadConfiguration(System.getProperty("config")))
        .startCluster();
    while (registered() < Integer.getInteger("workers")) Thread.sleep(500);
    System.setProperty("brokers", System.getenv("KAFKA_BOOTSTRAP_SERVERS"));
    Class.forName(System.getProperty("job")).getMethod("main", String[].class).invoke(null, (Object) args);
    Thread.currentThread().join();
  }

  private static int registered() {
    try (var overview = URI.create("http://localhost:8081/overview").toURL().openStream()) {
      return new ObjectMapper().readTree(overview).get("taskmanagers").asInt();
    } catch (IOException starting) {
      return 0;
    }
  }
}

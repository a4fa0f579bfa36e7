// A query in local mode that copies a topic every 5 s, with default timeouts.
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.streaming.Trigger;

public final class SparkCopy {
  private static final String BROKERS = System.getenv("KAFKA_BOOTSTRAP_SERVERS");

  public static void main(String[] arguments) throws Exception {
    SparkSession spark = SparkSession.builder().master("local[2]").config("spark.ui.enabled", false).getOrCreate();
    spark
        .readStream()
        .format("kafka")
        .option("kafka.bootstrap.servers", BROKERS)
        .option("subscribe", "records")
        .option("startingOffsets", "earliest")
        .load()
        .select("key", "value")
        .writeStream()
        .format("kafka")
        .option("kafka.bootstrap.servers", BROKERS)
        .option("topic", "results")
        .option("checkpointLocation", System.getenv("WAVETANK_SHARED") + "/remote/checkpoints")
        .trigger(Trigger.ProcessingTime("5 seconds"))
        .start()
        .awaitTermination();
  }
}

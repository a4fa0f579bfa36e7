// A Structured Streaming query whose foreachBatch appends each micro-batch to PostgreSQL. After a crash, Spark runs its
// last batch again, and the rows are appended twice. With --by-batch-id, the same transaction records the batch's id.
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import org.apache.spark.api.java.function.VoidFunction2;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.streaming.Trigger;

public final class Invoices {
  private static boolean isNewBatch(Connection database, long batchId) throws SQLException {
    PreparedStatement insert = database.prepareStatement("INSERT INTO batches VALUES (?) ON CONFLICT DO NOTHING");
    insert.setLong(1, batchId);
    return insert.executeUpdate() == 1;
  }

  private static void append(List<Row> orders, long batchId, boolean byBatchId) throws SQLException {
    try (Connection database = DriverManager.getConnection("jdbc:postgresql://db/postgres?user=postgres")) {
      database.setAutoCommit(false);
      if (byBatchId && !isNewBatch(database, batchId)) return;
      PreparedStatement insert = database.prepareStatement("INSERT INTO invoices VALUES (?, ?)");
      for (Row order : orders) {
        insert.setString(1, order.getString(0));
        insert.setLong(2, order.getLong(1));
        insert.addBatch();
      }
      insert.executeBatch();
      database.commit();
    }
  }

  public static void main(String[] arguments) throws Exception {
    boolean byBatchId = List.of(arguments).contains("--by-batch-id");
    VoidFunction2<Dataset<Row>, Long> sink = (batch, batchId) -> append(batch.collectAsList(), batchId, byBatchId);
    SparkSession spark = SparkSession.builder().master("local[2]").config("spark.ui.enabled", false).getOrCreate();
    spark
        .readStream()
        .format("kafka")
        .option("kafka.bootstrap.servers", "kafka:9092")
        .option("subscribe", "orders")
        .option("startingOffsets", "earliest")
        .load()
        .selectExpr("from_json(cast(value AS string), 'id string, cents long') AS parsed")
        .select("parsed.*")
        .writeStream()
        .foreachBatch(sink)
        .option("checkpointLocation", System.getenv("WAVETANK_SHARED") + "/remote/checkpoints")
        .trigger(Trigger.ProcessingTime("2 seconds"))
        .start()
        .awaitTermination();
  }
}

// Relays TCP connections between two local ports, and delays both directions for a time. A real run's `delay` fault
// reaches only Kafka's messages, so this relay does the same for Flink's RPCs.
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

final class DelayingRelay {
  private record Window(Instant from, Instant until, Duration delay) {}

  private volatile Window window = new Window(Instant.MIN, Instant.MIN, Duration.ZERO);

  DelayingRelay(int port, int targetPort) throws IOException {
    ServerSocket server = new ServerSocket(port);
    new Thread(() -> accept(server, targetPort)).start();
  }

  void delay(Duration after, Duration length, Duration delay) {
    Instant from = Instant.now().plus(after);
    window = new Window(from, from.plus(length), delay);
  }

  private void accept(ServerSocket server, int targetPort) {
    while (true) {
      try {
        Socket client = server.accept();
        try {
          Socket target = new Socket("localhost", targetPort);
          new Thread(() -> forward(client, target)).start();
          new Thread(() -> forward(target, client)).start();
        } catch (IOException refused) {
          client.close();
        }
      } catch (IOException error) {
        throw new IllegalStateException(error);
      }
    }
  }

  private void forward(Socket from, Socket to) {
    ExecutorService writer = Executors.newSingleThreadExecutor();
    byte[] buffer = new byte[1 << 16];
    try (from; to) {
      for (int size; (size = from.getInputStream().read(buffer)) > 0; ) {
        byte[] data = Arrays.copyOf(buffer, size);
        Instant due = dueTime();
        writer.submit(() -> {
          Thread.sleep(Math.max(Duration.between(Instant.now(), due).toMillis(), 0));
          to.getOutputStream().write(data);
          return null;
        });
      }
    } catch (IOException closed) {
      // Both sockets are closed now, which is how the peers learn of it.
    } finally {
      writer.shutdown();
    }
  }

  private Instant dueTime() {
    Instant now = Instant.now();
    Window current = window;
    return now.isAfter(current.from()) && now.isBefore(current.until()) ? now.plus(current.delay()) : now;
  }
}

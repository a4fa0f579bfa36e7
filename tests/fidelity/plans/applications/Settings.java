// An application's arguments: NAME=VALUE for the code's choices, and consumer.NAME=VALUE and so on for its clients.
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;

final class Settings {
  private final Map<String, String> values = new HashMap<>();

  Settings(String[] arguments) {
    for (String argument : arguments) {
      String[] pair = argument.split("=", 2);
      values.put(pair[0], pair[1].replace("NODE", System.getenv("WAVETANK_NODE")));
    }
  }

  String get(String name) {
    return values.get(name);
  }

  /** The settings whose names begin with the prefix, without it, and the brokers' address. */
  Properties of(String prefix) {
    Properties properties = new Properties();
    properties.put("bootstrap.servers", System.getenv("KAFKA_BOOTSTRAP_SERVERS"));
    values.forEach((name, value) -> {
      if (name.startsWith(prefix)) properties.put(name.substring(prefix.length()), value);
    });
    return properties;
  }
}

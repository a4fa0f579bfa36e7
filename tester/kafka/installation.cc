// Kafka runs from its jars, so a distribution and a folder of Maven packages both work.
#include "tester/kafka/installation.h"

#include <fmt/format.h>
#include <unistd.h>

#include <cstdlib>

#include "base/escape.h"
#include "base/io/output_file.h"
#include "base/io/programs.h"
#include "base/ranges.h"
#include "tester/host/sandbox.h"
#include "tester/kafka/java.h"
#include "wavetank/hash.h"

namespace wavetank::tester {
namespace {

constexpr std::string_view kInstalledKafka = "4.0.2";
constexpr int kOldestJava = 17;

constexpr std::string_view kMavenPom = R"(<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>wavetank</groupId><artifactId>installation</artifactId><version>1</version><packaging>pom</packaging>
  {}
</project>
)";

/// These replace the global settings, so a mirror in the user's own settings still applies.
constexpr std::string_view kOnlyMavenCentral = R"(<settings><mirrors><mirror>
  <id>only-central</id><mirrorOf>*,!central</mirrorOf><url>file:///unused</url><blocked>true</blocked>
</mirror></mirrors></settings>
)";

std::filesystem::path cached_kafka() { return cache_folder() / fmt::format("kafka-{}", kInstalledKafka); }

bool has_maven() { return !io::find_program("mvn").empty(); }

Result<std::string> copy_maven_dependencies(const std::string& name, const std::string& elements,
                                            const std::filesystem::path& folder, bool only_central) {
  std::filesystem::path home = folder.parent_path();
  std::error_code error;
  if (std::filesystem::exists(folder, error)) return home;
  if (!has_maven())
    return missing_piece(fmt::format("installing {} needs Maven, and there is no `mvn` on the PATH", name),
                         "sudo apt-get install maven");
  std::filesystem::create_directories(home, error);
  Result<void> written = io::write_file(home / "pom.xml", fmt::format(kMavenPom, elements));
  if (written && only_central) written = io::write_file(home / "settings.xml", kOnlyMavenCentral);
  if (!written) return std::unexpected(written.error());
  // The folder gets its name only when it is complete. Without `noreset`, Maven writes escape codes even into a file.
  const std::string command = fmt::format(
      "cd {} && mvn --batch-mode --quiet -Djansi.noreset=true {}dependency:copy-dependencies -DoutputDirectory=partial "
      ">&2 && mv partial {}",
      escape::shell(home.string()), only_central ? "--global-settings settings.xml " : "", folder.filename().string());
  if (std::system(command.c_str()) != 0)
    return missing_piece("Maven could not download " + name, "its messages are above");
  return home;
}

}  // namespace

std::unexpected<Error> missing_piece(std::string message, std::string hint) {
  return std::unexpected(Error{ErrorCode::kInvalid, std::move(message), std::move(hint)});
}

std::filesystem::path cache_folder() {
  const std::string cache = io::environment_variable("XDG_CACHE_HOME");
  return std::filesystem::path(cache.empty() ? io::environment_variable("HOME") + "/.cache" : cache) / "wavetank";
}

std::vector<std::string> jars_in(const std::string& folder) {
  std::vector<std::string> jars;
  std::error_code ignored;
  for (const auto& entry : std::filesystem::directory_iterator(folder, ignored))
    if (entry.path().extension() == ".jar") jars.push_back(entry.path());
  ranges::stable_sort(jars);
  return jars;
}

Result<std::string> find_java() {
  const std::string home = io::environment_variable("JAVA_HOME");
  std::string java = io::find_program("java", home.empty() ? io::environment_variable("PATH") : home + "/bin");
  const std::string hint = "sudo apt-get install default-jre-headless";
  if (java.empty())
    return missing_piece(home.empty() ? "Kafka needs Java, and there is no `java` on the PATH"
                                      : "Kafka needs Java, and JAVA_HOME has no bin/java",
                         hint);
  if (const int version = java_version(java); version != 0 && version < kOldestJava)
    return missing_piece(fmt::format("Kafka needs Java {} or later, and {} is older", kOldestJava, java),
                         java_advice({kOldestJava}));
  return java;
}

Result<KafkaInstallation> find_kafka(std::string home) {
  const std::string hint = fmt::format(
      "{}wavetank test --install-kafka\nor unpack Apache Kafka 4, and name its folder with --kafka-home or KAFKA_HOME",
      has_maven() ? "" : "sudo apt-get install maven\n");
  std::error_code error;
  if (home.empty()) home = io::environment_variable("KAFKA_HOME");
  if (home.empty() && std::filesystem::exists(cached_kafka() / "libs", error)) home = cached_kafka();
  if (home.empty()) return missing_piece("a real run needs Kafka", hint);
  KafkaInstallation found{.libraries = std::filesystem::absolute(home) / "libs"};
  std::string clients;
  for (const auto& entry : std::filesystem::directory_iterator(found.libraries, error)) {
    const std::string name = entry.path().extension() == ".jar" ? entry.path().stem() : "";
    if (name.starts_with("kafka_2.")) found.version = name.substr(name.find('-') + 1);
    if (name.starts_with("kafka-clients-") && !name.ends_with("-test")) clients = entry.path();
  }
  if (found.version.empty() || clients.empty())
    return missing_piece(fmt::format("{} is no Kafka installation: it has no libs/{}*.jar", home,
                                     found.version.empty() ? "kafka_2." : "kafka-clients-"),
                         hint);
  Result<Definitions> definitions = read_definitions(clients);
  if (!definitions) return missing_piece(definitions.error().message, hint);
  found.definitions = std::move(*definitions);
  return found;
}

std::string prepared_folder(const KafkaInstallation& kafka) {
  std::error_code error;
  const std::filesystem::path java = std::filesystem::canonical(kafka.java, error);
  const std::string identity =
      fmt::format("{}\n{}\n{}\n{}", java.string(), kafka.libraries,
                  std::filesystem::last_write_time(java, error).time_since_epoch().count(),
                  std::filesystem::last_write_time(kafka.libraries, error).time_since_epoch().count());
  const std::filesystem::path folder =
      std::filesystem::absolute(cache_folder()) / fmt::format("prepared-2-{:016x}", hash_name(identity));
  std::filesystem::create_directories(folder, error);
  return ::access(folder.c_str(), W_OK) == 0 ? folder.string() : "";
}

Result<std::string> install_kafka() {
  return install_with_maven(
      "Kafka",
      {{"org.apache.kafka", "kafka_2.13", std::string(kInstalledKafka)}, {"org.slf4j", "slf4j-simple", "1.7.36"}},
      cached_kafka() / "libs");
}

Result<std::string> install_with_maven(const std::string& name, const std::vector<MavenPackage>& packages,
                                       const std::filesystem::path& folder) {
  std::string dependencies;
  for (const MavenPackage& each : packages)
    dependencies +=
        fmt::format("<dependency><groupId>{}</groupId><artifactId>{}</artifactId><version>{}</version></dependency>\n",
                    each.group, each.artifact, each.version);
  return copy_maven_dependencies(name, fmt::format("<dependencies>{}</dependencies>", dependencies), folder, false);
}

Result<std::string> install_from_maven_central(const std::string& name, const std::string& elements,
                                               const std::filesystem::path& folder) {
  return copy_maven_dependencies(name, elements, folder, true);
}

}  // namespace wavetank::tester

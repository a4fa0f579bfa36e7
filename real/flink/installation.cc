// Flink runs from its jars, so a distribution and a folder of Maven packages both work.
#include "real/flink/installation.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <sched.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <set>

#include "env/escape.h"
#include "io/descriptor.h"
#include "io/output_file.h"
#include "io/programs.h"
#include "real/run/virtual_time.h"
#include "wavetank/hash.h"

namespace wavetank::real {
namespace {

/// What a distribution has in lib/.
constexpr const char* kFlinkModules[] = {"cep",
                                         "clients",
                                         "connector-base",
                                         "connector-files",
                                         "csv",
                                         "dstl-dfs",
                                         "json",
                                         "statebackend-changelog",
                                         "statebackend-rocksdb",
                                         "streaming-java",
                                         "table-api-java-bridge",
                                         "table-planner-loader",
                                         "table-runtime"};

/// Pekko's timers would otherwise wake up every 10 ms, which is most of an idle cluster's work.
constexpr const char* kFlinkJavaOptions[] = {"-Xmx2g",
                                             "-Xmn64m",
                                             "-Xms192m",
                                             "-XX:MetaspaceSize=256m",
                                             "-XX:+UseSerialGC",
                                             "-XX:TieredStopAtLevel=1",
                                             "-XX:-UsePerfData",
                                             "-XX:+UnlockDiagnosticVMOptions",
                                             "-XX:-BytecodeVerificationRemote",
                                             "-XX:-PrintWarnings",
                                             "-Xlog:disable",
                                             "-Dlog4j2.disableJmx=true",
                                             "-Dpekko.scheduler.tick-duration=100ms"};

/// Flink and its serializers use reflection on these.
constexpr const char* kPackagesOpenToFlink[] = {"java.io",
                                                "java.lang",
                                                "java.lang.reflect",
                                                "java.net",
                                                "java.nio",
                                                "java.text",
                                                "java.time",
                                                "java.util",
                                                "java.util.concurrent",
                                                "java.util.concurrent.atomic",
                                                "java.util.concurrent.locks",
                                                "sun.net.util",
                                                "sun.nio.ch"};

constexpr const char* kCompileLauncher =
    R"(cd {0} && mkdir -p classes/META-INF/services && cp log4j2.properties classes &&
echo 'wavetank.Store$Factory' >classes/META-INF/services/org.apache.flink.core.fs.FileSystemFactory &&
echo wavetank.LateRecords >classes/META-INF/services/org.apache.flink.metrics.reporter.MetricReporterFactory &&
echo wavetank.Measurements >>classes/META-INF/services/org.apache.flink.metrics.reporter.MetricReporterFactory &&
{1}/javac -J-XX:TieredStopAtLevel=1 -proc:none -nowarn -cp {2} -d classes *.java >javac.log 2>&1 &&
{1}/jar c0f partial.jar -C classes . && mv partial.jar launcher.jar)";

bool is_flink_version(const std::string& version, const std::string& wanted) {
  return wanted.empty() || (version + ".").starts_with(wanted + ".");
}

bool is_supported_flink(const std::string& version) {
  return is_flink_version(version, "1.20") || is_flink_version(version, "2");
}

std::filesystem::path java_tools(const std::string& java) {
  std::error_code ignored;
  return std::filesystem::canonical(java, ignored).parent_path();
}

/// Without a version if the folder holds no Flink.
FlinkInstallation flink_in(const std::filesystem::path& home, const std::string& java) {
  FlinkInstallation flink{java, std::filesystem::absolute(home)};
  std::vector<std::string> jars = jars_in(flink.home + "/lib");
  std::string identity =
      fmt::format("{}{}", contents_of(java_tools(java).parent_path() / "release"), fmt::join(kFlinkJavaOptions, ""));
  for (const std::string& jar : jars) {
    const std::string name = std::filesystem::path(jar).stem();
    for (const std::string_view prefix : {"flink-dist-", "flink-dist_2.12-", "flink-clients-"})
      if (name.starts_with(prefix)) flink.version = name.substr(prefix.size());
    std::error_code ignored;
    identity += jar + std::to_string(std::filesystem::last_write_time(jar, ignored).time_since_epoch().count());
  }
  // As in Flink's scripts, the other jars may override the distribution's classes.
  std::ranges::stable_sort(jars, {},
                           [](const std::string& jar) { return jar.find("/lib/flink-dist") != std::string::npos; });
  for (const auto& [name, text] : flink_launcher_files()) identity += text;
  flink.class_path = fmt::to_string(fmt::join(jars, ":"));
  flink.prepared =
      std::filesystem::absolute(cache_folder()) / fmt::format("prepared-flink-{:016x}", hash_name(identity));
  return flink;
}

Result<void> compile_flink_launcher(const FlinkInstallation& flink) {
  for (const auto& [name, text] : flink_launcher_files())
    if (Result<void> written = io::write_file(flink.prepared + "/" + name, text); !written) return written;
  const std::string command =
      fmt::format(kCompileLauncher, escape::shell(flink.prepared), escape::shell(java_tools(flink.java).string()),
                  escape::shell(flink.class_path));
  if (std::system(command.c_str()) == 0) return {};
  return missing_piece(fmt::format("cannot compile the launcher for Flink {} in {}", flink.version, flink.home),
                       contents_of(flink.prepared + "/javac.log").substr(0, 2000));
}

/// Java maps the classes that a small job has needed, in place of loading them. Flink also starts without them.
void archive_flink_classes(const FlinkInstallation& flink, const RealOptions& options) {
  std::vector<std::string> words =
      flink_command(flink, "rehearsal", {"-XX:ArchiveClassesAtExit=partial.jsa", "-Djava.io.tmpdir=/dev/shm"});
  for (std::string& word : words) word = escape::shell(word);
  const std::string command =
      fmt::format("cd {} && env -i WAVETANK_SHARED=/dev/shm {} >rehearsal.log 2>&1 && mv partial.jsa classes.jsa",
                  escape::shell(flink.prepared), fmt::join(words, " "));
  const auto work = [&](const World& world) {
    require(::unshare(CLONE_NEWUTS) == 0 && ::sethostname("localhost", 9) == 0, "name the host");
    world.network.within(0, [&] { require(std::system(command.c_str()) == 0, "archive Flink's classes"); });
    return Bytes();
  };
  const SandboxOptions sandbox{.stop = options.stop};
  if (const Result<Bytes> done = in_virtual_time({sandbox, Roster().add({"worker"}), options.kafka}, work); !done)
    options.progress(fmt::format("warning: Flink will start slowly: {}; see {}/rehearsal.log", done.error().message,
                                 flink.prepared));
}

}  // namespace

Result<FlinkInstallation> find_flink(const std::string& version) {
  const Result<std::string> java = find_java();
  if (!java) return tl::unexpected(java.error());
  if (io::find_program("javac", java_tools(*java)).empty())
    return missing_piece(fmt::format("a Flink job needs a JDK, and {} has no `javac`", *java),
                         "sudo apt-get install default-jdk-headless");
  const std::string hint =
      fmt::format("wavetank test --install-flink {}\nor unpack Flink 1.20 or 2, and name its folder in FLINK_HOME",
                  is_supported_flink(version) ? version : "2");
  if (const char* const home = std::getenv("FLINK_HOME"); home != nullptr && *home != '\0') {
    FlinkInstallation flink = flink_in(home, *java);
    if (flink.version.empty())
      return missing_piece(fmt::format("FLINK_HOME: {} has no lib/flink-dist*.jar", home), hint);
    if (is_flink_version(flink.version, version)) {
      if (is_supported_flink(flink.version)) return flink;
      return missing_piece(fmt::format("FLINK_HOME has Flink {}, which is not supported", flink.version), hint);
    }
  }
  std::set<std::filesystem::path, std::greater<>> homes;
  std::error_code ignored;
  for (const auto& entry : std::filesystem::directory_iterator(cache_folder(), ignored))
    if (entry.path().filename().string().starts_with("flink-")) homes.insert(entry.path());
  for (const std::filesystem::path& home : homes)
    if (FlinkInstallation flink = flink_in(home, *java);
        !flink.version.empty() && is_flink_version(flink.version, version))
      return flink;
  return missing_piece(fmt::format("Flink {}{}is not installed", version, version.empty() ? "" : " "), hint);
}

Result<std::string> install_flink(const std::string& version) {
  std::string release = version == "1.20"                    ? "1.20.3"
                        : version == "2" || version == "2.1" ? "2.1.1"
                        : version == "2.0"                   ? "2.0.2"
                                                             : version;
  while (std::ranges::count(release, '.') < 2) release += ".0";
  if (!is_supported_flink(release) || release.find_first_not_of("0123456789.") != std::string::npos)
    return missing_piece(fmt::format("cannot install Flink '{}'", version), "name 1.20, 2, or a release such as 2.1.1");
  std::vector<MavenPackage> packages;
  for (const char* name : kFlinkModules)
    packages.push_back({"org.apache.flink", fmt::format("flink-{}", name), release});
  for (const char* name : {"log4j-core", "log4j-slf4j-impl", "log4j-1.2-api"})
    packages.push_back({"org.apache.logging.log4j", name, "2.24.3"});
  return install_with_maven("Flink", packages, cache_folder() / ("flink-" + release) / "lib");
}

Result<void> prepare_flink(const FlinkInstallation& flink, const RealOptions& options) {
  std::error_code ignored;
  std::filesystem::create_directories(flink.prepared, ignored);
  const io::Descriptor lock(::open(flink.prepared.c_str(), O_RDONLY | O_CLOEXEC));
  if (::flock(lock.number(), LOCK_EX) != 0)
    return missing_piece("cannot create " + flink.prepared, "set XDG_CACHE_HOME to a folder that you can write");
  const bool compiles = !std::filesystem::exists(flink.prepared + "/launcher.jar", ignored);
  const bool archives = options.deterministic && !std::filesystem::exists(flink.prepared + "/classes.jsa", ignored);
  if (compiles || archives)
    options.progress(fmt::format("Preparing the start of Flink {}, once for this machine.", flink.version));
  if (Result<void> compiled = compiles ? compile_flink_launcher(flink) : Result<void>(); !compiled) return compiled;
  if (archives) archive_flink_classes(flink, options);
  return {};
}

std::vector<std::string> flink_command(const FlinkInstallation& flink, const std::string& process,
                                       const std::vector<std::string>& options) {
  std::vector<std::string> words{flink.java};
  words.insert(words.end(), std::begin(kFlinkJavaOptions), std::end(kFlinkJavaOptions));
  for (const char* name : kPackagesOpenToFlink)
    words.push_back(fmt::format("--add-opens=java.base/{}=ALL-UNNAMED", name));
  if (std::error_code ignored; std::filesystem::exists(flink.prepared + "/classes.jsa", ignored))
    words.push_back(fmt::format("-XX:SharedArchiveFile={}/classes.jsa", flink.prepared));
  words.insert(words.end(), options.begin(), options.end());
  std::string launcher = io::environment_variable("WAVETANK_FLINK_LAUNCHER");  // set by MinimalEnvironment
  if (launcher.empty()) launcher = flink.prepared + "/launcher.jar";
  words.insert(words.end(), {"-cp", fmt::format("{}:{}", launcher, flink.class_path), "wavetank.Launcher", process});
  return words;
}

}  // namespace wavetank::real

// The options reach a JVM through JAVA_TOOL_OPTIONS, so a start script passes them on, and the user's own come later.
// The classes are taken from the log, because -XX:DumpLoadedClassList is an error beside some options of JDK 24 and
// later.
#include "real/run/class_archives.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>

#include "env/text.h"
#include "io/descriptor.h"
#include "io/programs.h"
#include "wavetank/hash.h"

namespace wavetank::real {
namespace {

constexpr const char* kJavaToolOptions = "JAVA_TOOL_OPTIONS";
/// Java 8 has no -Xlog.
constexpr std::string_view kLenientJvm = "-XX:+IgnoreUnrecognizedVMOptions";

/// Gives the processes of some roles further options for their JVMs.
struct WithJavaOptions final : Processes {
  WithJavaOptions(Processes& host, const std::map<std::string, std::string>& options) : host(host), options(options) {}

  std::unique_ptr<NodeProcess> create(const NodePlace& node, ProcessOrder order) override {
    if (!options.contains(node.role)) return host.create(node, std::move(order));
    const std::string inherited = io::environment_variable(kJavaToolOptions);
    ::setenv(kJavaToolOptions, fmt::format("{} {} {}", kLenientJvm, options.at(node.role), inherited).c_str(), 1);
    std::unique_ptr<NodeProcess> process = host.create(node, std::move(order));
    ::setenv(kJavaToolOptions, inherited.c_str(), 1);
    return process;
  }

  Processes& host;
  const std::map<std::string, std::string>& options;
};

Platform with_java_options(Platform platform, std::map<std::string, std::string> options) {
  if (options.empty()) return platform;
  return [platform = std::move(platform), options = std::move(options)](const WorldOrder& order,
                                                                        const WorldWork& work) {
    return platform(order, [&](const World& world) {
      WithJavaOptions processes(world.processes, options);
      return work({world.sandbox, world.loop, world.network, world.sockets, processes, world.kafka, world.machines});
    });
  };
}

bool interferes_with_sharing(std::string_view option) {
  return mentions_any(option, {"-Xshare", "Shared", "Archive", "-XX:AOT", "-javaagent", "-agentlib", "-agentpath",
                               "-Xbootclasspath", "--patch-module", "-Djava.system.class.loader"});
}

/// The size of the heap and the collector decide the width of pointers. Options with two hyphens concern modules.
bool decides_mapping(std::string_view option) {
  return option.starts_with("--") || option.starts_with("-Xmx") || option.starts_with("-XX:+Use") ||
         option.starts_with("-XX:-Use") || option.starts_with("-XX:MaxRAM");
}

/// An archive holds no classes of a folder, and its class path must be the beginning of the JVM's.
std::string leading_jars(const std::string& class_path, const std::filesystem::path& directory) {
  std::vector<std::string> jars;
  for (const std::string& entry : words_of(class_path, ":")) {
    if (std::error_code ignored; !std::filesystem::is_regular_file(directory / entry, ignored)) break;
    jars.push_back(entry);
  }
  return fmt::to_string(fmt::join(jars, ":"));
}

/// What the JVM prints with these options; nothing if it fails. It runs no code of the application.
std::optional<std::string> output_of_jvm(const JvmStart& start, const std::string& directory,
                                         const std::vector<std::string>& options, const std::string& log) {
  std::vector<std::string> words{"/usr/bin/env", "-i", "-C", directory, start.home + "/bin/java"};
  words.insert(words.end(), start.options.begin(), start.options.end());
  words.insert(words.end(), options.begin(), options.end());
  const io::Descriptor nothing(::open("/dev/null", O_RDWR | O_CLOEXEC));
  const io::Descriptor output(::open(log.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600));
  const pid_t java = io::start_program(std::move(words), {nothing.number(), output.number(), nothing.number()});
  if (java < 0 || !io::wait_for_program(java)) return std::nullopt;
  return contents_of(log);
}

/// Writes STEM.jsa. False unless a JVM with the program's options then maps it without a warning.
bool dump_classes(const JvmStart& start, const std::string& directory, const std::string& stem) {
  // The JDK's own list also has the method handles that every lambda needs.
  std::ofstream(stem + ".list") << fmt::format("{}\n{}\n", stripped(contents_of(start.home + "/lib/classlist")),
                                               fmt::join(start.classes, "\n"));
  const std::string archive = fmt::format("-XX:SharedArchiveFile={}.jsa", stem);
  const std::string list = fmt::format("-XX:SharedClassListFile={}.list", stem);
  const std::string jars = "-Djava.class.path=" + leading_jars(start.class_path, directory);
  const std::string all = "-Djava.class.path=" + start.class_path;
  return output_of_jvm(start, directory, {"-Xshare:dump", archive, list, jars}, stem + ".out") &&
         output_of_jvm(start, directory, {"-Xshare:on", archive, all, "-version"}, stem + ".out") == "";
}

}  // namespace

std::optional<JvmStart> read_jvm_log(std::string_view log) {
  const std::optional<std::string> home = between(log, "bootstrap loader class path=", "/lib/modules\n");
  const std::optional<std::string> arguments = between(log, "\njvm_args: ", "\n");
  const std::optional<std::string> class_path = between(log, "\njava_class_path (initial): ", "\n");
  if (!home || !arguments || !class_path || mentions(*home, "\n")) return std::nullopt;
  JvmStart start{*home, *class_path, words_of(*arguments)};
  if (std::ranges::any_of(start.options, interferes_with_sharing)) return std::nullopt;
  std::erase_if(start.options, [](const std::string& option) { return !decides_mapping(option); });
  for (const std::string& line : lines_of(log)) {
    const size_t end = line.find(" source: ");
    // The name of a generated class has an address after a slash.
    if (end != std::string::npos && line.find_first_of("/ ") == end)
      start.classes.push_back(replaced(line.substr(0, end), ".", "/"));
  }
  return start;
}

ClassArchives::ClassArchives(const std::vector<RoleSetup>& roles) : folder_(create_temporary_folder().value_or("")) {
  // The syntax of -Xlog has no place for other characters.
  if (folder_.empty() || percent_encoded(folder_, "-._/") != folder_) return;
  for (const RoleSetup& role : roles)
    if (role.is_program()) directories_[role.role] = role.command.directory;
}

ClassArchives::~ClassArchives() {
  std::error_code ignored;
  if (!folder_.empty()) std::filesystem::remove_all(folder_, ignored);
}

Platform ClassArchives::observing(Platform platform) const {
  std::map<std::string, std::string> options;
  for (const auto& [role, directory] : directories_) {
    const std::string logs = fmt::format("{}/{:x}", folder_, hash_name(role));
    std::error_code error;
    std::filesystem::remove_all(logs, error);
    if (std::filesystem::create_directory(logs, error))
      options[role] = fmt::format("-Xlog:arguments,class+path,class+load:file={}/%p.log:none:filecount=0", logs);
  }
  return with_java_options(std::move(platform), std::move(options));
}

/// Of the JVM that has loaded most classes. Nothing if another one, such as a tool in a start script, does not fit it.
std::optional<JvmStart> ClassArchives::start_of(const std::string& role) const {
  std::optional<JvmStart> largest;
  std::error_code ignored;
  for (const auto& log :
       std::filesystem::directory_iterator(fmt::format("{}/{:x}", folder_, hash_name(role)), ignored)) {
    std::optional<JvmStart> start = read_jvm_log("\n" + contents_of(log));
    if (!start || (largest && largest->home != start->home)) return std::nullopt;
    if (!largest || largest->classes.size() < start->classes.size()) largest = std::move(start);
  }
  return largest;
}

std::vector<std::string> ClassArchives::create() {
  std::vector<std::string> roles;
  for (const auto& [role, directory] : directories_) {
    const std::string stem = fmt::format("{}/{:x}", folder_, hash_name(role));
    const std::optional<JvmStart> start = start_of(role);
    if (!start || !dump_classes(*start, directory, stem)) continue;
    options_[role] = fmt::format("-XX:SharedArchiveFile={}.jsa -Xlog:cds*=off", stem);
    roles.push_back(role);
  }
  return roles;
}

Platform ClassArchives::sharing(Platform platform) const { return with_java_options(std::move(platform), options_); }

}  // namespace wavetank::real

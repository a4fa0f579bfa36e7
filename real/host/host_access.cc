// A network namespace hides the host's ports and abstract sockets, but not a socket that has a name in a folder.
// Wavetank never connects to such a socket, so it finds the owner through /proc.
#include "real/host/host_access.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <sys/mount.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <map>

#include "env/text.h"
#include "real/host/sandbox.h"

namespace wavetank::real {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view kProxyVariables = "all_proxy ftp_proxy grpc_proxy http_proxy https_proxy no_proxy";
/// They tell an interpreter, a loader or Wavetank where something is installed. The last two configure a test.
constexpr std::string_view kSearchPaths =
    "CLASSPATH CONDA_PREFIX DOTNET_ROOT FLINK_HOME GEM_HOME GEM_PATH GOPATH GOROOT HOME JAVA_HOME KAFKA_HOME "
    "LD_LIBRARY_PATH NODE_PATH PATH PERL5LIB PYENV_ROOT PYENV_VERSION PYTHONHOME PYTHONPATH RUBYLIB VIRTUAL_ENV "
    "XDG_CACHE_HOME KAFKA_OPTS WAVETANK_REWIND";

/// The words of each line name one product in programs and in paths.
constexpr std::string_view kProductWords[] = {"maria mysql", "postgres pgsql", "redis valkey", "mongo", "memcached"};
constexpr std::string_view kInterpreters = "bash dotnet env java node perl python python3 ruby sh";
/// The C library needs these to look up users.
constexpr std::string_view kNameServices[] = {"/nscd/", "/sss/pipes/", "/systemd/userdb/", "/nslcd/"};

/// A server in another network namespace, such as a container, is in no table of this one.
constexpr std::pair<const char*, int> kSocketFolders[] = {{"/run", 2}, {"/tmp", 0}, {"/var/lib/mysql", 0}};

struct HostSocketFile {
  std::string path;
  std::string program = {};  ///< "": it is unknown
};

/// By inode. A path may be relative.
std::map<std::string, HostSocketFile> listening_unix_sockets() {
  constexpr size_t kFlagsColumn = 3;
  constexpr size_t kInodeColumn = 6;
  std::map<std::string, HostSocketFile> found;
  for (const std::string& line : lines_of(contents_of("/proc/net/unix"))) {
    const std::vector<std::string> columns = words_of(line);
    if (columns.size() <= kInodeColumn + 1 || columns[kFlagsColumn] != "00010000") continue;
    const std::string inode = " " + columns[kInodeColumn] + " ";
    if (const std::string path = line.substr(line.rfind(inode) + inode.size()); !path.starts_with('@'))
      found[fmt::format("socket:[{}]", columns[kInodeColumn])] = {path};
  }
  return found;
}

/// Only the processes of this user show their descriptors, unless that is root.
void find_socket_owners(std::map<std::string, HostSocketFile>& sockets) {
  std::error_code ignored;
  for (fs::directory_iterator process("/proc", ignored), end; process != end; process.increment(ignored))
    for (fs::directory_iterator file(process->path() / "fd", ignored); file != end; file.increment(ignored))
      if (const auto owned = sockets.find(fs::read_symlink(*file, ignored)); owned != sockets.end()) {
        owned->second.program = fs::read_symlink(process->path() / "exe", ignored).filename();
        owned->second.path = fs::read_symlink(process->path() / "cwd", ignored) / owned->second.path;
      }
}

void add_socket_files(const fs::path& folder, int depth, std::vector<HostSocketFile>& sockets) {
  std::error_code ignored;
  for (fs::directory_iterator entry(folder, ignored), end; entry != end; entry.increment(ignored)) {
    if (entry->is_symlink(ignored)) continue;
    if (entry->is_socket(ignored)) sockets.push_back({entry->path()});
    if (depth > 0 && entry->is_directory(ignored)) add_socket_files(entry->path(), depth - 1, sockets);
  }
}

std::vector<HostSocketFile> sockets_of_host() {
  std::map<std::string, HostSocketFile> listening = listening_unix_sockets();
  if (!listening.empty()) find_socket_owners(listening);
  std::vector<HostSocketFile> sockets;
  for (auto& [inode, socket] : listening)
    if (socket.path.starts_with('/')) sockets.push_back(std::move(socket));
  for (const auto& [folder, depth] : kSocketFolders) add_socket_files(folder, depth, sockets);
  return sockets;
}

bool is_socket_of_product(const HostSocketFile& socket, const std::vector<std::string>& command) {
  if (command.empty()) return false;
  const std::string program = fs::path(command.front()).filename();
  if (socket.program == program && !is_among(program, kInterpreters)) return true;
  const std::string started = lower_case(fmt::to_string(fmt::join(command, " ")));
  const std::string running = lower_case(socket.path + " " + socket.program);
  return std::ranges::any_of(kProductWords, [&](std::string_view line) {
    const std::vector<std::string> words = words_of(line);
    return std::ranges::any_of(words, [&](const std::string& word) { return mentions(started, word); }) &&
           std::ranges::any_of(words, [&](const std::string& word) { return mentions(running, word); });
  });
}

bool is_allowed_socket(const HostSocketFile& socket, const HostAccess& access) {
  // fs::equivalent() does not compare sockets.
  const auto names_it = [&](const std::string& path) {
    std::error_code ignored;
    return fs::weakly_canonical(path, ignored) == fs::weakly_canonical(socket.path, ignored);
  };
  if (std::ranges::any_of(access.sockets, names_it) ||
      std::ranges::any_of(kNameServices, [&](std::string_view part) { return mentions(socket.path, part); }))
    return true;
  return std::ranges::count(access.sockets, kWholeHost) != 0 &&
         std::ranges::none_of(access.products,
                              [&](const auto& command) { return is_socket_of_product(socket, command); });
}

std::vector<std::string> withheld_variables;  // of this process, like the environment itself

}  // namespace

void restrict_environment(const HostAccess& access, bool isolated) {
  const bool takes_all = std::ranges::count(access.variables, kWholeHost) != 0;
  if (takes_all) {
    for (const std::string& proxy : words_of(kProxyVariables))
      for (const std::string& name : {proxy, upper_case(proxy)})
        if (isolated && std::ranges::count(access.variables, name) == 0) ::unsetenv(name.c_str());
    return;
  }
  // Sorted, because the order of the variables also changes a run in virtual time.
  std::map<std::string, std::string> kept{{"LANG", "C.UTF-8"}, {"TZ", "UTC"}};
  for (const std::vector<std::string>& names : {words_of(kSearchPaths), access.variables})
    for (const std::string& name : names)
      if (const char* const value = std::getenv(name.c_str())) kept[name] = value;
  for (char** each = environ; *each != nullptr; ++each)
    if (std::string name(*each, std::strcspn(*each, "=")); !kept.contains(name)) withheld_variables.push_back(name);
  ::clearenv();
  for (const auto& [name, value] : kept) ::setenv(name.c_str(), value.c_str(), 1);
}

std::string withheld_variable_hint(const std::string& log) {
  const std::vector<std::string> words = words_of(log, " \t\n'\"`:=,.;()[]{}$");
  for (const std::string& name : withheld_variables)
    if (name.size() > 1 && std::ranges::count(words, name) != 0)
      return fmt::format("\nA scenario of version 2 does not pass on {}. Set it in `env`, or list it in `inherit_env`.",
                         name);
  return {};
}

std::vector<std::string> forbidden_sockets(const HostAccess& access) {
  if (std::ranges::count(access.sockets, kWholeHost) != 0 && access.products.empty()) return {};
  std::vector<std::string> paths;
  for (const HostSocketFile& socket : sockets_of_host())
    if (!is_allowed_socket(socket, access) && std::ranges::count(paths, socket.path) == 0) paths.push_back(socket.path);
  return paths;
}

void refuse_sockets_of_products(HostAccess access) {
  access.sockets.emplace_back(kWholeHost);
  for (const std::string& path : forbidden_sockets(access))
    abandon("with --no-isolation, a client of `localhost` could reach this machine's own server through " + path,
            "stop that server, or name its socket in `host_sockets`");
}

void cover_sockets(const std::vector<std::string>& paths) {
  for (const std::string& path : paths)
    if (std::error_code ignored; fs::is_socket(path, ignored))
      require(::mount("/dev/null", path.c_str(), nullptr, MS_BIND, nullptr) == 0 || errno == ENOENT,
              "put the host's socket " + path + " out of reach");
}

}  // namespace wavetank::real

// A network namespace hides the host's ports and abstract sockets, but not a socket that has a name in a folder.
// Wavetank never connects to such a socket, so it finds the owner through /proc.
#include "tester/host/host_access.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <sys/mount.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdlib>
#include <deque>
#include <map>
#include <set>
#include <span>

#include "base/escape.h"
#include "base/ranges.h"
#include "base/text.h"
#include "tester/host/sandbox.h"
#include "tester/host/temporary_folder.h"

namespace wavetank::tester {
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

/// With the depth of the search. A container's server knows its socket by another path, or is in no visible table.
constexpr std::pair<const char*, int> kSocketFolders[] = {
    {"/run", 2}, {"/tmp", 4}, {"/var/tmp", 4}, {"/var/lib/mysql", 0}};
/// Where clients look for the socket of `localhost`.
constexpr std::pair<const char*, int> kDefaultSocketFolders[] = {{"/run", 2}, {"/tmp", 0}, {"/var/lib/mysql", 0}};
/// The search of one of these folders enters no further subfolder after so many entries.
constexpr size_t kMostSearchedEntries = 10'000;
constexpr const char* kOwnSocketTable = "/proc/net/unix";

struct HostSocketFile {
  std::string path;
  std::string program = {};  ///< "": it is unknown
};

/// The text of one for each network namespace. A table's inode identifies it, also where `ns/net` of another user
/// cannot be read.
std::vector<std::string> socket_tables() {
  std::vector<std::string> tables;
  std::set<ino_t> seen;
  std::error_code ignored;
  const auto add = [&](const fs::path& table) {
    if (struct stat status{};
        ::stat(table.c_str(), &status) == 0 && S_ISREG(status.st_mode) && seen.insert(status.st_ino).second)
      tables.push_back(contents_of(table));
  };
  add(kOwnSocketTable);
  for (fs::directory_iterator process("/proc", ignored), end; process != end; process.increment(ignored))
    add(process->path() / "net/unix");
  return tables;
}

/// By inode. A path may be relative.
std::map<std::string, HostSocketFile> listening_unix_sockets(const std::vector<std::string>& tables) {
  constexpr size_t kFlagsColumn = 3;
  constexpr size_t kTypeColumn = 4;
  constexpr size_t kInodeColumn = 6;
  std::map<std::string, HostSocketFile> found;
  for (const std::string& line : lines_of(fmt::to_string(fmt::join(tables, "\n")))) {
    const std::vector<std::string> columns = words_of(line);
    if (columns.size() <= kInodeColumn + 1) continue;
    if (const bool takes_datagrams = columns[kTypeColumn] == "0002";
        !takes_datagrams && columns[kFlagsColumn] != "00010000")
      continue;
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

/// Runs in parallel create and remove their sockets there, and no program is set up to use those.
bool is_in_folder_of_run(const fs::path& path) {
  return ranges::any_of(path, [](const fs::path& part) { return part.native().starts_with(kTemporaryFolderPrefix); });
}

/// Breadth first.
void add_socket_files(const fs::path& root, int depth, std::vector<HostSocketFile>& sockets) {
  std::error_code ignored;
  size_t entries = 0;
  for (std::deque<std::pair<fs::path, int>> pending{{root, depth}}; !pending.empty() && entries < kMostSearchedEntries;
       pending.pop_front()) {
    const auto& [folder, levels] = pending.front();
    for (fs::directory_iterator entry(folder, ignored), end; entry != end; entry.increment(ignored), ++entries) {
      if (entry->is_symlink(ignored)) continue;
      if (entry->is_socket(ignored)) sockets.push_back({entry->path()});
      if (levels > 0 && entry->is_directory(ignored)) pending.emplace_back(entry->path(), levels - 1);
    }
  }
}

std::vector<HostSocketFile> sockets_of_host(const std::vector<std::string>& tables,
                                            std::span<const std::pair<const char*, int>> folders) {
  std::map<std::string, HostSocketFile> listening = listening_unix_sockets(tables);
  if (!listening.empty()) find_socket_owners(listening);
  std::vector<HostSocketFile> sockets;
  for (auto& [inode, socket] : listening)
    if (socket.path.starts_with('/')) sockets.push_back(std::move(socket));
  for (const auto& [folder, depth] : folders) add_socket_files(folder, depth, sockets);
  std::erase_if(sockets, [](const HostSocketFile& socket) {
    std::error_code ignored;
    return is_in_folder_of_run(socket.path) || !fs::is_socket(socket.path, ignored);
  });
  return sockets;
}

bool is_socket_of_product(const HostSocketFile& socket, const std::vector<std::string>& command) {
  if (command.empty()) return false;
  const std::string program = fs::path(command.front()).filename();
  if (socket.program == program && !is_among(program, kInterpreters)) return true;
  const std::string started = lower_case(fmt::to_string(fmt::join(command, " ")));
  const std::string running = lower_case(socket.path + " " + socket.program);
  return ranges::any_of(kProductWords, [&](std::string_view line) {
    const std::vector<std::string> words = words_of(line);
    return ranges::any_of(words, [&](const std::string& word) { return mentions(started, word); }) &&
           ranges::any_of(words, [&](const std::string& word) { return mentions(running, word); });
  });
}

bool is_allowed_socket(const HostSocketFile& socket, const HostAccess& access) {
  // fs::equivalent() does not compare sockets.
  const auto names_it = [&](const std::string& path) {
    std::error_code ignored;
    return fs::weakly_canonical(path, ignored) == fs::weakly_canonical(socket.path, ignored);
  };
  if (ranges::any_of(access.sockets, names_it) ||
      ranges::any_of(kNameServices, [&](std::string_view part) { return mentions(socket.path, part); }))
    return true;
  return ranges::count(access.sockets, kWholeHost) != 0 &&
         ranges::none_of(access.products, [&](const auto& command) { return is_socket_of_product(socket, command); });
}

/// Like the environment and the mounts themselves, it belongs to this process and its children.
struct Restrictions {
  std::vector<std::string> withheld_variables;
  std::vector<std::string> passed_variables;  ///< besides the search paths
  std::vector<std::string> covered_sockets;
};
Restrictions restrictions;

bool lists_variable(const std::vector<std::string>& listed, const std::string& name) {
  return ranges::count(listed, name) != 0 || ranges::count(listed, kWholeHost) != 0;
}

std::string withheld_variable_hint(const std::string& log, std::string_view keys) {
  const std::vector<std::string> words = words_of(log, " \t\n'\"`:=,.;()[]{}$");
  for (const std::string& name : restrictions.withheld_variables)
    if (name.size() > 1 && ranges::count(words, name) != 0)
      return fmt::format("\nA test does not pass on {0}. Set it in `env`, or add `{1}inherit_env: [{0}]`.", name, keys);
  return {};
}

/// The first HOST:PORT in a line of a log, which a time such as 09:05 is not.
std::string address_in(const std::string& line) {
  for (std::string word : words_of(line, " \t'\"`,;()[]{}/@=")) {
    word.erase(word.find_last_not_of(".:") + 1);
    const size_t colon = word.find(':');
    if (colon != std::string::npos && word.find_first_not_of("0123456789") < colon &&
        word.find_first_not_of("0123456789", colon + 1) == std::string::npos)
      return word;
  }
  return "HOST:PORT";
}

std::string unreachable_server_hint(const std::string& log) {
  for (const std::string& line : lines_of(log))
    if (mentions_any(lower_case(line), {"connection refused", "econnrefused", "network is unreachable", "enetunreach",
                                        "name resolution", "name or service not known", "unknownhost", "eai_again"}))
      return fmt::format(
          "\nThe programs reach only what the test starts. If they need another server, add it with their address for "
          "it: `services: {{NAME: {{use: RECIPE, addresses: [{}]}}}}`.",
          escape::yaml(address_in(line)));
  return {};
}

}  // namespace

void restrict_environment(const HostAccess& access, bool isolated) {
  // Sorted, because the order of the variables also changes a run in virtual time.
  std::map<std::string, std::string> kept{{"LANG", "C.UTF-8"}, {"TZ", "UTC"}};
  for (char** each = environ; *each != nullptr; ++each) {
    const std::string_view variable = *each;
    const std::string name(variable.substr(0, variable.find('=')));
    const bool is_search_path = is_among(name, kSearchPaths);
    const bool is_useless =
        isolated && is_among(lower_case(name), kProxyVariables) && ranges::count(access.variables, name) == 0;
    if (!is_search_path && (is_useless || !lists_variable(access.variables, name))) {
      if (!kept.contains(name)) restrictions.withheld_variables.push_back(name);
      continue;
    }
    if (!is_search_path) restrictions.passed_variables.push_back(name);
    kept[name] = variable.substr(std::min(name.size() + 1, variable.size()));
  }
  ranges::stable_sort(restrictions.passed_variables);
  ::clearenv();
  for (const auto& [name, value] : kept) ::setenv(name.c_str(), value.c_str(), 1);
}

std::vector<std::string> variables_beyond(const std::vector<std::string>& listed) {
  std::vector<std::string> names = restrictions.passed_variables;
  std::erase_if(names, [&](const std::string& name) { return lists_variable(listed, name); });
  return names;
}

HostSockets find_host_sockets(const HostAccess& access) {
  HostSockets found{.allowed = access.sockets};
  std::error_code ignored;
  std::erase_if(found.allowed, [&](const std::string& path) { return !fs::is_socket(path, ignored); });
  for (const HostSocketFile& socket : sockets_of_host(socket_tables(), kSocketFolders)) {
    const std::string path = fs::canonical(socket.path, ignored);
    std::vector<std::string>& paths = is_allowed_socket(socket, access) ? found.allowed : found.forbidden;
    if (!path.empty() && ranges::count(paths, path) == 0) paths.push_back(path);
  }
  return found;
}

void refuse_sockets_of_products(HostAccess access) {
  access.sockets.emplace_back(kWholeHost);
  for (const HostSocketFile& socket : sockets_of_host({contents_of(kOwnSocketTable)}, kDefaultSocketFolders))
    if (!is_allowed_socket(socket, access))
      abandon(
          "with --no-isolation, a client of `localhost` could reach this machine's own server through " + socket.path,
          "stop that server, or name its socket in `host_sockets`");
}

/// A cover is a socket that is bound but does not listen. Linux sets its access time before it refuses a connection.
std::vector<io::Descriptor> cover_sockets(const std::vector<std::string>& paths, const fs::path& storage) {
  std::vector<io::Descriptor> covers;
  const io::Descriptor folder(::open(storage.c_str(), O_PATH | O_CLOEXEC));  // a socket's path has at most 107 bytes
  for (const std::string& path : paths) {
    if (std::error_code ignored; !fs::is_socket(path, ignored)) continue;
    sockaddr_un name{.sun_family = AF_UNIX};
    fmt::format_to(name.sun_path, "/proc/self/fd/{}/socket-{}", folder.number(), covers.size());
    const io::Descriptor& cover = covers.emplace_back(::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0));
    const std::array<timespec, 2> never{};
    require(::bind(cover.number(), reinterpret_cast<const sockaddr*>(&name), sizeof name) == 0 &&
                ::utimensat(AT_FDCWD, name.sun_path, never.data(), 0) == 0,
            "create a socket");
    if (::mount(name.sun_path, path.c_str(), nullptr, MS_BIND, nullptr) == 0)
      restrictions.covered_sockets.push_back(path);
    else
      require(errno == ENOENT, "put the host's socket " + path + " out of reach");
  }
  return covers;
}

std::vector<std::string> refused_sockets() {
  std::vector<std::string> paths;
  for (const std::string& path : restrictions.covered_sockets)
    if (struct stat status{}; ::stat(path.c_str(), &status) == 0 && status.st_atime != 0)
      paths.push_back(escape::valid_utf8(path));
  return paths;
}

std::string refused_socket_text(const std::string& path, std::string_view keys) {
  return fmt::format("A program was refused a Unix socket of this machine. To allow it, add `{}host_sockets: [{}]`.",
                     keys, escape::yaml(path));
}

std::string hints_on_access(const std::string& log, const HostAccess& access, bool isolated) {
  std::string hints;
  for (const std::string& path : refused_sockets()) hints += "\n" + refused_socket_text(path, access.keys);
  // Only an application has `services`.
  if (hints.empty() && isolated && access.keys.empty()) hints = unreachable_server_hint(log);
  return hints + withheld_variable_hint(log, access.keys);
}

}  // namespace wavetank::tester

// DuckDB as a child process: the script on its standard input, JSON lines on its standard output.
#include "tester/verify/sources/duckdb.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <utility>

#include "base/io/programs.h"
#include "base/io/records/database.h"
#include "base/io/records/descriptor.h"

namespace wavetank::verify {
namespace {

class DuckDbProcess final : public records::ByteStream {
 public:
  DuckDbProcess(const Options& options, records::Control& control) : options_(options), control_(control) {}
  DuckDbProcess(const DuckDbProcess&) = delete;
  DuckDbProcess& operator=(const DuckDbProcess&) = delete;
  ~DuckDbProcess() override {
    if (process_ > 0) ::kill(process_, SIGKILL);
    wait();
    std::error_code ignored;
    if (!directory_.empty()) std::filesystem::remove_all(directory_, ignored);
  }

  Result<void> start(const DuckDbScript& script) {
    Result<io::Descriptor> input = records::temporary_file(options_.temp_dir);
    Result<io::Descriptor> errors = records::temporary_file(options_.temp_dir);
    if (!input || !errors) return std::unexpected(input ? errors.error() : input.error());
    errors_ = std::move(*errors);
    std::string directory = options_.temp_dir + "/wavetank-duckdb-XXXXXX";
    std::array<int, 2> ends{};
    if (::mkdtemp(directory.data()) == nullptr) return system_failure(errno);
    directory_ = directory;
    if (::pipe2(ends.data(), O_CLOEXEC) != 0) return system_failure(errno);
    output_ = io::Descriptor(ends[0]);
    const io::Descriptor write_end(ends[1]);
    const std::string text = fmt::format(
        "SET autoinstall_known_extensions=false; SET memory_limit='{}B'; SET temp_directory={}; {}\n{}\n;\n",
        std::max(options_.memory / 2, kLeastMemory), records::sql_text(directory_), script.setup, script.sql);
    if (Result<void> written = records::write_temporary(*input, text, 0, options_.temp_dir); !written) return written;
    const char* const mode = script.selects_json ? "-list" : "-jsonlines";
    // Times without a zone are UTC, whatever the machine's zone is.
    process_ = io::start_program(
        {"env", "TZ=UTC", options_.duckdb, "-init", "/dev/null", "-batch", "-bail", mode, "-noheader"},
        {input->number(), write_end.number(), errors_.number()}, script.shared);
    if (process_ < 0) return system_failure(errno);
    return {};
  }

  Result<size_t> read(std::span<char> out) override {
    Result<size_t> count = records::read_some(output_, out, control_);
    if (!count || *count > 0 || wait()) return count;
    std::string message(kMessageBytes, '\0');
    message.resize(
        static_cast<size_t>(std::max<ssize_t>(0, ::pread(errors_.number(), message.data(), kMessageBytes, 0))));
    message.erase(message.find_last_not_of('\n') + 1);
    const bool full = message.find("No space left") != std::string::npos;
    // DuckDB quotes data after the kind of error.
    if (options_.redact) message = message.substr(0, message.find_first_of(":\n")) + " (details are redacted)";
    const size_t line_end = std::min(message.find('\n'), message.size());
    return std::unexpected(Error{full ? ErrorCode::kFull : ErrorCode::kInvalid,
                                 "DuckDB failed: " + (message.empty() ? "it was killed" : message.substr(0, line_end)),
                                 message.substr(std::min(line_end + 1, message.size()))});
  }

 private:
  static constexpr size_t kMessageBytes = 1000;
  /// Below this, DuckDB cannot allocate its read buffers.
  static constexpr uint64_t kLeastMemory = 200'000'000;

  std::unexpected<Error> system_failure(int error) const {
    return make_error(ErrorCode::kInputOutput,
                      fmt::format("cannot start {}: {}", options_.duckdb, std::strerror(error)));
  }

  /// Whether the program succeeded.
  bool wait() {
    if (process_ > 0) succeeded_ = io::wait_for_program(std::exchange(process_, 0));
    return succeeded_;
  }

  const Options& options_;
  records::Control& control_;
  std::string directory_;
  io::Descriptor output_;
  io::Descriptor errors_;
  pid_t process_ = 0;
  bool succeeded_ = false;
};

}  // namespace

std::string path_for_duckdb(int descriptor) {
  // The launcher of the PyPI package closes the descriptors that it inherits.
  const std::string own = fmt::format("/proc/{}/fd/{}", ::getpid(), descriptor);
  const std::string inherited = fmt::format("/dev/fd/{}", descriptor);
  std::error_code ignored;
  return std::filesystem::equivalent(own, inherited, ignored) ? own : inherited;
}

std::string read_parquet(const std::vector<std::string>& paths) {
  std::vector<std::string> literals;
  for (const std::string& path : paths) {
    std::string pattern = path.starts_with('/') ? "" : "./";
    for (const char c : path) pattern += c == '*' || c == '?' || c == '[' ? fmt::format("[{}]", c) : std::string(1, c);
    literals.push_back(records::sql_text(pattern));
  }
  return fmt::format("read_parquet([{}], hive_partitioning=false, union_by_name=true)", fmt::join(literals, ", "));
}

Result<void> find_duckdb(const Options& options) {
  const bool is_path = options.duckdb.find('/') != std::string::npos;
  if (!io::find_program(options.duckdb, is_path ? "." : io::environment_variable("PATH")).empty()) return {};
  return records::invalid(
      fmt::format("--sql and Parquet files need DuckDB, but the program '{}' was not found", options.duckdb),
      "install it with `pip install duckdb-cli` or from https://duckdb.org/install, or pass its path as --duckdb");
}

Result<records::StreamPointer> run_duckdb(const DuckDbScript& script, const Options& options,
                                          records::Control& control) {
  if (const Result<void> found = find_duckdb(options); !found) return std::unexpected(found.error());
  auto process = std::make_unique<DuckDbProcess>(options, control);
  if (const Result<void> started = process->start(script); !started) return std::unexpected(started.error());
  return process;
}

}  // namespace wavetank::verify

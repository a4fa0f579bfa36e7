// Standard output and report files, with what can go wrong with them.
#include "cli/common/output.h"

#include <sys/ioctl.h>
#include <unistd.h>

#include <cstdio>
#include <cstdlib>

#include "base/escape.h"
#include "base/io/output_file.h"
#include "base/program_name.h"
#include "reports/text/wrapped.h"

namespace wavetank::cli {
namespace {

bool is_set(const char* name) {
  const char* value = std::getenv(name);
  return value && *value;
}

}  // namespace

void say(const std::string& text, size_t columns) {
  say_verbatim(escape::log_commands(reports::wrapped(text, columns)));
}

void say_verbatim(const std::string& text) {
  std::fwrite(text.data(), 1, text.size(), stdout);
  std::fflush(stdout);
}

void print_error_line(const std::string& message) {
  fmt::print(stderr, "{}", for_this_program(fmt::format("{}: {}\n", program_name(), message)));
}

bool terminal(int file, const ViewOptions& view) {
  const char* ci = std::getenv("CI");
  const bool in_ci = ci && *ci && std::string_view(ci) != "false" && std::string_view(ci) != "0";
  if (view.profile == Profile::kCi || (view.profile == Profile::kAuto && in_ci)) return false;
  const char* kind = std::getenv("TERM");
  return ::isatty(file) && !(kind && std::string_view(kind) == "dumb");
}

bool colors(const ViewOptions& view) { return terminal(STDOUT_FILENO, view) && !is_set("NO_COLOR"); }

size_t columns(const ViewOptions& view) {
  winsize size{};
  const bool known = terminal(STDOUT_FILENO, view) && ::ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) == 0;
  return known ? size.ws_col : 0;
}

reports::TerminalOptions terminal_options_of(const ViewOptions& view) {
  return {.color = colors(view), .all_timeline = view.timeline, .verbose = view.verbose, .columns = columns(view)};
}

bool write_or_complain(const std::string& path, const std::string& text) {
  const Result<void> written = io::write_file(path, text);
  if (!written) print_error("{}; the verdict above is still valid", escape::terminal(written.error().message));
  return written.has_value();
}

}  // namespace wavetank::cli

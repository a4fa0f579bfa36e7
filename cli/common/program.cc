// Running a program: understanding its arguments, doing one command, and making sure that its output arrived.
#include "cli/common/program.h"

#include <fmt/format.h>
#include <signal.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <exception>

#include "base/check.h"
#include "base/escape.h"
#include "base/io/output_file.h"
#include "base/program_name.h"
#include "base/ranges.h"
#include "cli/common/closed_pipes.h"
#include "cli/common/files.h"
#include "cli/common/interruption.h"
#include "cli/common/output.h"
#include "harness/reader/secret_keys.h"

namespace wavetank::cli {
namespace {

const Program* current_program = nullptr;

int do_command(const Invocation& invocation) {
  if (invocation.sharded && !acknowledge_bazel([](const char* name) { return std::getenv(name); })) {
    print_error("cannot write the file named by TEST_SHARD_STATUS_FILE");
    return kOwnFailure;
  }
  if (!accept_files(invocation.files)) return kUsageError;
  if (ranges::any_of(invocation.files.outputs, io::is_standard_output, &NamedOutput::path))
    if (const Result<void> reserved = io::reserve_standard_output(); !reserved) {
      print_error("{}", reserved.error().message);
      return kOwnFailure;
    }
  return invocation.run();
}

int answer(const ParsedCommandLine& parsed) {
  if (parsed.invocation) return do_command(*parsed.invocation);
  fmt::print("{}", parsed.output);
  fmt::print(stderr, "{}", parsed.complaint);
  return parsed.exit_code;
}

/// Corrects the exit code of a command that did not notice an interruption or a failed write.
int with_incidents(int code) {
  if (was_interrupted() && code != kInterrupted) {
    print_error("interrupted");
    return kInterrupted;
  }
  const std::optional<Error>& error = io::first_write_error();
  if (!error || code == kInterrupted || code == kUsageError || code == kOwnFailure) return code;
  print_error("{}", escape::terminal(error->message));
  return kOwnFailure;
}

/// Results that did not reach standard output are lost, whatever they said.
int with_output_checked(int code) {
  if (std::fflush(stdout) == 0 && std::ferror(stdout) == 0) return code;
  print_error("cannot write to standard output: {}", std::strerror(errno));
  return code == 130 ? code : kOwnFailure;
}

}  // namespace

void use_program(const Program& program) {
  current_program = &program;
  harness::hide_secrets_of(program.systems);
}

const Program& program() {
  CHECK(current_program != nullptr, "no program is in use");
  return *current_program;
}

int run_program(const Program& program, int argc, char** argv) {
  use_program(program);
  // A file-size limit is then an error of write(), which has a message, and not a death.
  ::signal(SIGXFSZ, SIG_IGN);
  survive_closed_pipes();
  handle_interruptions();
  try {
    return with_output_checked(with_incidents(answer(parse_command_line({argv + std::min(argc, 1), argv + argc}))));
  } catch (const std::bad_alloc&) {
    print_error("out of memory");
    return kOwnFailure;
  } catch (const std::exception& exception) {
    print_error("{}", exception.what());
    return kOwnFailure;
  }
}

}  // namespace wavetank::cli

int wavetank::main(int argc, char** argv, std::span<const SystemKind> systems) {
  CHECK(!systems.empty(), "wavetank::main needs at least one system");
  for (const SystemKind& kind : systems)
    CHECK(ranges::count(systems, kind.name, &SystemKind::name) == 1, "two systems are named '{}'", kind.name);
  if (argc > 0) set_program_command(argv[0]);
  return cli::run_program({.systems = systems}, argc, argv);
}

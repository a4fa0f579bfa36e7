// `wavetank replay`: leads one run to a place, shows every node, and goes on as standard input says.
#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <charconv>
#include <iostream>

#include "base/escape.h"
#include "cli/common/commands.h"
#include "cli/common/output.h"
#include "cli/common/program.h"
#include "harness/reader/without_effect.h"
#include "harness/run/replay.h"
#include "wavetank/system.h"

namespace wavetank::cli {
namespace {

/// Events that are shown where a replay stops; those before them can be seen with an earlier place.
constexpr size_t kLastEvents = 20;

constexpr const char* kHelp =
    "  Enter      advance to the next event\n"
    "  NUMBER     advance by that many events\n"
    "  TIME       advance to a time, such as 12.5s\n"
    "  EVENT:NTH  advance to the nth such event of the run, such as checkpoint.completed:3\n"
    "  nodes      show the state of every node\n"
    "  quit       exit\n";

void show_news(harness::Replay& replay, size_t most) {
  const std::vector<std::string> news = replay.take_news();
  const size_t first = news.size() > most ? news.size() - most : 0;
  if (first > 0) fmt::print("  … {} earlier events\n", first);
  for (size_t i = first; i < news.size(); ++i) fmt::print("  {}\n", news[i]);
}

void show_end(harness::Replay& replay) {
  fmt::print("The run ended at {}, digest {}\n", to_string(replay.now()), to_string(replay.digest()));
}

/// What one line of standard input asks for; false when it is the last.
bool obey(const std::string& line, harness::Replay& replay) {
  uint64_t count = 1;
  const auto [end, error] = std::from_chars(line.data(), line.data() + line.size(), count);
  const bool number = error == std::errc{} && end == line.data() + line.size();
  if (line == "quit" || line == "q") return false;
  if (line == "help" || line == "h" || line == "?") {
    fmt::print("{}", kHelp);
  } else if (line == "nodes" || line == "n") {
    fmt::print("{}", replay.nodes());
  } else if (line.empty() || number) {
    if (count > 0) replay.go_on(count);
    show_news(replay, std::max(kLastEvents, static_cast<size_t>(count)));
  } else {
    const Result<harness::StopPoint> place = harness::parse_place(line, replay.vocabulary());
    const bool reached = place && replay.go_to(*place);
    if (!place)
      fmt::print("  {}; type help for the commands\n", place.error().message);
    else if (!reached && !replay.over())
      fmt::print("  that point has already passed; the time is {}\n", to_string(replay.now()));
    show_news(replay, kLastEvents);
  }
  if (!replay.over()) return true;
  show_end(replay);
  return false;
}

void step(harness::Replay& replay) {
  const bool person = ::isatty(STDIN_FILENO) != 0;
  for (std::string line;;) {
    if (person) fmt::print("{} (help)> ", to_string(replay.now()));
    std::fflush(stdout);
    if (!std::getline(std::cin, line)) break;
    while (!line.empty() && (line.back() == ' ' || line.back() == '\r')) line.pop_back();
    if (!obey(line, replay)) return;
  }
  if (person) fmt::print("\n");
}

int replay_real_programs(const ReplayRequest& request) {
  CheckRequest real;
  real.paths = request.paths;
  real.settings = request.settings;
  real.seeds = request.seeds;
  real.seeds_given = request.seeds_given;
  real.replay = request.replay;
  return program().run_real(real);
}

}  // namespace

int replay_run(const ReplayRequest& request) {
  const LoadedScenarios loaded = load_scenarios(request.paths, request.settings, true);
  if (complain(loaded)) return kUsageError;
  if (loaded.scenarios.size() != 1) return usage_failure("replay takes one scenario, not {}", loaded.scenarios.size());
  if (const harness::Scenario& only = loaded.scenarios.front();
      program().run_real && (&only.system.kind() == program().application || !only.reproduces.mode.empty()))
    return replay_real_programs(request);
  harness::StopPoint place;
  if (!request.replay.until.empty()) {
    const Result<harness::StopPoint> parsed =
        harness::parse_place(request.replay.until, loaded.scenarios.front().system.kind().vocabulary);
    if (!parsed) return usage_failure("--until: {}", parsed.error().message);
    place = *parsed;
  } else if (!request.replay.step) {
    place.at = Time::never();
  }

  const uint64_t seed = request.seeds.front();
  fmt::print("seed {}\n", seed);
  for (const std::string& sentence : sentences_of(harness::without_effect(loaded.scenarios.front())))
    fmt::print("Ignored: {}\n", escape::terminal(sentence));
  harness::Replay replay(loaded.scenarios.front(), seed);
  const bool leads = !request.replay.until.empty() || !request.replay.step;
  const bool reached = !leads || replay.go_to(place) || request.replay.until.empty();
  if (leads) {
    fmt::print("\nLast events\n");
    show_news(replay, kLastEvents);
    fmt::print("\nNodes at {}\n{}\n", to_string(replay.now()), replay.nodes());
  }
  if (!reached) print_error("the run ended at {} without reaching {}", to_string(replay.now()), request.replay.until);
  if (replay.over())
    show_end(replay);
  else if (request.replay.step)
    step(replay);
  return reached ? kHeld : kInconclusive;
}

}  // namespace wavetank::cli

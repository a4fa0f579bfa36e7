// Reading and checking the keys that every scenario has.
#include "harness/reader/reading.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "base/limits.h"
#include "base/ranges.h"
#include "faults/kafka_errors.h"
#include "faults/load_faults.h"
#include "harness/reader/failure_limits.h"
#include "harness/reader/fault_reader.h"
#include "harness/reader/migrations.h"
#include "harness/reader/name.h"
#include "harness/reader/observed_restart_keys.h"
#include "harness/reader/override.h"
#include "harness/reader/roster.h"
#include "harness/reader/syntax_extension.h"
#include "harness/reader/vocabulary.h"
#include "harness/real_run.h"
#include "harness/resend_extension.h"

namespace wavetank::harness {
namespace {

/// No run reaches these any more, but stored scenarios accept them.
constexpr std::string_view kRetiredDifferences[] = {"flink-crash-detection", "flink-heartbeat-phase"};

/// For a system that is no stream engine; "" if it can have the fault.
std::string wrong_with_input_fault(const Scenario& scenario, const faults::Fault& fault) {
  if (!faults::is_load_fault(fault.kind)) return {};
  const std::string_view system = scenario.system.kind().name;
  if (fault.kind != "resend" || dynamic_cast<const AcceptsResend*>(scenario.system.get()) == nullptr)
    return fmt::format("{} changes the workload of a stream engine, and {} has none", fault.kind, system);
  const faults::ResendFault resend = faults::resend_of(fault).value_or(faults::ResendFault());
  if (!resend.sources.empty()) return fmt::format("{} has no sources; remove `sources`", system);
  const Duration input = scenario.system->duration();
  if (resend.lag < input - fault.trigger.at) return {};
  return fmt::format(
      "the input ends at {}, before any duplicate is due; set `workload.duration` to more than {}, or shorten `at` or "
      "`lag`",
      to_string(input), to_string(fault.trigger.at + resend.lag));
}

}  // namespace

const SyntaxExtension* syntax_extension_of(const Scenario& scenario) {
  return dynamic_cast<const SyntaxExtension*>(scenario.system.get());
}

Reading::Reading(const Node& root, SectionReader& reader, std::filesystem::path folder, Scenario& scenario)
    : root_(root), reader_(reader), folder_(std::move(folder)), scenario_(scenario), table_(scenario.system.kind()) {}

bool Reading::read() {
  auto* const syntax = dynamic_cast<SyntaxExtension*>(scenario_.system.get());
  const bool knows_inputs = syntax != nullptr && syntax->read(*this);
  if (syntax == nullptr) read_by_sections();
  check_violated();
  return knows_inputs;
}

void Reading::read_by_sections() {
  read_keys();
  const std::vector<SettingProblem> problems = scenario_.system->validate();
  report(problems);
  // A system need not be able to list the nodes of invalid settings.
  read_faults(problems.empty() ? roster_of(scenario_) : faults::Roster());
  const Node* const list = find("faults");
  if (list == nullptr || list->items.size() != scenario_.faults.faults.size()) return;
  for (size_t i = 0; i < list->items.size(); ++i) {
    const faults::Fault& fault = scenario_.faults.faults[i];
    std::string wrong = wrong_with_input_fault(scenario_, fault);
    if (wrong.empty()) wrong = too_many_faults(fault, scenario_.system->duration());
    if (!wrong.empty()) reader_.report(place_of(list->items[i]), wrong);
  }
}

void Reading::report(const std::vector<SettingProblem>& problems) {
  for (const SettingProblem& problem : problems) {
    const Node* const value = problem.key.empty() ? nullptr : find(problem.key);
    const bool scalar = value != nullptr && value->kind == Node::Kind::kScalar;
    if (scalar && reader_.reported_at(place_of(*value))) continue;
    const std::string name = problem.key.substr(problem.key.rfind('.') + 1);
    const bool named = problem.message.find(name) != std::string::npos;
    reader_.report_about(problem.key, scalar ? place_of(*value) : nearest_place(root_, problem.key),
                         named ? problem.message : problem.key + ": " + problem.message, problem.hint);
  }
}

void Reading::read_keys(const SectionReader::Special& special) {
  reader_.read(table(), root_, {1, 1}, &scenario_, [&](const Node::Entry& entry) {
    if (entry.key == "extends") reader_.report(place_of(entry), "extends can only be given in a scenario file");
    if (entry.key == "secrets_from")
      reader_.report(place_of(entry), "secrets_from must be one path, given in a scenario file");
    return entry.key == "faults" || entry.key == kUsualFailuresKey || entry.key == "extends" ||
           entry.key == "secrets_from" || (special && special(entry));
  });
  check_header();
  check_observed_restart(*this);
}

void Reading::read_faults(const faults::Roster& roster, bool real) {
  const Vocabulary& own = scenario_.system.kind().vocabulary;
  const auto entry = ranges::find(root_.entries, "faults", &Node::Entry::key);
  if (entry != root_.entries.end())
    scenario_.faults = harness::read_faults(reader_, entry->value, place_of(*entry), roster,
                                            real ? faults::with_wire_steps(own) : own);
  check_failures(roster);
  read_failure_limits(*this, roster);
}

const Node* Reading::find(std::string_view path) const {
  const Node* node = &root_;
  while (node != nullptr && !path.empty()) {
    const std::string_view key = first_key(*node, path);
    node = node->find(key);
    path.remove_prefix(std::min(key.size() + 1, path.size()));
  }
  return node;
}

void Reading::report_at(std::string_view path, std::string message, std::string hint) {
  if (const Node* node = find(path)) reader_.report_about(path, place_of(*node), std::move(message), std::move(hint));
}

void Reading::check_header() {
  if (scenario_.version == 0 || scenario_.version > kNewestVersion)
    report_at("version",
              fmt::format("unknown scenario format version {}; this build reads versions 1 and 2", scenario_.version));
  if (scenario_.seeds && (*scenario_.seeds == 0 || *scenario_.seeds > limits::kSeeds))
    report_at("seeds", fmt::format("seeds must be between 1 and {}", limits::kSeeds));
  const std::string wrong = find("name") != nullptr ? wrong_with_scenario_name(scenario_.name) : std::string();
  const std::string nearest = as_scenario_name(scenario_.name);
  if (!wrong.empty()) report_at("name", "name: " + wrong, nearest.empty() ? nearest : "for example " + nearest);
}

void Reading::check_failures(const faults::Roster& roster) {
  const FailureSpec& failures = scenario_.failures;
  if (const Result<double> shape = parse_failure_shape(failures.distribution); !shape)
    report_at("failures.distribution", "distribution: " + shape.error().message);
  const uint64_t sum = failures.kinds.sum_ppb();
  if (sum != 0 && sum != Probability::always().ppb)
    report_at("failures.kinds", fmt::format("the shares in kinds must add up to 100%, not {}%", sum / 1e7));
  const Node* nodes = find("failures.nodes");
  if (nodes == nullptr && failures.mtbf != 0_s && !faults::validate_selector(failures.nodes.front(), roster, {}))
    report_at("failures.mtbf", "failures.nodes is required, because this system has no workers");
  if (nodes == nullptr || reader_.reported_at(place_of(*nodes))) return;
  for (size_t i = 0; i < failures.nodes.size(); ++i) {
    const Result<void> valid = faults::validate_selector(failures.nodes[i], roster, {});
    const Node& place = nodes->kind == Node::Kind::kList ? nodes->items[i] : *nodes;
    if (!valid) reader_.report(place_of(place), "nodes: " + valid.error().message);
  }
}

void Reading::check_accepted(std::span<const SystemKind> systems) {
  const Node* const accept = find("expect.accept");
  if (accept == nullptr) return;
  std::vector<std::string> known{std::string(kNeedlessDuplicates), std::string(kNeedlessReplay),
                                 std::string(kReordering)};
  for (const SystemKind& kind : systems)
    for (const DifferenceName& difference : kind.differences) known.emplace_back(difference.name);
  for (const std::string& setting : scenario_.unresolved) known.push_back(setting.substr(0, setting.find(' ')));
  std::vector<std::string_view> own;
  for (const DifferenceName& difference : scenario_.system.kind().differences) own.push_back(difference.name);
  for (size_t i = 0; i < scenario_.expect.accept.size(); ++i) {
    const std::string& name = scenario_.expect.accept[i];
    // The name of a real setting stays valid when a linked file no longer has that setting, and so does KEY=VALUE.
    if (ranges::count(known, name) != 0 || name.find_first_of("._=") != std::string::npos) continue;
    if (ranges::contains(kRetiredDifferences, name)) continue;
    std::string hint = did_you_mean(name, known);
    if (hint.empty())
      hint = own.empty() ? "this system has no named differences"
                         : fmt::format("known differences: {}", fmt::join(own, ", "));
    reader_.report(place_of(accept->kind == Node::Kind::kList ? accept->items[i] : *accept),
                   fmt::format("unknown difference '{}'", name), std::move(hint));
  }
}

void Reading::check_violated() {
  const Node* violated = find("expect.violated");
  if (violated == nullptr || scenario_.system.kind().invariants.empty()) return;
  std::vector<std::string> known;
  for (const InvariantName& invariant : invariants_of(scenario_.system.kind())) known.emplace_back(invariant.name);
  for (size_t i = 0; i < scenario_.expect.violated.size(); ++i) {
    const std::string& name = scenario_.expect.violated[i];
    if (std::find(known.begin(), known.end(), name) != known.end()) continue;
    std::string hint = did_you_mean(name, known);
    if (hint.empty()) hint = fmt::format("known invariants: {}", fmt::join(known, ", "));
    reader_.report(place_of(violated->kind == Node::Kind::kList ? violated->items[i] : *violated),
                   fmt::format("unknown invariant '{}'", name), std::move(hint));
  }
}

}  // namespace wavetank::harness

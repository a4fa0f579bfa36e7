// Up to release 0.6, `version: 1` meant an idle cluster, a file without `system` meant `barrier`, and one operator's
// `cost` made the other operators idle. For an application, it meant wall time and the whole host.
#include "harness/reader/migrations.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <sstream>

#include "base/ranges.h"
#include "base/text.h"
#include "faults/plan.h"
#include "harness/reader/defaults.h"
#include "harness/reader/override.h"
#include "harness/reader/system_alias.h"
#include "harness/reader/tree_writer.h"
#include "wavetank/system.h"

namespace wavetank::harness {
namespace {

constexpr std::string_view kApplicationSystem = "application";

struct RetiredKey {
  std::string_view path;
  std::string_view replacement;
  std::string_view lasting_value = {};  ///< the value that describes today's behaviour
};

constexpr RetiredKey kRetiredKeys[] = {
    {"engine.deployment.avoid", "a failing worker is now avoided until the job has run for engine.restart.reset_after"},
    {"expect.slowdown", "a slowdown now counts by its delay; limit `expect.latency` if the slowed time matters",
     "delay"},
};

struct EarlierDefault {
  std::string_view system;
  std::string_view key;
  std::string_view value;
  std::string_view change = {};  ///< for the note on a user's file; "": the answer of a run names the key
};

constexpr EarlierDefault kEarlierDefaults[] = {
    {"kafka-streams", "streams.changelog_age", "0s"},
    {"spark", "spark.startup.driver", "17s"},
    {"spark", "spark.startup.first_batch", "11s"},
    {"spark", "spark.supervise", "true"},
    {"kafka-streams", "streams.startup.process", "0s", "a restarted process takes time to start"},
    {"kafka-consumer", "consumer.startup", "0s", "a restarted process takes time to start"},
    {"pulsar", "expect.guarantee", "exactly_once", "a message may be delivered twice"},
    {"zookeeper", "expect.allow_two_holders", "false", "two holders are allowed under `client.fencing`"},
};

/// Removes the entry at the dotted `path` below `map` and returns it.
std::optional<Node::Entry> remove_entry(Node& map, std::string_view path) {
  const size_t dot = path.find('.');
  const auto entry = ranges::find(map.entries, path.substr(0, dot), &Node::Entry::key);
  if (entry == map.entries.end()) return std::nullopt;
  if (dot != std::string_view::npos) return remove_entry(entry->value, path.substr(dot + 1));
  Node::Entry removed = std::move(*entry);
  map.entries.erase(entry);
  return removed;
}

/// Only a reproducer with a digest has a key that marks it. The others are known by the comment that Wavetank wrote.
bool is_stored_run(const Document& file) {
  const auto is_marker = [](std::string_view line) {
    return line.starts_with("# Reproduce: ") || line.starts_with("# See it again: ") ||
           line.starts_with("# With --seed ") ||
           (line.starts_with("# seed ") && line.find(" reached ") != std::string_view::npos);
  };
  return file.root.find("reproduces") != nullptr || ranges::any_of(file.lines, is_marker);
}

/// Release 0.6 wrote `expect.slowdown` into every file of version 2, and no later release does.
bool predates_new_defaults(const Node& root) {
  return root.find("version")->text == "1" || given_value(&root, "expect.slowdown") != nullptr;
}

/// Whether a scenario that leaves out the key has another value than in release 0.6, and a fault that can show it.
bool is_affected(const Scenario& scenario, const EarlierDefault& earlier) {
  if (earlier.key == "expect.guarantee") return true;
  if (!has_production_default(scenario, earlier.key)) return false;
  return earlier.key.starts_with("expect.") || ranges::any_of(scenario.faults.faults, [](const faults::Fault& fault) {
           return fault.kind == "rolling_deploy" ||
                  (fault.lasting && faults::find_fault_kind(fault.kind)->lasting_key == "restart_after");
         });
}

/// `written` without a key that it has, and without the sections that have no other key. It keeps its layout.
std::string without_key(const std::string& written, std::string_view key) {
  Document document = parse_document("", written);
  Node& root = document.root;
  const bool is_compact = yaml_of(root) == written;
  const int last_line = given_value(&root, key)->line;
  int first_line = last_line;
  for (size_t dot = key.rfind('.'); dot != key.npos && given_value(&root, key.substr(0, dot))->entries.size() == 1;
       dot = key.rfind('.')) {
    key = key.substr(0, dot);
    --first_line;
  }
  remove_entry(root, key);
  if (is_compact) return yaml_of(root);
  std::string rest;
  std::istringstream lines(written);
  int number = 0;
  for (std::string line; std::getline(lines, line);)
    if (++number < first_line || number > last_line) rest.append(line).push_back('\n');
  return rest;
}

bool states_operator_cost(std::span<const std::string> keys) {
  return ranges::any_of(
      keys, [](const std::string& key) { return key.starts_with("job.operators.") && key.ends_with(".cost"); });
}

}  // namespace

void migrate_stored_run(const Document& file, const SystemKind& kind, Node& root) {
  const Node* const version = root.find("version");
  if (version == nullptr || !is_stored_run(file)) return;
  std::vector<std::string> settings;
  if (kind.adviser != nullptr && root.find("system") == nullptr)
    settings.push_back(fmt::format("system={}", kind.name));
  if (kind.adviser != nullptr && version->text == "1" && root.find("assume") == nullptr)
    settings.push_back(fmt::format("assume={}", kIdle));
  // It keeps its kind of time, but not its access to the host.
  if (kind.name == kApplicationSystem && version->text == "1" && root.find("time") == nullptr)
    settings.emplace_back(root.find("flink") != nullptr ? "time=virtual" : "time=wall");
  for (const EarlierDefault& earlier : kEarlierDefaults)
    if (predates_new_defaults(root) && earlier.system == kind.name && given_value(&root, earlier.key) == nullptr)
      settings.push_back(fmt::format("{}={}", earlier.key, earlier.value));
  if (states_operator_cost(stated_keys(root)) && given_value(&root, "job.busy") == nullptr)
    settings.emplace_back("job.busy=0%");
  const int line = version->line;
  std::vector<Problem> none;
  for (const std::string& setting : settings) apply_override(root, setting, -line, none);
}

std::vector<Problem> remove_retired_keys(Node& root, SectionReader& reader) {
  std::vector<Problem> notes;
  for (const RetiredKey& key : kRetiredKeys) {
    const std::optional<Node::Entry> entry = remove_entry(root, key.path);
    if (!entry || (!key.lasting_value.empty() && entry->value.text == key.lasting_value)) continue;
    notes.push_back(reader.problem(place_of(*entry), fmt::format("note: {} no longer has any effect", key.path),
                                   std::string(key.replacement)));
  }
  return notes;
}

std::string in_first_spelling(std::string written, const Scenario& scenario) {
  const SystemKind& kind = scenario.system.kind();
  // Release 0.6 wrote neither its own defaults nor those that production has gained since.
  for (const EarlierDefault& earlier : kEarlierDefaults) {
    if (earlier.system != kind.name) continue;
    const Document document = parse_document("", written);
    const Node* const value = given_value(&document.root, earlier.key);
    if (value != nullptr && (value->text == earlier.value || has_production_default(scenario, earlier.key)))
      written = without_key(written, earlier.key);
  }
  const auto erase_line = [&](std::string_view key, std::string_view value) {
    written = replaced(written, fmt::format("\n{}: {}\n", key, value), "\n");
  };
  if (alias_of(kind)) erase_line("system", name_in_files(scenario));
  if (kind.adviser == nullptr || scenario.assume == kIdle) {
    erase_line("assume", kIdle);
    const uint32_t version = kind.adviser == nullptr ? scenario.version : 1;
    return fmt::format("version: {}{}", version, written.substr(written.find('\n')));
  }
  // `slowdown` stood last in `expect`, apart from `accept`.
  if (const size_t flow = written.find("\nexpect: {"); flow != std::string::npos)
    return written.insert(std::min(written.find(", accept:", flow), written.find("}\n", flow)), ", slowdown: delay");
  if (written.find("\nexpect:\n") == std::string::npos) {
    if (written.find(": {") != std::string::npos) return written + "expect: {slowdown: delay}\n";
    written += "expect:\n";
  }
  const size_t accept = written.find("\n  accept:");
  return written.insert(accept == std::string::npos ? written.size() : accept + 1, "  slowdown: delay\n");
}

std::vector<Problem> changed_defaults(const Scenario& scenario) {
  if (scenario.version == kNewestVersion) return {};
  const auto states = [&](std::string_view key) { return ranges::count(scenario.stated, key) != 0; };
  std::vector<Problem> notes;
  const auto note = [&](const std::string& change, std::string hint) {
    notes.push_back({.file = scenario.path, .message = "note: since 0.7, " + change, .hint = std::move(hint)});
  };
  const SystemKind& kind = scenario.system.kind();
  if (const std::optional<SystemAlias> alias = alias_of(kind); alias && !states("system") && !states(alias->key))
    note(fmt::format("a file without `system` means `{}`, and not `{}`", alias->name, kind.name),
         fmt::format("add `system: {}` to confirm that, or `system: {}` for the earlier engine", alias->name,
                     kind.name));
  if (kind.name == kApplicationSystem)
    note("`version: 1` runs in virtual time too, and gets none of this machine's variables and sockets",
         "write `version: 2` to confirm that, and add `time: wall`, `inherit_env` or `host_sockets` as needed");
  for (const EarlierDefault& earlier : kEarlierDefaults)
    if (earlier.system == kind.name && !earlier.change.empty() && !states(earlier.key) &&
        is_affected(scenario, earlier))
      note(std::string(earlier.change),
           fmt::format("set `{}` to confirm that; it was `{}`", earlier.key, earlier.value));
  if (!states("assume") && !scenario.production_defaults.empty())
    note(fmt::format("`version: 1` gets the defaults of production too: {}",
                     fmt::join(scenario.production_defaults, ", ")),
         "write `version: 2` to confirm that, or add `assume: idle` for the earlier idle cluster");
  return notes;
}

}  // namespace wavetank::harness

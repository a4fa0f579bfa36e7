// A failure is split into parts, each of which needs an entry: a known cause, or else a violated check.
#include "real/application/known_failures.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "env/text.h"
#include "real/application/terms.h"
#include "real/cause/known_patterns.h"
#include "scenarios/text/name.h"
#include "scenarios/text/yaml_text.h"

namespace wavetank::real {
namespace {

/// One of the two members is empty.
struct FailurePart {
  std::string cause;
  std::string check;
  friend auto operator<=>(const FailurePart&, const FailurePart&) = default;
};

std::set<FailurePart> parts_of_failure(const scenarios::RunResult& run, const scenarios::RealRun& real) {
  std::set<FailurePart> parts;
  for (const std::string& check : scenarios::violated_by(run)) {
    bool explained = false;
    for (const scenarios::FailureCause& cause : real.causes) {
      if (std::ranges::count(cause.checks, check) == 0) continue;
      explained = true;
      parts.insert(cause.pattern == kUnknownCause.name ? FailurePart{"", check} : FailurePart{cause.pattern, ""});
    }
    if (!explained) parts.insert({"", check});
  }
  return parts;
}

/// A reproducer has the description of its fault as a sentence.
std::string comparable_name(std::string_view name) {
  return lower_case(name.ends_with('.') ? name.substr(0, name.size() - 1) : name);
}

std::string entry_line(const FailurePart& part, const NamedFaults& faults) {
  const bool by_cause = !part.cause.empty();
  const std::string& fault = by_cause ? faults.kinds.back() : faults.names.back();
  const std::string& subject = by_cause ? part.cause : part.check;
  return fmt::format("  {}: {{{}: {}, fault: {}, reason: WHY}}",
                     scenarios::as_scenario_name(fmt::format("{} {}", subject, fault)), by_cause ? "cause" : "check",
                     subject, scenarios::yaml_text(fault));
}

std::string pattern_names() {
  std::set<std::string_view> names;
  for (const Pattern& pattern : kKnownPatterns) names.insert(pattern.name);
  return fmt::to_string(fmt::join(names, ", "));
}

}  // namespace

NamedFaults faults_of_plan(const scenarios::Scenario& scenario, const scenarios::RunResult& run) {
  NamedFaults named{{}, {scenario.summary}};
  for (const faults::Fault& fault : scenario.faults.faults) {
    const auto had_effect = [&](const faults::LedgerEntry& entry) {
      return entry.touched > 0 && (entry.id == fault.id || entry.id.starts_with(fault.id + "#"));
    };
    if (std::ranges::none_of(run.ledger, had_effect)) continue;
    named.kinds.push_back(fault.kind);
    named.names.push_back(fault.id);
  }
  return named.kinds.empty() ? NamedFaults() : named;
}

bool applies_to(const KnownFailureSpec& known, const NamedFaults& faults) {
  if (!known.cause.empty()) return std::ranges::count(faults.kinds, known.fault) != 0;
  return std::ranges::count(faults.names, comparable_name(known.fault), comparable_name) != 0;
}

void accept_known_failures(const scenarios::Scenario& scenario, const NamedFaults& faults, scenarios::RunResult& run) {
  const ApplicationSpec* const spec = application_of(scenario);
  const bool failed = run.outcome == scenarios::Outcome::kViolated || run.outcome == scenarios::Outcome::kNotConverged;
  if (spec == nullptr || !run.real || !failed || faults.kinds.empty()) return;
  scenarios::RealRun& real = *run.real;
  real.known.clear();
  real.acceptance.clear();
  for (const FailurePart& part : parts_of_failure(run, real)) {
    const auto entry = std::ranges::find_if(spec->known_failures, [&](const KnownFailureSpec& known) {
      return known.cause == part.cause && known.check == part.check && applies_to(known, faults);
    });
    if (entry == spec->known_failures.end())
      real.acceptance.push_back(entry_line(part, faults));
    else
      real.known.push_back({entry->name, entry->reason});
  }
  if (real.acceptance.empty()) return;
  real.known.clear();
  real.acceptance.insert(real.acceptance.begin(), "known_failures:");
}

void accept_known_failures(const scenarios::Scenario& scenario, scenarios::RunResult& run) {
  const NamedFaults faults = faults_of_plan(scenario, run);
  accept_known_failures(scenario, faults, run);
  const ApplicationSpec* const spec = application_of(scenario);
  if (spec == nullptr || run.outcome != scenarios::Outcome::kHeld) return;
  for (const KnownFailureSpec& known : spec->known_failures)
    if (applies_to(known, faults))
      run.caveats.insert(run.caveats.begin(), fmt::format("The known failure `{}` did not occur.", known.name));
}

std::vector<SpecMistake> known_failure_mistakes(const KnownFailureSpec& known) {
  std::vector<SpecMistake> mistakes;
  const auto add = [&](const char* key, std::string message, std::string hint) {
    mistakes.push_back({{"known_failures", known.name, key}, std::move(message), std::move(hint)});
  };
  if (known.cause.empty() == known.check.empty())
    add("cause", "a known failure needs either `cause` or `check`", "copy the line that the failure has printed");
  if (known.cause == kUnknownCause.name)
    add("cause", "an unknown cause cannot be accepted as such", "name one `check` and one `fault` instead");
  else if (!known.cause.empty() && std::ranges::count(kKnownPatterns, known.cause, &Pattern::name) == 0)
    add("cause", fmt::format("there is no cause '{}'", known.cause), "the causes are " + pattern_names());
  if (!known.check.empty() && std::ranges::count(application_checks(), known.check, &ApplicationCheck::name) == 0)
    add("check", fmt::format("there is no check '{}'", known.check), "`wavetank explain application` lists the checks");
  if (!known.cause.empty() && faults::find_fault_kind(known.fault) == nullptr)
    add("fault", fmt::format("'{}' is no kind of fault", known.fault), "write a kind such as kill, stop or delay");
  if (known.reason.empty() || known.reason == "WHY")
    add("reason", "a known failure needs a reason", "say why the team accepts it, or link its ticket");
  return mistakes;
}

}  // namespace wavetank::real

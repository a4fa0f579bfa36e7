// The commands that run nothing: schema, explain, events, diff.
#include <fmt/format.h>

#include "base/escape.h"
#include "base/program_name.h"
#include "cli/common/command_descriptions.h"
#include "cli/common/commands.h"
#include "cli/common/output.h"
#include "cli/common/program.h"
#include "harness/reader/fields.h"
#include "harness/reader/system_alias.h"
#include "harness/reader/vocabulary.h"
#include "harness/run/trace/trace_difference.h"
#include "reports/text/glossary.h"

namespace wavetank::cli {

int show_schema() {
  std::vector<SystemKind> systems(program().systems.begin(), program().systems.end());
  if (program().application != nullptr) systems.push_back(*program().application);
  fmt::print("{}", harness::json_schema(systems));
  return kHeld;
}

int explain_key(const std::string& term) {
  const Result<std::string> key = harness::explain(program().systems, term);
  // The same word can be several of these: "restart" is a section of the engine and a part of each recovery.
  std::string text = key ? *key : "";
  for (const std::string& other :
       {harness::explain_system(program().systems, term), harness::explain_event(program().systems, term),
        harness::explain_invariant(program().systems, term), harness::explain_difference(program().systems, term),
        program().explain ? program().explain(term) : std::string(), reports::explain_word(term),
        explain_command_or_option(term), program().explain_rules ? program().explain_rules(term) : std::string()})
    text += (text.empty() || other.empty() ? "" : "\n") + other;
  if (!text.empty()) {
    say(for_this_program(text), columns());
    return kHeld;
  }
  std::vector<std::string> words;
  for (const reports::Word& word : reports::glossary()) words.emplace_back(word.name());
  const std::string hint = key.error().hint.empty() ? harness::did_you_mean(term, words) : key.error().hint;
  return usage_failure("{}{}{}", escape::terminal(key.error().message), hint.empty() ? "" : "; ", hint);
}

int show_events() {
  fmt::print("{}", harness::event_vocabulary(program().systems));
  return kHeld;
}

int compare_trace_files(const std::vector<std::string>& paths) {
  const Result<harness::TraceDifference> difference = harness::compare_traces(paths.at(0), paths.at(1));
  if (!difference) return usage_failure("{}", difference.error().message);
  fmt::print("{}", difference->text);
  return difference->same ? kHeld : kDifferent;
}

}  // namespace wavetank::cli

// A line names the source of its terms once for each group, with the guesses last.
#include "reports/text/contract_text.h"

#include <fmt/format.h>

#include <map>

#include "base/counted.h"
#include "reports/text/words.h"

namespace wavetank::reports {
namespace {

using harness::ContractTerm;

/// `values` are those of all terms with this key and one source.
std::string term_phrase(const std::string& key, const std::vector<std::string>& values) {
  if (key == "guarantee") return values.front() == "exactly_once" ? "exactly once" : "at least once";
  if (key == "updates") return values.front() == "true" ? "the last result of each key counts" : "each result counts";
  if (key == "dead_letters") return "dead letters";
  const std::string names = "`" + joined(values, "`, `") + "`";
  if (key == "identity") return "identified by " + names;
  if (key == "idempotency_key") return "repetitions under one " + names + " count once";
  if (key == "ignore") return "not compared: " + names;
  if (key == "exact") return names + " must be exact";
  if (values.size() > 1) return fmt::format("{} are {}", names, key);
  return fmt::format("{} is {} {}", names, key == "averages" ? "an" : "a", key.substr(0, key.size() - 1));
}

std::string contract_line(const std::string& output, const std::vector<ContractTerm>& contract) {
  std::vector<std::string> groups;
  using enum ContractTerm::Source;
  for (const ContractTerm::Source source : {kStated, kDefault, kProven, kGuessed}) {
    std::vector<std::string> keys;
    std::map<std::string, std::vector<std::string>> values;
    for (const ContractTerm& term : contract) {
      if (term.output != output || term.source != source) continue;
      if (!values.contains(term.key)) keys.push_back(term.key);
      values[term.key].push_back(term.value);
    }
    for (std::string& key : keys) key = term_phrase(key, values.at(key));
    if (!keys.empty()) groups.push_back(fmt::format("{} ({})", joined(keys), name_of(source)));
  }
  return fmt::format("{}: {}", output, joined(groups, "; "));
}

struct KnownTally {
  std::string reason;
  std::string first;  ///< the fault under which it occurred first
  uint64_t count = 0;
};

std::map<std::string, KnownTally> tally_known_failures(const harness::SuiteResult& suite) {
  std::map<std::string, KnownTally> tallies;
  const auto add = [&](const std::vector<harness::KnownFailure>& all, const std::string& fault) {
    for (const harness::KnownFailure& known : all)
      ++tallies.try_emplace(known.name, KnownTally{known.reason, fault}).first->second.count;
  };
  for (const harness::RunResult& run : suite.runs)
    if (run.real) add(run.real->known, "");
  for (const harness::RealSearch& search : suite.real_searches)
    for (const harness::SearchedFault& fault : search.faults) add(fault.known, fault.description);
  return tallies;
}

}  // namespace

std::vector<std::string> contract_lines(const std::vector<ContractTerm>& contract) {
  std::vector<std::string> lines;
  for (size_t i = 0; i < contract.size(); ++i)
    if (i == 0 || contract[i].output != contract[i - 1].output)
      lines.push_back(contract_line(contract[i].output, contract));
  return lines;
}

std::vector<std::string> contract_sentences(const harness::SuiteResult& suite) {
  std::vector<std::string> sentences;
  if (suite.runs.empty()) return sentences;
  if (const std::optional<harness::RealRun>& real = suite.runs.front().real)
    for (const std::string& line : contract_lines(real->contract)) sentences.push_back("Contract of " + line);
  return sentences;
}

std::vector<std::string> known_failure_sentences(const harness::SuiteResult& suite) {
  std::vector<std::string> sentences;
  const std::map<std::string, KnownTally> tallies = tally_known_failures(suite);
  for (const auto& [name, tally] : tallies) {
    const std::string where = tally.first.empty() ? "in " + counted(tally.count, "run")
                              : tally.count == 1
                                  ? fmt::format("under the fault \"{}\"", tally.first)
                                  : fmt::format("under {} faults, such as \"{}\"", tally.count, tally.first);
    sentences.push_back(fmt::format("The known failure `{}` occurred {}. Reason: {}", name, where, tally.reason));
  }
  std::map<std::string, size_t> unseen;
  for (const harness::RealSearch& search : suite.real_searches)
    for (const harness::KnownFailure& known : search.known_not_seen) ++unseen[known.name];
  for (const auto& [name, searches] : unseen)
    // One shard has only a part of the faults.
    if (!tallies.contains(name) && suite.shard.empty() && searches == suite.real_searches.size())
      sentences.push_back(fmt::format(
          "The known failure `{}` no longer occurs, or needs luck. If it is fixed, remove it from `known_failures`.",
          name));
  return sentences;
}

std::string known_failures_remark(const harness::SuiteResult& suite) {
  const size_t count = tally_known_failures(suite).size();
  return count == 0 ? "" : "with " + counted(count, "known failure");
}

}  // namespace wavetank::reports

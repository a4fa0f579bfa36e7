// One table, from which the page, `wavetank explain` and the completion of command lines read.
#include "reports/glossary.h"

#include <fmt/format.h>

#include <algorithm>

namespace wavetank::reports {
namespace {

constexpr Word kWords[] = {
    {"aborted", "A checkpoint that the coordinator has given up; its cause stands beside it."},
    {"alignment",
     "The time from a task's first barrier of a checkpoint to its last: until then it takes no more from the channels "
     "that were first."},
    {"anchor|anchored",
     "The event of the engine at which a kept failure's fault struck. Another build tries the fault there again, and "
     "not at its time."},
    {"async", "The part of a checkpoint in which a task works on while its state is stored."},
    {"backpressure", "Tasks stand still, because a channel has no credit left or a broker does not keep up."},
    {"barriers|barriers under way", "A checkpoint is triggered, and some task has not taken its snapshot."},
    {"baseline", "Results of an earlier build, with which those of this one are compared."},
    {"between checkpoints", "The job runs, and no checkpoint is under way."},
    {"broken",
     "A setting that could not be measured: no checkpoint completes, or the job does not keep up or come back."},
    {"catch up|catching up",
     "The last part of a recovery: the job runs and has done again what was rolled back, and is not yet where the same "
     "run without faults is."},
    {"committing", "A checkpoint is complete, and not every sink has committed what it covers."},
    {"completed", "A checkpoint that is durable as a whole: the job can go back to it."},
    {"completing", "Every snapshot of a checkpoint is acknowledged, and it is not durable as a whole."},
    {"crashed", "The process that simulated the run has died, of a failed check or a signal."},
    {"detect",
     "The first part of a recovery: until the coordinator has decided that the attempt is lost. Of a takeover: until "
     "another machine wants to lead."},
    {"digest", "A number over everything that happened in a run. The same build, scenario and seed give the same."},
    {"disturbance", "A recovery without a restart: the job fell behind, and caught up by itself."},
    {"down", "The process of a node is dead, or its machine without power."},
    {"dropped", "A setting that was clearly worse than another early on, and was not measured further."},
    {"duplicates|doubled", "Records or results that count twice in the committed output or in the input log."},
    {"elect",
     "A part of a recovery: a coordinator has missed the one that led, and does not lead in its place yet. Of a "
     "takeover: until a machine has the votes."},
    {"failed|failing",
     "An invariant was violated, the engine did not come back, or a verdict over all runs of a scenario went wrong."},
    {"finished", "The job is over."},
    {"held|holds", "It was put to the test and is true; of a run, that all of it was."},
    {"inconclusive",
     "Nothing failed, and yet the runs prove less than the scenario asks for: a fault touched nothing, an expectation "
     "was never exercised, or a quantile has too few recoveries."},
    {"interrupted", "Ended before all runs were done; what had finished is reported."},
    {"invariant", "Something that must stay true in every run, whatever fails: `wavetank list --invariants`."},
    {"lag|behind", "Records that have come and were not read yet; also the time that the job needs to read them."},
    {"latency", "The wait of a record from its coming until what it led to is committed and can be read."},
    {"losses", "Records or results that do not count in the committed output or in the input log."},
    {"lost", "A checkpoint whose coordinator died before it was complete; or a record that does not count."},
    {"max|max of",
     "The longest recovery. \"max of 12\" stands where a quantile would be: of so few recoveries it is their maximum, "
     "and says nothing of its own."},
    {"measured", "A setting that was looked at to the end of the search."},
    {"not converged|did not converge",
     "All faults were over, and the engine did not come back within expect.converge_within."},
    {"not deterministic|nondeterministic", "The same build, scenario and seed gave another digest."},
    {"not exercised", "The run gave no occasion to check it, so that nothing is known."},
    {"not run|nothing ran", "No run was made, so that nothing is known."},
    {"p50|median|recovery p50", "Half of all recoveries took no longer."},
    {"p90|recovery p90", "Nine of ten recoveries took no longer. Fewer than 10 have none."},
    {"p99|recovery p99",
     "99 of 100 recoveries took no longer. Fewer than 100 have none; 299 bound it with 95 % confidence."},
    {"partitioned", "A fault cuts the node off from others."},
    {"passed", "Every run held, and so did the verdicts over all runs."},
    {"paused", "The process of a node stands still; its sockets stay open."},
    {"pending|under way", "A checkpoint that was neither complete nor given up when the run ended."},
    {"recovery|recoveries|episode",
     "The time from a fault's first effect until the sources are again where the same run without faults is, and stay "
     "there. It counts with or without a restart."},
    {"replay", "A part of a recovery: sources hand on again what they had handed on before the failure."},
    {"reproduced", "A kept failure that was run again, and is the same run and fails the same way."},
    {"reproducer", "The scenario file that keeps a failing run, with every fault and setting written out."},
    {"restart",
     "A part of a recovery: from the decision that the attempt is lost until the first task of a new one begins to "
     "restore."},
    {"restarting", "The attempt is lost, and no other is being deployed."},
    {"restore|restoring", "A part of a recovery: tasks fetch their state, until every one of them runs."},
    {"seed|seeds", "The number that all chance of a run comes from. Another seed is another run of the same scenario."},
    {"shrunk", "The smallest scenario that was found to fail in the same way."},
    {"stale", "A kept failure of which nothing is known any more: a fault waits for an event that does not come."},
    {"starting", "The job has not run yet."},
    {"storing|storing snapshots", "Every task has taken its snapshot, and not every one is acknowledged."},
    {"sync", "The part of a checkpoint in which a task stands still to serialise its state."},
    {"take over",
     "The last part of a takeover: the new leader does not serve its partition yet, or has not heard from all tasks."},
    {"takeover|takeovers",
     "The time from the loss of a coordinator or a broker that led until another does its work. The job need not fall "
     "behind meanwhile: that would be a recovery."},
    {"too slow", "The run had no result within `--timeout` of real time, and was ended."},
    {"undecided", "So far the failures that were simulated tell neither that a limit is kept nor that it is broken."},
    {"unfinished|censored",
     "A recovery that was not over when observation ended. It counts as longer than any other, and its figure has a > "
     "before it."},
    {"unfit", "A setting that breaks a limit."},
    {"unmeasured", "A setting that the budget did not last for."},
    {"up", "The node runs, and nothing is known to be wrong with it."},
    {"vacuous", "A fault that had to touch something and never did, in any run: the scenario tests less than it says."},
    {"violated", "It was put to the test and is not true; witnesses say where."},
    {"wait for slots", "A part of a recovery: a machine is away, and without it there are too few slots for the job."},
    {"while the fault lasts",
     "A part of a recovery without a restart: as long as its fault lasts the job can wait, but not catch up."},
    {"witness|witnesses", "A record, a result or a moment that shows that an invariant is violated."},
    {"worse than before",
     "Every run held, and yet some scenario fails more, or recovers more slowly, than in the baseline."},
};

/// How names are compared.
std::string plain_name(std::string_view name) {
  std::string plain;
  for (const char c : name)
    plain += c == '_' || c == '-' ? ' ' : c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  return plain;
}

}  // namespace

std::span<const Word> glossary() { return kWords; }

const Word* find_word(std::string_view name) {
  const std::string wanted = plain_name(name);
  for (const Word& word : kWords) {
    std::string_view names = word.names;
    while (!names.empty()) {
      const std::string_view one = names.substr(0, names.find('|'));
      if (one == wanted) return &word;
      names.remove_prefix(std::min(one.size() + 1, names.size()));
    }
  }
  return nullptr;
}

std::string explain_word(std::string_view name) {
  const Word* const word = find_word(name);
  return word == nullptr ? "" : fmt::format("A word of reports: {}\n  {}\n", word->name(), word->meaning);
}

}  // namespace wavetank::reports

// Each deploy has a run of its own, because that run begins with the previous version.
#include "real/search/deploy_faults.h"

#include <algorithm>
#include <array>

#include "real/record/versions.h"
#include "real/search/adapter.h"
#include "real/search/trial_maker.h"
#include "real/spec/versions.h"

namespace wavetank::real {
namespace {

constexpr const char* kDeployRow = "deploy";
constexpr Duration kInputAfterDeploy = 1_s;

/// A pass counts only if work was left for the version that started last.
std::optional<MissedMoment> missed_deploy(const Record& record) {
  const std::vector<VersionChange> changes = version_changes(record);
  if (changes.empty()) return MissedMoment{"the deploy did not take place"};
  const Time last = changes.back().event->at;
  if (!record.input.empty() && record.input.back().sent > last) return std::nullopt;
  const auto is_later = [&](const StoredRecord& each) { return each.written > last && each.written != Time::never(); };
  for (const Stream& stream : record.streams)
    if (stream.reference == 0 && stream.kind != Stream::Kind::kInput && std::ranges::any_of(stream.records, is_later))
      return std::nullopt;
  return MissedMoment{"the input ended before the deploy did; send more `records`, or lower the input's `rate`"};
}

class ProgramDeploys {
 public:
  ProgramDeploys(const SearchSubject& subject, const DeployRow& row) : subject_(subject), row_(row) {
    request_.wait = whole_seconds(profile_.absence() + profile_.startup);
    request_.work = whole_seconds(std::min(profile_.commit_period(), 60_s) + 2_s);
  }

  void add_all() const {
    add(faults::kStopStart, "all instances are stopped, and start in the new version", {first(faults::kStopStart)}, 1);
    if (subject_.backlog) {
      add(faults::kKillStart, "all instances are killed, and start in the new version", {first(faults::kKillStart)}, 1);
      for (const char* way : {faults::kRolling, kRollback}) row_.exclude(way, "a backlog may end before a second step");
      return;
    }
    if (instances() > 1)
      roll(add(faults::kRolling, "the new version replaces one instance at a time", {first(faults::kRolling)},
               instances()));
    else
      row_.exclude(
          faults::kRolling,
          "it runs as one instance; give it `count: 2` if a deploy starts a second one, or list it in `deploy.skip`");
    add(faults::kKillStart, "all instances are killed, start in the new version, and are killed again",
        {kill_with_work_in_flight(), second("kill-again", faults::kKillStart, "new")}, 2);
    const char* const way = only_rolls_ ? faults::kRolling : faults::kStopStart;
    Trial& rollback = add(kRollback, "the new version is deployed, and then rolled back",
                          {first(way), second(kRollback, way, "previous")}, 2 * (only_rolls_ ? instances() : 1));
    if (only_rolls_) roll(rollback);
  }

 private:
  /// Both versions must be at work, so a program that may have a second instance gets one.
  uint32_t workers() const {
    const bool may_have_two = profile_.in_group || only_rolls_;
    return spec_.programs.empty() && may_have_two ? std::max(profile_.workers, 2U) : profile_.workers;
  }
  uint32_t instances() const {
    uint32_t sum = 0;
    for (const ProgramSpec& program : spec_.programs) sum += program.count;
    return std::max(sum, workers());
  }
  void roll(Trial& trial) const { trial.shape.workers = workers(); }

  faults::Fault first(const char* way) const {
    faults::DeployRequest request = request_;
    request.way = way;
    return deploy_fault(faults::kDeploy, {.at = subject_.backlog ? 0_s : kLead}, request);
  }
  /// A queue's consumer is idle between two messages, unlike a member of a group with its uncommitted offsets.
  faults::Fault kill_with_work_in_flight() const {
    faults::Fault kill = first(faults::kKillStart);
    for (const Profile* program : profile_.each_program())
      for (const Profile::Step& step : program->steps)
        if (step.kind == Profile::Step::Kind::kDeliver && step.is_steady() && !step.parsed)
          kill.trigger = Moment{step, true}.trigger();
    return kill;
  }
  /// It waits for the first, so a search cannot shrink that one away.
  faults::Fault second(const char* id, const char* way, const char* to) const {
    faults::DeployRequest request = request_;
    request.way = way;
    request.to = to;
    return deploy_fault(id, after_start_of(faults::kDeploy, request.work), request);
  }

  /// A process that does not leave its group keeps the next one waiting for a session, and one that ignores SIGTERM
  /// works on until it is killed.
  Trial& add(const char* way, const char* description, std::vector<faults::Fault> faults, uint32_t steps) const {
    Trial& trial = row_.add(way, description, std::move(faults));
    trial.length =
        (request_.wait + request_.work) * (steps - 1) + request_.grace + profile_.startup + kInputAfterDeploy;
    trial.waiting = trial.length;
    return trial;
  }

  const SearchSubject& subject_;
  const DeployRow& row_;
  const Profile& profile_ = subject_.profile;
  const ApplicationSpec& spec_ = *application_of(subject_.scenario);
  bool only_rolls_ = std::ranges::count(spec_.deploy.skip, faults::kStopStart) != 0;
  faults::DeployRequest request_;
};

}  // namespace

faults::Fault deploy_fault(std::string id, faults::Trigger trigger, const faults::DeployRequest& request) {
  faults::Fault fault{std::move(id), std::move(trigger), faults::kDeploy, {{"way", {request.way}}}};
  const faults::DeployRequest usual;
  if (request.to != usual.to) fault.arguments.push_back({"to", {request.to}});
  if (request.wait != usual.wait) fault.arguments.push_back({"wait", {format_option(request.wait)}});
  if (request.work != usual.work) fault.arguments.push_back({"work", {format_option(request.work)}});
  return fault;
}

DeployRow::DeployRow(const SearchSubject& subject, FaultTable& table) : table_(table) {
  table.add_row(FaultTable::Section::kEngine, kDeployRow,
                std::array{faults::kStopStart, faults::kRolling, faults::kKillStart, kRollback});
  for (const std::string& way : application_of(subject.scenario)->deploy.skip)
    table.exclude({kDeployRow, way}, "`deploy.skip` names it", false);
}

Trial& DeployRow::add(const char* way, std::string description, std::vector<faults::Fault> faults) const {
  return table_.add({.group = fault_group::kDeploys,
                     .description = std::move(description),
                     .faults = std::move(faults),
                     .shape = table_.scope().usual,
                     .alone = true,
                     .cell = {kDeployRow, way},
                     .has_traffic = true,
                     .missed_moment = missed_deploy,
                     .requested = true});
}

void DeployRow::exclude(const char* way, const std::string& reason) const {
  table_.exclude({kDeployRow, way}, reason, true);
}

void add_deploy_faults(const SearchSubject& subject, FaultTable& table) {
  const ApplicationSpec* const spec = application_of(subject.scenario);
  if (spec == nullptr || !spec->previous_scenario) return;
  const DeployRow row(subject, table);
  const auto has_own_way = [&](const FaultAdapter* adapter) { return adapter->add_deploys(subject, row); };
  if (std::ranges::none_of(fault_adapters(), has_own_way)) ProgramDeploys(subject, row).add_all();
}

}  // namespace wavetank::real

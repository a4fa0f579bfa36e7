// What a program's links get besides the faults of their steps: a silent death, and a row for each link that the
// fault-free runs cannot show.

#include "base/ranges.h"
#include "faults/forget_connections.h"
#include "tester/search/generator.h"
#include "tester/spec/application.h"

namespace wavetank::tester {
namespace {

constexpr const char* kSilentDeath[] = {"silent death"};
constexpr const char* kFaultsOfMessages[] = {"messages"};
constexpr const char* kNeedsIsolation = "it cannot be combined with --no-isolation";
constexpr const char* kUnseenWithoutIsolation =
    "with --no-isolation, the proxy does not see the connections to services";
/// A blocking read has begun by then, and the next record has not come yet.
constexpr Duration kBetweenRecords = kLead + 270_ms;
/// The request timeout of Kafka's Java client, which a fetch in flight waits for.
constexpr Duration kUsualRequestTimeout = 30_s;

bool has_server(const Profile& whole, Profile::Role::Kind kind) {
  return ranges::count(whole.roles, kind, &Profile::Role::kind) != 0;
}

bool listens_on_port(const SearchSubject& subject, const std::string& role) {
  const ApplicationSpec* const spec = application_of(subject.scenario);
  return spec != nullptr && ranges::any_of(spec->all_programs(), [&](const ProgramSpec& program) {
           return program.name == role && program.port != 0;
         });
}

void add_silent_death(const TrialMaker& maker) {
  const CellName cell{"connections of " + selector_of(maker.role), kSilentDeath[0]};
  maker.table.add_row(FaultTable::Section::kEngine, cell.target, kSilentDeath);
  if (!maker.table.scope().isolated) maker.table.exclude(cell, kNeedsIsolation, true);
  FaultTrial& trial = maker.add(
      cell, {fault_group::kLost,
             "the connections of all workers die silently",
             {{"silent", {.at = kBetweenRecords}, faults::kForgetConnections, {{"link", {selector_of(maker.role)}}}}},
             kSlow});
  trial.always_quick = trial.real_waiting = true;
  trial.waiting = maker.profile.parsed(Profile::Step::Kind::kDeliver) != nullptr ? kUsualRequestTimeout : 0_s;
}

/// A server's steps are those of its clients, and without a server there is nothing to call.
void explain_missing_steps(const SearchSubject& subject, const TrialMaker& maker) {
  using enum Profile::Role::Kind;
  const bool isolated = maker.table.scope().isolated;
  const bool has_services = has_server(subject.profile, kService);
  if (!has_services && !has_server(subject.profile, kBroker) && !has_server(subject.profile, kEndpoint)) return;
  if (listens_on_port(subject, maker.role) && (isolated || !has_services)) return;
  const CellName cell{"steps of " + selector_of(maker.role), kFaultsOfMessages[0]};
  maker.table.add_row(FaultTable::Section::kEngine, cell.target, kFaultsOfMessages);
  maker.table.require(cell, !isolated && has_services
                                ? kUnseenWithoutIsolation
                                : "it sent no request over TCP; check its addresses, because a client can take "
                                  "`localhost` for a Unix socket");
}

void explain_unused_services(const SearchSubject& subject, FaultTable& table) {
  for (const Profile::Role& role : subject.profile.roles) {
    if (role.kind != Profile::Role::Kind::kService || role.called || !role.exempt.empty() ||
        ranges::count(subject.services, role.name) == 0)
      continue;
    const CellName cell{"requests to " + role.name, kFaultsOfMessages[0]};
    table.add_row(FaultTable::Section::kEngine, cell.target, kFaultsOfMessages);
    table.explain(cell, table.scope().isolated ? "no program has called it over TCP" : kUnseenWithoutIsolation, true);
  }
}

}  // namespace

void add_link_faults(const SearchSubject& subject, FaultTable& table) {
  if (application_of(subject.scenario) != nullptr)
    for (const Profile* program : subject.profile.each_program()) {
      if (program->steps.empty())
        explain_missing_steps(subject, {table, *program});
      else
        add_silent_death({table, *program});
    }
  explain_unused_services(subject, table);
}

}  // namespace wavetank::tester

// The comparison goes both ways, because at-least-once allows more results than the reference has.
#include "tester/reference/renewal.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "wavetank/codec.h"

namespace wavetank::tester {
namespace {

std::vector<std::string> outputs_changed_in(const ApplicationSpec& spec, Record run, const Learning& learning) {
  run.streams.insert(run.streams.end(), learning.run.references.begin(), learning.run.references.end());
  return changed_outputs(spec, run, /*caught_up=*/true);
}

bool is_learnt_alike(const LearntOutput& one, const LearntOutput& other) {
  return one.spec.name == other.spec.name && one.summary == other.summary && one.doubt == other.doubt &&
         encode(one.contract).text() == encode(other.contract).text();
}

bool allows_the_same(const Learning& one, const Learning& other) {
  return one.any_rate == other.any_rate && one.divisible == other.divisible &&
         one.strict.ordered == other.strict.ordered && one.strict.without_duplicates == other.strict.without_duplicates;
}

}  // namespace

std::expected<RenewedReference, std::string> renew_reference(const harness::Scenario& scenario,
                                                             const FaultFreeRecords& kept, const Record& fresh) {
  const ApplicationSpec& spec = *application_of(scenario);
  const Learning before = learn_application(scenario, kept);
  RenewedReference renewed{kept};
  renewed.runs.steady.front() = fresh;
  renewed.learning = learn_application(scenario, renewed.runs);
  std::vector<std::string> changed = outputs_changed_in(spec, fresh, before);
  if (changed.empty()) changed = outputs_changed_in(spec, kept.steady.front(), renewed.learning);
  if (!changed.empty()) return std::unexpected(fmt::format("the results in {} differ", fmt::join(changed, " and ")));
  if (!std::ranges::equal(before.outputs, renewed.learning.outputs, is_learnt_alike))
    return std::unexpected<std::string>("the outputs or their contracts differ");
  if (!allows_the_same(before, renewed.learning))
    return std::unexpected<std::string>("the order or the duplicates of the results differ");
  return renewed;
}

}  // namespace wavetank::tester

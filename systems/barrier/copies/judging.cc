// Judging a run with several copies: each copy by itself, and then the limits and the output of all together.
#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "engine/barrier/balancer/protocol.h"
#include "faults/judge.h"
#include "scenarios/run/trace/overview.h"
#include "systems/barrier/copies/instance.h"
#include "systems/barrier/copies/invariants.h"
#include "systems/barrier/copies/merging.h"
#include "systems/barrier/copies/recoveries.h"
#include "systems/barrier/copies/roster.h"
#include "systems/barrier/copies/whole_output.h"
#include "systems/barrier/evidence/invariant.h"
#include "systems/pipeline/checks/output_counts.h"
#include "systems/pipeline/checks/output_findings.h"
#include "systems/pipeline/checks/rows.h"
#include "systems/pipeline/guarantee.h"

namespace wavetank::barrier {
namespace {

/// What the fault-free run of one copy leaves for the run with faults.
struct CopySummary {
  Bytes of_job;
  std::vector<Time> times;  ///< of its progress, if its share does not depend on the faults
  std::vector<int64_t> totals;
};
BOOST_DESCRIBE_STRUCT(CopySummary, (), (of_job, times, totals))

/// When the balancer on `node` had `copy` marked as unhealthy. A balancer that restarts knows of no unhealthy copy.
std::vector<Details::Span> unhealthy_spans(const faults::History& outline, NodeId node, uint32_t copy, Time end) {
  std::vector<Details::Span> spans;
  for (size_t i = 0; i < outline.size(); ++i) {
    const Event& event = outline[i];
    if (event.node != node || event.values[0] != copy + 1) continue;
    const bool unhealthy = engine::barrier::balancer::kCopyUnhealthy.matches(event);
    if (!spans.empty() && (unhealthy || engine::barrier::balancer::kCopyHealthy.matches(event)))
      spans.back().to = std::min(spans.back().to, event.at);
    if (unhealthy) spans.push_back({"unhealthy", event.at, end});
  }
  for (const faults::NodeMark& mark : outline.node_marks())
    for (Details::Span& span : spans)
      if (mark.node == node && mark.state == NodeState::kDown && mark.at >= span.from)
        span.to = std::min(span.to, mark.at);
  return spans;
}

bool violates(const std::vector<Finding>& findings, std::string_view invariant) {
  const auto finding = std::ranges::find(findings, invariant, &Finding::invariant);
  return finding != findings.end() && finding->verdict == Verdict::kViolated;
}

class JudgedCopies final : public CopiesInstance {
 public:
  explicit JudgedCopies(scenarios::Simulation& run)
      : CopiesInstance(run), baselines_(copies().size()), episodes_(copies().size()) {}

  /// Each copy's invariants must see only its own events, so complete() judges them.
  std::vector<NamedInvariant> invariants() override { return {}; }
  std::string event_text(const Event& event) const override;
  void describe(Details& details) const override;

  Bytes summarize() override;
  void take_summary(const Bytes& fault_free) override;
  void prepare(const scenarios::RunOptions& options) override;
  std::vector<faults::Episode> episodes(const faults::History& history, const faults::ProgressCurve& baseline,
                                        const faults::RecoveryOptions& options) override;
  std::optional<scenarios::Prominence> prominence(const Event& event) const override {
    return job_with(event).prominence(event);
  }
  std::vector<scenarios::TimelineNote> notes() const override;
  void gauges(const Event& event, std::vector<scenarios::Gauge>& out) const override {
    job_with(event).gauges(event, out);
  }
  void complete(const scenarios::Measurements& measured, scenarios::RunResult& result) override;

 private:
  const BarrierInstance& job_with(const Event& event) const {
    return *copies()[copy_of(event) == kNoCopy ? 0 : copy_of(event)].job;
  }
  bool by_key() const {
    return copies_of(simulation().scenario()).method() == engine::barrier::balancer::Method::kByKey;
  }
  scenarios::RunResult judge_copy(uint32_t copy, const scenarios::Measurements& measured, scenarios::RunResult& result);
  scenarios::CopyResult row_of(uint32_t copy, const scenarios::RunResult& own, Time end, scenarios::RunResult& result);
  void judge_limits(const pipeline::ConsumerEvidence& consumer, scenarios::RunResult& result);
  void take_encounters(std::span<const scenarios::RunResult> results, scenarios::RunResult& result) const;
  void add_caveats(scenarios::RunResult& result) const;

  std::vector<std::optional<faults::ProgressCurve>> baselines_;  // by copy
  std::vector<std::vector<faults::Episode>> episodes_;           // by copy
  std::string rows_file_;
};

std::string JudgedCopies::event_text(const Event& event) const {
  const std::string text = job_with(event).event_text(event);
  return copy_of(event) == kNoCopy ? text : fmt::format("{} copy={}", text, copy_of(event) + 1);
}

void JudgedCopies::describe(Details& details) const {
  for (uint32_t copy = 0; copy < copies().size(); ++copy) {
    Details own;
    copies()[copy].job->describe(own);
    merge_details(own, copy, details);
  }
}

Bytes JudgedCopies::summarize() {
  std::vector<CopySummary> summaries;
  for (const PipelineCopy& copy : copies()) {
    CopySummary& summary = summaries.emplace_back(CopySummary{copy.job->summarize(), {}, {}});
    if (!by_key()) continue;
    const faults::ProgressCurve progress = faults::progress_of(copy.history);
    for (const auto& [at, total] : progress.points()) {
      summary.times.push_back(at);
      summary.totals.push_back(total);
    }
  }
  return encode(summaries);
}

void JudgedCopies::take_summary(const Bytes& fault_free) {
  const auto summaries = decode<std::vector<CopySummary>>(fault_free).value();
  for (uint32_t copy = 0; copy < copies().size(); ++copy) {
    const CopySummary& summary = summaries.at(copy);
    if (!summary.of_job.empty()) job(copy).take_summary(summary.of_job);
    std::vector<faults::ProgressCurve::Point> points;
    for (size_t i = 0; i < summary.times.size(); ++i) points.push_back({summary.times[i], summary.totals[i]});
    if (by_key()) baselines_[copy].emplace(std::move(points));
  }
}

void JudgedCopies::prepare(const scenarios::RunOptions& options) {
  scenarios::RunOptions own = options;
  rows_file_ = std::exchange(own.rows_file, {});
  for (const PipelineCopy& copy : copies()) copy.job->prepare(own);
}

std::vector<faults::Episode> JudgedCopies::episodes(const faults::History& /*history*/,
                                                    const faults::ProgressCurve& baseline,
                                                    const faults::RecoveryOptions& options) {
  const auto count = static_cast<uint32_t>(copies().size());
  for (uint32_t copy = 0; copy < count; ++copy) {
    copy_marks(copy);
    faults::RecoveryOptions own = options;
    job(copy).adjust(own);
    const pipeline::Inputs& share = job(copy).deployment().inputs;
    const std::optional<faults::ProgressCurve>& measured = baselines_[copy];
    episodes_[copy] = job(copy).episodes(
        copies()[copy].history, measured ? *measured : baseline_of_share(baseline, whole().inputs, share, count), own);
  }
  return join_recoveries(episodes_);
}

std::vector<scenarios::TimelineNote> JudgedCopies::notes() const {
  std::vector<scenarios::TimelineNote> all;
  for (size_t copy = 0; copy < copies().size(); ++copy)
    for (const scenarios::TimelineNote& note : copies()[copy].job->notes())
      all.push_back({note.at, fmt::format("copy {}: {}", copy + 1, note.text)});
  std::ranges::stable_sort(all, {}, &scenarios::TimelineNote::at);
  return all;
}

scenarios::RunResult JudgedCopies::judge_copy(uint32_t copy, const scenarios::Measurements& measured,
                                              scenarios::RunResult& result) {
  copy_marks(copy);
  const faults::History& history = copies()[copy].history;
  scenarios::RunResult own;
  own.ledger = result.ledger;
  own.episodes = episodes_[copy];
  const Availability availability(job(copy).services(),
                                  faults::disruptions_in(history, own.ledger, simulation().injector()->harms()),
                                  measured.end);
  own.findings = judge(job(copy).invariants(), history, availability);
  job(copy).complete(measured, own);
  result.ledger = own.ledger;
  const std::vector<scenarios::NodeLane> lanes =
      scenarios::node_lanes(history, simulation().cluster().nodes(), own.episodes, measured.end);
  for (const NodePlace& node : copies()[copy].roster.nodes)
    if (!node.role.empty()) result.chronicle.lanes.at(node.id) = lanes[node.id];
  return own;
}

scenarios::CopyResult JudgedCopies::row_of(uint32_t copy, const scenarios::RunResult& own, Time end,
                                           scenarios::RunResult& result) {
  scenarios::CopyResult row{.copy = copy + 1,
                            .input_records = own.counts.input_records,
                            .output_records = own.counts.output_records,
                            .checkpoints = own.counts.checkpoints,
                            .restarts = own.counts.restarts,
                            .consumer = own.consumer.value_or(scenarios::ConsumerView{})};
  const Roster& roster = simulation().roster();
  for (const NodeId node : roster.groups.at(fmt::format("copy-{}", row.copy)))
    row.nodes.push_back(roster.nodes[node].name);
  Details::Lane lane{fmt::format("copy {}", row.copy),
                     unhealthy_spans(simulation().history().outline(), whole().clients.front(), copy, end)};
  for (const Details::Span& span : lane.spans) row.unhealthy += span.to - span.from;
  if (!lane.spans.empty()) result.details.lanes.push_back(std::move(lane));
  return row;
}

/// The limits under `expect` apply to all copies together, except that with `by_key` each must meet the output gap.
void JudgedCopies::judge_limits(const pipeline::ConsumerEvidence& consumer, scenarios::RunResult& result) {
  Evidence evidence;
  evidence.consumer = &consumer;
  evidence.episodes = result.episodes;
  evidence.recovery_limits.max = simulation().scenario().expect.recovery_time.max;
  if (!result.counts.unread && !simulation().driver().gave_up()) evidence.sizes = pipeline::expected_sizes(whole());
  for (Finding& finding : result.findings) {
    const auto judged = [&] { return judge(*find_invariant(finding.invariant), {}, evidence); };
    if (finding.invariant == "latency" || (finding.invariant == "output-gap" && !by_key())) finding = judged();
    if (finding.invariant == "output-size" && !evidence.sizes.empty()) finding = judged();
    if (finding.invariant != "recovery-time" || result.episodes.empty()) continue;
    // Whether a stretch was calm depends on the machines of its copy.
    Finding joined = judged();
    if (joined.verdict == Verdict::kViolated || !simulation().scenario().expect.recovery_time.calm)
      finding = std::move(joined);
  }
}

/// A fault meets the protocol of the first copy whose nodes it has selected.
void JudgedCopies::take_encounters(std::span<const scenarios::RunResult> results, scenarios::RunResult& result) const {
  result.encounters = results.front().encounters;
  for (scenarios::FaultEncounter& encounter : result.encounters) {
    const auto fault = std::ranges::find(result.ledger, encounter.fault, &faults::LedgerEntry::id);
    const std::vector<NodeId>& nodes =
        simulation().injector()->harms()[static_cast<size_t>(fault - result.ledger.begin())].nodes;
    const uint32_t copy = nodes.empty() ? kNoCopy : copy_of_node(simulation().roster(), nodes.front());
    if (copy == kNoCopy) continue;
    const std::vector<scenarios::FaultEncounter>& own = results[copy].encounters;
    if (const auto met = std::ranges::find(own, encounter.fault, &scenarios::FaultEncounter::fault); met != own.end())
      encounter = *met;
  }
}

void JudgedCopies::add_caveats(scenarios::RunResult& result) const {
  const Roster& roster = simulation().roster();
  if (std::ranges::any_of(simulation().history().node_marks(), [&](const faults::NodeMark& mark) {
        return mark.state == NodeState::kDown && roster.nodes[mark.node].role == kBalancerRole;
      }))
    result.caveats.emplace_back(
        "The load balancer's choice of a copy for each record survives its crash. A balancer that does not store it "
        "can lose or duplicate the records in flight.");
}

void JudgedCopies::complete(const scenarios::Measurements& measured, scenarios::RunResult& result) {
  const scenarios::Scenario& scenario = simulation().scenario();
  const bool any_lagging = std::ranges::any_of(copies(), &PipelineCopy::lagging);
  std::vector<scenarios::RunResult> results;
  std::vector<const pipeline::Deployment*> deployments;
  for (uint32_t copy = 0; copy < copies().size(); ++copy) {
    scenarios::RunResult& own = results.emplace_back(judge_copy(copy, measured, result));
    // The copies go through the stages together, so those that were ready are not to blame.
    if (any_lagging && !copies()[copy].lagging)
      std::erase_if(own.findings, [](const Finding& finding) { return finding.invariant == "convergence"; });
    result.copies.push_back(row_of(copy, own, measured.end, result));
    deployments.push_back(&job(copy).deployment());
  }
  result.findings = merge_findings(results);
  // Its text already names the copy.
  const auto first = static_cast<size_t>(std::ranges::find_if(copies(), &PipelineCopy::lagging) - copies().begin());
  const Finding& convergence = pipeline::finding_of("convergence", results[any_lagging ? first : 0].findings);
  pipeline::finding_of("convergence", result.findings).summary = convergence.summary;
  pipeline::finding_of("convergence", result.findings).witnesses = convergence.witnesses;
  merge_results(results, result);
  result.counts.input_records = whole().inputs.records();
  take_encounters(results, result);
  add_caveats(result);

  join_output_logs(deployments, whole());
  const pipeline::ConsumerEvidence consumer = measure_whole_output(whole(), copies(), results, measured.end);
  result.consumer = consumer.view;
  judge_limits(consumer, result);
  const bool exact = pipeline::claimed_guarantee(scenario) == "exactly_once" &&
                     pipeline::judged_guarantee(scenario) == "exactly_once" && !simulation().driver().gave_up() &&
                     !result.counts.unread && !violates(result.findings, "exactly-once") &&
                     !violates(result.findings, "ingest");
  const CopiesRun run{whole(), deployments, unassigned_records() == 0, exact};
  result.findings.push_back(judge_copy_assignment(run));
  result.findings.push_back(judge_copy_union(run));
  if (!rows_file_.empty()) result.trouble = pipeline::write_rows(whole(), rows_file_);
}

}  // namespace

std::unique_ptr<Instance> deploy_copies(scenarios::Simulation& simulation) {
  return std::make_unique<JudgedCopies>(simulation);
}

}  // namespace wavetank::barrier

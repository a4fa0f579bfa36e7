// The stateless bolt, the windowed bolt and the acker.
#include <fmt/format.h>

#include <utility>

#include "base/ranges.h"
#include "engine/common/model/operators/chain.h"
#include "engine/storm/model/executor.h"
#include "engine/storm/model/tree_table.h"
#include "engine/storm/model/window_ledger.h"

namespace wavetank::storm {
namespace {

/// Anchors each result to the tuple from which it came, and acknowledges that tuple at once.
class StatelessBolt final : public Executor {
 public:
  explicit StatelessBolt(ExecutorContext context)
      : Executor(std::move(context)), chain_({setup().job.vertices[vertex()]}, {vertex()}, setup().job.decimals) {}

 private:
  /// Stateless operators only copy a fingerprint, so it can carry the row's index through the operator.
  void execute(const Input& input) override {
    const engine::Batch rows = input.rows();
    numbered_.clear();
    numbered_.append(rows);
    for (size_t i = 0; i < rows.size(); ++i) numbered_[i].fingerprint = i;
    chain_.process(engine::Lane::kResults, numbered_);
    charge(rows, chain_.length());
    env().spend(chain_.take_spent() * setup().engine.weight.record);
    results_.clear();
    results_.append(chain_.out().results);
    chain_.clear();
    acks_.assign(input.anchors().begin(), input.anchors().end());
    for (size_t i = 0; i < results_.size(); ++i) {
      engine::Record& result = results_[i];
      Anchor& parent = acks_[result.fingerprint];
      result.fingerprint = rows[result.fingerprint].fingerprint;
      parent.id ^= emit(result, results_.width(), parent.root);
    }
    track_all(kAck, acks_);
  }

  engine::Chain chain_;
  engine::Rows numbered_;
  engine::Rows results_;
  std::vector<Anchor> acks_;
};

/// Keeps its windows in memory only. After a restart, replayed tuples fill them again unless they are late.
class WindowedBolt final : public Executor {
 public:
  explicit WindowedBolt(ExecutorContext context)
      : Executor(std::move(context)),
        chain_({setup().job.vertices[vertex()]}, {vertex()}, setup().job.decimals),
        ledger_(component().inputs.size(), component().length, component().slide, component().lag),
        trace_(setup().log->traces.emplace_back(BoltTrace{vertex()})) {}

 private:
  void open() override {
    first_root_ = draw_root();
    next_watermark_ = now() + first_tick("watermark", config().watermark_interval);
  }

  void execute(const Input& input) override {
    if (input.type == kTuples) return admit(input);
    if (input.type != kTreesAcked) return;
    for (const Anchor& anchor : input.anchors())
      if (anchor.root - first_root_ < result_ends_.size()) ledger_.completed(result_ends_[anchor.root - first_root_]);
    track_all(kAck, ledger_.release());
  }

  void admit(const Input& input) {
    const engine::Batch rows = input.rows();
    const std::vector<uint32_t>& streams = component().inputs;
    const auto stream = static_cast<size_t>(ranges::find(streams, setup().topology.component_of[input.envelope.from]) -
                                            streams.begin());
    on_time_.reset(rows.width());
    for (size_t i = 0; i < rows.size(); ++i) {
      const Anchor anchor = input.anchors()[i];
      if (ledger_.admit(stream, rows[i].time_ns, anchor)) {
        on_time_.push_row(rows[i]);
        continue;
      }
      trace_.late.append(rows.subspan(i, 1));
      trace_.late_after.push_back(closed_ ? SIZE_MAX : trace_.arrivals.size());
      track(kAck, {anchor.root, anchor.id ^ emit(rows[i], rows.width(), anchor.root, true)});
    }
    trace_.arrivals.append(on_time_);
    chain_.process(engine::Lane::kResults, on_time_);
    charge(rows, chain_.length());
    env().spend(chain_.take_spent() * setup().engine.weight.record);
    if (on_time_.size() != rows.size()) env().report(kTuplesLate(task(), rows.size() - on_time_.size()));
  }

  Time poll() override {
    if (closed_) return Time::never();
    closed_ = upstream_end() != End::kNone;
    if (!closed_ && now() < next_watermark_) return next_watermark_;
    next_watermark_ = now() + config().watermark_interval;
    ledger_.advance(closed_);
    for (bool all = false; !all;) all = chain_.advance(ledger_.watermark());
    const engine::Rows& results = chain_.out().results;
    for (const engine::Record& result : results) {
      const uint64_t root = first_root_ + result_ends_.size();
      track(kAckInit, {root, emit(result, results.width(), root)});
      if (!config().acking) continue;
      result_ends_.push_back(result.time_ns);
      ledger_.emitted(result.time_ns);
    }
    if (!results.empty()) env().report(kWindowFired(task(), results.size()));
    chain_.clear();
    track_all(kAck, ledger_.release());
    return next_watermark_;
  }

  engine::Chain chain_;
  WindowLedger ledger_;
  BoltTrace& trace_;
  engine::Rows on_time_;
  std::vector<int64_t> result_ends_;  // by root
  uint64_t first_root_ = 0;
  Time next_watermark_;
  bool closed_ = false;
};

class Acker final : public Executor {
 public:
  using Executor::Executor;

  std::string inspect() const override {
    return fmt::format("{}: {} incomplete tuple trees", setup().topology.task_name(task()), trees_.size());
  }

 private:
  void open() override { next_rotation_ = now() + first_tick("rotation", config().message_timeout); }

  void execute(const Input& input) override {
    // The checkpoint spout has no vertex.
    const std::vector<engine::VertexSpec>& vertices = setup().job.vertices;
    const uint32_t sender = setup().topology.component_of[input.envelope.from];
    const auto weight = sender < vertices.size() ? vertices[sender].input_weight : engine::RelativeWeight();
    env().spend(weight.of(setup().engine.costs.per_record * input.envelope.count * setup().engine.weight.record));
    for (const Anchor& anchor : input.anchors()) {
      const TreeTable::Outcome outcome = input.type == kAckInit
                                             ? trees_.init(anchor.root, anchor.id, input.envelope.from)
                                         : input.type == kAck ? trees_.ack(anchor.root, anchor.id)
                                                              : trees_.fail(anchor.root);
      if (outcome.spout != 0) outcomes_[{outcome.spout, outcome.failed}].push_back({anchor.root, 0});
    }
    for (auto& [to, roots] : outcomes_) {
      if (!roots.empty()) send(to.second ? kTreesFailed : kTreesAcked, {.to = to.first}, roots);
      roots.clear();
    }
  }

  Time poll() override {
    if (now() >= next_rotation_) {
      trees_.rotate();
      next_rotation_ = now() + config().message_timeout;
    }
    return next_rotation_;
  }

  TreeTable trees_;
  std::map<std::pair<uint32_t, bool>, std::vector<Anchor>> outcomes_;  // by spout, and whether they failed
  Time next_rotation_;
};

}  // namespace

std::unique_ptr<Actor> make_stateless_bolt(ExecutorContext context) {
  return std::make_unique<StatelessBolt>(std::move(context));
}
std::unique_ptr<Actor> make_windowed_bolt(ExecutorContext context) {
  return std::make_unique<WindowedBolt>(std::move(context));
}
std::unique_ptr<Actor> make_acker(ExecutorContext context) { return std::make_unique<Acker>(std::move(context)); }

}  // namespace wavetank::storm

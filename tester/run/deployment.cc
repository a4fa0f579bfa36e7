// What a run with one plan and a run with many have in common.
#include "tester/run/deployment.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <iterator>

#include "base/escape.h"
#include "base/ranges.h"
#include "tester/record/flow.h"
#include "tester/run/machines.h"
#include "tester/run/problems.h"
#include "wavetank/system.h"

namespace wavetank::tester {
namespace {

Setup setup_for(const Experiment& experiment, const RealOptions& options) {
  Setup setup = experiment.setup();
  for (RoleSetup& role : setup.roles)
    role.relayed |= (options.relay_services || names_service_steps(experiment.scenario().faults)) && role.port == 0 &&
                    role.is_service() && !role.command.arguments.empty();
  // Idle threads and the controller's empty records cost CPU time in every virtual second, and a sparse index makes
  // each fetch read many batches. Later lines take precedence.
  if (options.deterministic)
    setup.kafka.properties.insert(
        0, "num.network.threads=1\nnum.io.threads=2\nmetadata.max.idle.interval.ms=0\nlog.index.interval.bytes=1\n");
  return setup;
}

Record prepared_record(const Experiment& experiment, uint64_t seed, const RealOptions& options) {
  Record record{{.path = experiment.scenario().path,
                 .seed = seed,
                 .parallel_runs = options.parallel_runs,
                 .strict = options.strict}};
  experiment.prepare(record);
  // At-least-once allows a second result for a record that was sent twice.
  if (!experiment.duplicated_inputs().empty()) record.header.strict.without_duplicates.clear();
  return record;
}

/// Counts each input once for each node that has sent it to a service, and once for each that has got it from one.
int64_t inputs_passed_on(const Record& record) {
  std::vector<bool> seen(record.input.size() * record.header.nodes.size() * 2);
  int64_t count = 0;
  for (const Exchange& exchange : record.exchanges)
    for (const uint32_t input : exchange.inputs) {
      const size_t place = (input * record.header.nodes.size() + exchange.client) * 2 + (exchange.reply ? 1 : 0);
      count += seen[place] ? 0 : 1;
      seen[place] = true;
    }
  return count;
}

/// Relative to `folder`; "" if there is none. The programs may still be running, so a file that vanishes is no error.
std::string any_file_below(const std::filesystem::path& folder, const std::string& name) {
  std::error_code error;
  for (std::filesystem::recursive_directory_iterator each(folder / name, error), end; !error && each != end;
       each.increment(error))
    if (std::error_code ignored; each->is_regular_file(ignored))
      return escape::valid_utf8(each->path().lexically_relative(folder).string());
  return {};
}

/// A run in wall time does not see its programs' system calls. This adds a DiskEvent::Kind::kFound for each program
/// that has a file in WAVETANK_DATA or WAVETANK_SHARED. `folder` is the run's.
void add_found_files(const std::filesystem::path& folder, Record& record) {
  const std::string shared = any_file_below(folder, "shared");
  const Time end = record.ending.ended;
  for (NodeId node = 0; node < record.header.nodes.size(); ++node) {
    if (!record.header.nodes[node].is_program()) continue;
    const std::string node_file = any_file_below(folder, record.header.nodes[node].name);
    if (!node_file.empty() || !shared.empty())
      record.disks.push_back({end, node, DiskEvent::Kind::kFound, node_file.empty() ? shared : node_file, end});
  }
}

}  // namespace

Deployment::Deployment(const Experiment& experiment, uint64_t seed, const RealOptions& options, const World& world)
    : experiment_(experiment),
      options_(options),
      setup_(setup_for(experiment, options)),
      machines_(world, setup_, prepared_record(experiment, seed, options),
                experiment.scenario().system.kind().vocabulary),
      services_(machines_),
      input_(machines_, experiment, options.burst),
      outputs_(experiment.other_outputs(machines_)) {
  machines_.tasks.emplace_back([this] {
    services_.supervise(any_fault_started());
    input_.poll();
    if (!machines_.input_began) return;
    machines_.recorder.report_events(machines_.cluster);
    for (const std::unique_ptr<Output>& output : outputs_) output->poll();
  });
}

void Deployment::start_kafka() {
  options_.progress("starting Kafka " + options_.kafka.version);
  machines_.recorder.record().header.kafka_version = options_.kafka.version;
  services_.start_kafka();
  input_.connect();
  auto topics = std::make_unique<Topics>(machines_, experiment_);
  topics_ = topics.get();
  outputs_.insert(outputs_.begin(), std::move(topics));
}

void Deployment::start() {
  if (machines_.has_kafka()) start_kafka();
  if (setup_.backlog) options_.progress("writing the backlog");
  input_.write_early_input();
  options_.progress("starting the application");
  services_.start_application();
  for (const std::unique_ptr<Output>& output : outputs_) output->await_start();
  input_.finish_preloading();
}

void Deployment::keep_topic_records() {
  if (topics_ != nullptr) topics_->keep_records();
}

void Deployment::begin_input() {
  machines_.input_began = true;
  input_.begin();
  machines_.recorder.record().header.began_unix_ms = machines_.world.loop.unix_ms();
  machines_.recorder.begin_input(machines_.cluster.reset_clock());
  if (machines_.world.machines != nullptr) machines_.world.machines->begin(machines_.recorder.record());
  machines_.cluster.watch(&machines_.recorder.history());
  machines_.wake_at(Time{});
}

void Deployment::copy_ledger(const std::vector<faults::LedgerEntry>& ledger, size_t first) {
  std::vector<faults::LedgerEntry>& known = machines_.recorder.record().faults.ledger;
  known.resize(first + ledger.size());
  for (size_t i = 0; i < ledger.size(); ++i) {
    faults::LedgerEntry& known_entry = known[first + i];
    if (ledger[i].started && !known_entry.started)
      machines_.annotate(kNoNode, fmt::format("fault {} started", ledger[i].id));
    if (ledger[i].ended && !known_entry.ended) machines_.annotate(kNoNode, fmt::format("fault {} ended", ledger[i].id));
    known_entry = ledger[i];
  }
  std::ranges::move(input_.duplicates().ledger(), std::back_inserter(known));
}

bool Deployment::any_fault_started() {
  return ranges::any_of(machines_.recorder.record().faults.ledger, &faults::LedgerEntry::started);
}

ProgressSurvey Deployment::surveyed_by_brokers(ProgressSurvey survey, uint32_t in_sync) {
  survey.partitions = topics_->positions();
  survey = machines_.await([admin = machines_.admin, survey, groups = machines_.activity().groups_in_use(), in_sync] {
    return admin->complete(survey, groups, in_sync);
  });
  for (const PartitionState& position : topics_->positions())
    if (const auto state = ranges::find(survey.partitions, position.partition, &PartitionState::partition);
        state != survey.partitions.end()) {
      state->read = position.read;
      state->data_end = position.data_end;
    }
  const NodeId broker = setup_.roster.nodes_of("broker").front();
  if (survey.outage.empty() && is_cut_off(broker))
    survey.outage = "no worker can reach " + setup_.roster.nodes[broker].name;
  return survey;
}

const ProgressSurvey& Deployment::survey(uint32_t in_sync) {
  ProgressSurvey survey{.input_complete = input_.complete()};
  input_.requests().describe_waiting(survey);
  for (const std::unique_ptr<Output>& output : outputs_) output->describe_waiting(survey);
  if (machines_.has_kafka()) survey = surveyed_by_brokers(std::move(survey), in_sync);
  for (const NodePlace& node : setup_.roster.nodes)
    if (machines_.cluster.state(node.id) != NodeState::kUp || is_cut_off(node.id)) survey.absent.push_back(node.id);
  survey.at = machines_.now();
  machines_.cluster.half_open().refresh(survey.at);
  return machines_.recorder.record().ending.survey = std::move(survey);
}

/// From all brokers; or, for a broker, from all workers. Without Kafka, each service has the part of the brokers.
bool Deployment::is_cut_off(NodeId node) const {
  const std::vector<RecordedNode>& nodes = machines_.activity().nodes();
  const auto is_cut_from_all = [&](const auto& is_peer) {
    return ranges::all_of(setup_.roster.nodes, [&](const NodePlace& other) {
      return !is_peer(nodes[other.id]) || machines_.cluster.is_cut(node, other.id) ||
             machines_.cluster.is_cut(other.id, node);
    });
  };
  std::vector<std::string> servers;
  if (machines_.has_kafka()) servers.emplace_back("broker");
  for (const RoleSetup& role : setup_.roles)
    if (role.is_service() && !machines_.has_kafka()) servers.push_back(role.role);
  if (ranges::count(servers, nodes[node].role) != 0)
    return is_cut_from_all([](const RecordedNode& other) { return other.is_program(); });
  return ranges::any_of(servers, [&](const std::string& role) {
    return is_cut_from_all([&](const RecordedNode& other) { return other.role == role; });
  });
}

int64_t Deployment::progress() {
  const ProgressSurvey& survey = machines_.recorder.record().ending.survey;
  const Activity& activity = machines_.activity();
  auto sum = static_cast<int64_t>(input_.requests().acknowledged()) + inputs_passed_on(machines_.recorder.record());
  for (const GroupOffset& each : survey.offsets) sum += each.offset;
  for (const PartitionState& state : survey.partitions) {
    int64_t furthest = 0;
    for (NodeId node = 0; node < activity.nodes().size() && !state.output; ++node)
      if (const Activity::Read* const read = activity.current_read(node, state.partition, until(survey.at)))
        furthest = std::max(furthest, read->position);
    sum += furthest;
  }
  return sum;
}

Duration Deployment::recovery_allowance() const {
  Duration sum;
  for (const std::unique_ptr<Output>& output : outputs_) sum += output->recovery_allowance();
  return sum;
}

void Deployment::read_back(bool followed) {
  std::vector<Stream> streams;
  for (const std::unique_ptr<Output>& output : outputs_)
    std::ranges::move(followed && output.get() == topics_ ? topics_->followed() : output->read_back(),
                      std::back_inserter(streams));
  const Flow flow = flow_of(machines_.recorder.record());
  // Transactions cannot remove the duplicates of an earlier program.
  for (Stream& stream : streams)
    stream.transactional &= flow.is_fed_through(stream.name, machines_.activity().written_in_transactions());
  std::ranges::copy(input_.requests().streams(), std::back_inserter(streams));
  std::vector<Stream> hops;
  for (const std::string& topic : followed ? Flow::Names() : flow.hops()) {
    hops.push_back(machines_.await([admin = machines_.admin, topic] { return admin->read_topic({topic}); }));
    for (StoredRecord& each : hops.back().records) each.headers.clear();
  }
  const auto replace = [&](std::vector<Stream>& known, std::vector<Stream>& read) {
    secrets_.hide(read);
    for (const std::unique_ptr<Output>& output : outputs_) output->decode(read);
    std::erase_if(known, [](const Stream& stream) { return stream.reference == 0; });
    std::ranges::move(read, std::back_inserter(known));
  };
  replace(machines_.recorder.record().streams, streams);
  replace(machines_.recorder.record().hops, hops);
}

void Deployment::search_services() {
  std::vector<ServiceContents> contents;
  for (const std::unique_ptr<Output>& output : outputs_)
    std::ranges::move(output->search_services(machines_.ids), std::back_inserter(contents));
  const auto hide = [&](std::string& text) { text = secrets_.hidden({ErrorCode::kInvalid, text}).message; };
  for (ServiceContents& service : contents) {
    hide(service.unreadable);
    for (HeldInput& held : service.held) {
      hide(held.place);
      hide(held.row);
    }
    if (!service.queues) continue;
    for (QueueState& queue : *service.queues) {
      hide(queue.name);
      std::ranges::for_each(queue.holders, hide);
    }
  }
  machines_.recorder.record().ending.contents = std::move(contents);
}

Record Deployment::snapshot() {
  Record copy = machines_.recorder.record();
  input_.duplicates().merge_copies(copy);
  input_.bad_records().move_to_header(copy);
  copy.ending.ended = machines_.now();
  copy.ending.refused_sockets = refused_sockets();
  copy.header.longest_stall = machines_.longest_stall;
  copy.header.half_open = machines_.cluster.half_open().all();
  copy.header.differences = machines_.cluster.differences();
  copy.logs = machines_.cluster.logs();
  if (!options_.deterministic) add_found_files(machines_.world.sandbox.folder, copy);
  secrets_.hide(copy);
  return copy;
}

DataVerdict Deployment::judge(bool partial) {
  return machines_.await([&experiment = experiment_, record = std::make_shared<Record>(snapshot()), partial] {
    if (partial) experiment.fit_to_input(*record);
    return judge_data(experiment, *record);
  });
}

}  // namespace wavetank::tester

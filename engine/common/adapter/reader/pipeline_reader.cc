// The sections that all stream engines share, and what must be true across them.
#include "engine/common/adapter/reader/pipeline_reader.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>

#include "base/limits.h"
#include "base/ranges.h"
#include "engine/common/adapter/reader/foreign_sections.h"
#include "engine/common/adapter/reader/job_reader.h"
#include "engine/common/adapter/reader/rescale_steps.h"
#include "engine/common/adapter/scale/scale.h"
#include "engine/common/adapter/scale/weight.h"
#include "engine/common/adapter/spec/fields.h"
#include "engine/common/adapter/spec/scale.h"
#include "engine/common/adapter/spec/skew.h"
#include "engine/common/adapter/workload/column_reader.h"
#include "engine/common/adapter/workload/load_changes.h"
#include "engine/common/adapter/workload/partitioning.h"
#include "engine/common/adapter/workload/resend.h"
#include "faults/kafka_errors.h"
#include "harness/reader/fault_reader.h"
#include "harness/reader/guarantee_keys.h"

namespace wavetank::adapter {
namespace {

/// Keys of a workload that only a file has.
constexpr std::string_view kFromFile[] = {"format",    "key",       "time",   "value",    "time_format",  "pace",
                                          "bad_lines", "separator", "header", "encoding", "decimal_mark", "decimals"};

}  // namespace

void PipelineReader::read_keys() {
  reading_.read_keys([&](const harness::Node::Entry& entry) {
    if (entry.key == "workload") return read_workload(entry);
    if (entry.key == "expect") return read_expect(entry);
    if (entry.key == "copies" && reading_.table().find(entry.key) == nullptr) {
      reader_.report(harness::place_of(entry),
                     fmt::format("the system {} cannot run as copies", reading_.scenario().system.kind().name),
                     "remove `copies`, or use `system: barrier`");
      return true;
    }
    if (entry.key == "job") job_place_ = harness::place_of(entry);
    if (entry.key == "rescale") pipeline_.rescale = read_rescale_steps(reader_, entry);
    return entry.key == "job" || entry.key == "rescale" || is_foreign_section(reading_.scenario(), entry.key);
  });
  if (RealSpec& real = pipeline_.real; !real.worker.command.empty())
    real.directory = std::filesystem::absolute(reading_.folder() / real.directory / ".").lexically_normal().string();
}

bool PipelineReader::read_workload(const harness::Node::Entry& section) {
  const harness::Node* sources = nullptr;
  WorkloadSpec& shared = pipeline_.workload;
  reader_.read(workload_options(), section.value, harness::place_of(section), &shared,
               [&](const harness::Node::Entry& entry) {
                 if (entry.key == "sources") sources = &entry.value;
                 return entry.key == "sources" || read_columns(reader_, entry, shared);
               });
  check_workload(section.value, shared);
  if (sources == nullptr || !reader_.expect_map(*sources, "workload.sources", harness::place_of(section))) return true;
  for (const harness::Node::Entry& entry : sources->entries) {
    if (harness::repeated(*sources, entry)) continue;
    SourceWorkload& own = pipeline_.source_workloads.emplace_back(SourceWorkload{entry.key, shared});
    reader_.read(workload_options(), entry.value, harness::place_of(entry), &own.workload,
                 [&](const harness::Node::Entry& field) {
                   if (field.key == "sources")
                     reader_.report(harness::place_of(field), "'sources' cannot be nested in a source's workload");
                   return field.key == "sources" || read_columns(reader_, field, own.workload);
                 });
    check_workload(entry.value, own.workload);
    source_places_.push_back(harness::place_of(entry));
  }
  return true;
}

bool PipelineReader::read_expect(const harness::Node::Entry& section) {
  const harness::Node* sinks = nullptr;
  const OptionTable& table = *reading_.table().find("expect")->section;
  reader_.read(table, section.value, harness::place_of(section), &reading_.scenario(),
               [&](const harness::Node::Entry& entry) {
                 if (entry.key == "sinks") sinks = &entry.value;
                 return entry.key == "sinks" || read_guarantee_flag(entry);
               });
  if (sinks == nullptr || !reader_.expect_map(*sinks, "expect.sinks", harness::place_of(section))) return true;
  for (const harness::Node::Entry& entry : sinks->entries) {
    if (harness::repeated(*sinks, entry)) continue;
    SinkExpectation& expected = pipeline_.expect.sinks.emplace_back(SinkExpectation{entry.key, {}, {}});
    reader_.read(sink_expectation_options(), entry.value, harness::place_of(entry), &expected);
  }
  return true;
}

/// `exactly_once: true` is short for `guarantee: exactly_once`, and false for `guarantee: none`.
bool PipelineReader::read_guarantee_flag(const harness::Node::Entry& entry) {
  if (ranges::count(kGuaranteeFlags, entry.key) == 0) return false;
  bool asked = true;
  if (const Result<void> read = parse_option(entry.value.text, asked); !read)
    reader_.report(harness::place_of(entry.value), entry.key + ": " + read.error().message);
  harness::GuaranteeFlags flags;
  for (const std::string_view flag : kGuaranteeFlags) {
    const harness::Node* const node = reading_.find(fmt::format("expect.{}", flag));
    if (node != nullptr && parse_option(node->text, asked) && asked) flags.ask(flag);
  }
  pipeline_.expect.guarantee = flags.guarantee();
  return true;
}

void PipelineReader::check_workload(const harness::Node& node, WorkloadSpec& workload) {
  const auto complain = [&](std::string_view key, std::string message) {
    if (const harness::Node* value = node.find(key)) reader_.report(harness::place_of(*value), std::move(message));
  };
  if (workload.rate.per_hour == 0) complain("rate", "rate must be greater than 0/s");
  if (workload.value_min > workload.value_max)
    complain(node.find("value_min") != nullptr ? "value_min" : "value_max", "value_min must not exceed value_max");
  if (const harness::Node* keys = node.find("keys")) check_keys(*keys, workload.keys);
  check_bursts(reader_, node, workload);
  const harness::Node* file = node.find("file");
  if (file == nullptr) {
    if (!workload.file.empty()) return;
    for (std::string_view key : kFromFile) complain(key, fmt::format("'{}' applies only together with 'file'", key));
    return;
  }
  if (file->line >= 0)
    for (std::string_view key : kGeneratedWorkloadKeys)
      complain(key, fmt::format("'{}' applies only to generated records and cannot be combined with 'file'", key));
  find_file(*file, workload);
}

void PipelineReader::check_keys(const harness::Node& node, const KeysSpec& keys) {
  if (keys.count == 0 && node.find("count") != nullptr)
    reader_.report(harness::place_of(*node.find("count")), "count must be at least 1");
  const harness::Node* skew = node.find("skew");
  if (skew == nullptr || skew->kind != harness::Node::Kind::kScalar) return;
  const Result<Skew> parsed = parse_skew(keys.skew);
  if (!parsed) reader_.report(harness::place_of(*skew), "skew: " + parsed.error().message);
}

void PipelineReader::find_file(const harness::Node& node, WorkloadSpec& workload) {
  const std::filesystem::path given(workload.file == "-" ? "/dev/stdin" : workload.file);
  if (given.empty()) return reader_.report(harness::place_of(node), "file must not be an empty path");
  // What is typed at a prompt is relative to where it is typed.
  const bool as_it_is = given.is_absolute() || node.line < 0;
  workload.file = (as_it_is ? given : reading_.folder() / given).lexically_normal().string();
  std::error_code trouble;
  if (!std::filesystem::exists(workload.file, trouble))
    reader_.report(harness::place_of(node), fmt::format("the event file {} does not exist", workload.file));
  else if (std::filesystem::is_directory(workload.file, trouble))
    reader_.report(harness::place_of(node), fmt::format("{} is a directory, not an event file", workload.file));
}

bool PipelineReader::read_job_section() {
  const harness::Node* const node = reading_.find("job");
  if (node == nullptr) return false;
  const harness::Place place = job_place_;
  const size_t before = reader_.reported();
  bool columns_valid = true;
  pipeline_.job = read_job(reader_, *node, place, [&](engine::JobSpec& job) {
    const auto workload = [&](const std::string& name) -> const WorkloadSpec& {
      return workload_of(reading_.scenario(), name);
    };
    return columns_valid = declare_columns(reader_, reading_.find("workload"), workload, job);
  });
  std::vector<std::string> sources;
  for (const engine::VertexSpec& vertex : pipeline_.job.sources()) sources.push_back(vertex.name);
  if (sources.size() > limits::kSources)
    reader_.report(place, fmt::format("the job has {} sources; the limit is {}", sources.size(), limits::kSources));
  for (size_t i = 0; i < pipeline_.source_workloads.size(); ++i) {
    const std::string& name = pipeline_.source_workloads[i].source;
    if (std::find(sources.begin(), sources.end(), name) == sources.end())
      reader_.report(source_places_[i], fmt::format("the job has no source '{}'", name),
                     harness::did_you_mean(name, sources));
  }
  if (reader_.reported() != before || !columns_valid) return false;
  check_expected_sinks();
  return true;
}

void PipelineReader::check_expected_sinks() {
  const harness::Node* given = reading_.find("expect.sinks");
  if (given == nullptr) return;
  std::vector<std::string> sinks;
  for (const engine::VertexSpec& vertex : pipeline_.job.vertices)
    if (vertex.kind == engine::VertexKind::kSink) sinks.push_back(vertex.name);
  for (const harness::Node::Entry& entry : given->entries) {
    if (ranges::find(sinks, entry.key) != sinks.end()) continue;
    std::string hint = harness::did_you_mean(entry.key, sinks);
    if (hint.empty()) hint = fmt::format("known sinks: {}", fmt::join(sinks, ", "));
    reader_.report(harness::place_of(entry), fmt::format("the job has no sink '{}'", entry.key), std::move(hint));
  }
}

namespace {

/// Refuses what only a real run could answer with an error.
void check_rejections(harness::Reading& reading) {
  for (const faults::Fault& fault : reading.scenario().faults.faults) {
    const auto types = ranges::find(fault.arguments, "type", &Setting::key);
    if (fault.kind != "reject" || types == fault.arguments.end()) continue;
    if (!machines_of(reading.scenario()).replicates_as_kafka())
      return reading.report_at("faults", "`reject` needs Kafka's brokers",
                               "set cluster.brokers.replication to `kafka`");
    for (const faults::ModelledRequest& request : faults::modelled_requests())
      if (!request.answered && ranges::count(types->values, request.name) != 0)
        reading.report_at("faults", fmt::format("no simulated client waits for a reply to {}", request.name),
                          "`reject` another request, or add a section `real` and run with --real");
  }
}

}  // namespace

void PipelineReader::read_faults(faults::Roster roster) {
  const RealSpec& real = pipeline_.real;
  for (const auto& [role, process] : {std::pair("database", &real.database), std::pair("service", &real.service)})
    if (!process->command.empty() && !roster.nodes.empty() && roster.nodes_of(role).empty()) roster.add({role});
  reading_.read_faults(roster, !real.worker.command.empty());
  if (real.worker.command.empty()) check_rejections(reading_);
}

void PipelineReader::check_size(uint64_t weight) {
  if (reader_.reported() == 0) check_real_numbers(reading_);
  const bool scaled = pipeline_.scale == "auto";
  if (scaled) weight = reader_.reported() == 0 ? weight_for_input(reading_.scenario()).weight : UINT32_MAX;
  if (const std::string wrong = too_many_records(pipeline_.workload, weight, scaled); !wrong.empty())
    reading_.report_at(reading_.find("workload.duration") != nullptr ? "workload.duration" : "workload.rate", wrong);
  for (size_t i = 0; i < pipeline_.source_workloads.size(); ++i)
    if (const std::string wrong = too_many_records(pipeline_.source_workloads[i].workload, weight, scaled);
        !wrong.empty())
      reader_.report(source_places_[i], wrong);
  const harness::Node* const faults = reading_.find("faults");
  if (faults == nullptr || faults->items.size() != reading_.scenario().faults.faults.size()) return;
  std::map<std::string, WorkloadSpec> generated;
  for (const engine::VertexSpec& vertex : pipeline_.job.vertices)
    if (const WorkloadSpec& workload = workload_of(reading_.scenario(), vertex.name);
        vertex.kind == engine::VertexKind::kSource && workload.file.empty())
      generated[vertex.name] = workload;
  const bool valid = reader_.reported() == 0;
  for (size_t i = 0; i < faults->items.size(); ++i) {
    const faults::Fault& fault = reading_.scenario().faults.faults[i];
    std::string wrong = harness::too_many_faults(fault, pipeline_.workload.duration);
    if (wrong.empty() && valid) wrong = wrong_with_load_fault(fault, generated, weight);
    if (wrong.empty() && valid) wrong = wrong_with_resend(reading_.scenario(), fault);
    if (wrong.empty() && valid) wrong = wrong_with_added_partitions(reading_.scenario(), fault);
    if (!wrong.empty()) reader_.report(harness::place_of(faults->items[i]), wrong);
  }
  if (reader_.reported() == 0 && reading_.find("expect.converge_within") == nullptr) {
    Duration& limit = reading_.scenario().expect.converge_within;
    limit = limit + discovery_wait(reading_.scenario());
  }
}

}  // namespace wavetank::adapter

// Verification by job: the reference evaluates the input, and its rows are compared as those of a query are.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <deque>
#include <set>

#include "base/calendar.h"
#include "base/io/records/database.h"
#include "base/ranges.h"
#include "cli/model_runs/job_aggregates.h"
#include "cli/model_runs/job_input.h"
#include "engine/common/adapter/advice/settings.h"
#include "engine/common/model/operators/keyed_types.h"
#include "engine/common/model/operators/log_source.h"
#include "tester/verify/rows/comparison.h"
#include "tester/verify/rows/layout.h"

namespace wavetank::verify {
namespace {

using engine::VertexKind;
using oracle::ExpectedSink;
using records::invalid;

/// The first columns of the file that `run --rows` writes. It has all sinks, and the late records too.
constexpr std::array<std::string_view, 6> kSimulatedColumns = {"sink", "partition", "key", "time", "value", "late"};

/// The rows of a sink as CSV.
class SinkRows final : public records::ByteStream {
 public:
  struct Format {
    std::vector<engine::ColumnRef> columns;
    bool ended = false;  ///< the input has ended, so no window is open
    SinkAggregates addends = {};
  };

  SinkRows(const oracle::ExpectedRows& rows, Format format, const JobInput& input)
      : rows_(rows), format_(std::move(format)), input_(input) {
    for (const engine::ColumnRef& column : format_.columns) text_ += column.column.name + ",";
    text_.append(format_.addends.header).append(kOpenColumn).push_back('\n');
  }

  Result<size_t> read(std::span<char> out) override {
    for (; text_.size() < out.size() && next_ < rows_.rows.size(); ++next_) {
      for (const engine::ColumnRef& column : format_.columns)
        text_.append(cell(column.column, engine::slots_of(rows_.rows[next_])[column.slot])).push_back(',');
      if (!format_.addends.rows.empty()) text_ += format_.addends.rows[next_];
      text_ += rows_.about[next_].open && !format_.ended ? "true\n" : "false\n";
    }
    const size_t count = text_.copy(out.data(), out.size());
    text_.erase(0, count);
    return count;
  }

 private:
  std::string cell(const engine::Column& column, int64_t value) const {
    if (value == engine::kNull) return "";
    if (column.type == engine::ColumnType::kTime) return to_iso8601(value);
    if (column.type == engine::ColumnType::kText) return records::sql_name(engine::format_cell(column, value));
    const bool integer = column.type == engine::ColumnType::kInteger;
    const std::string* const key = integer ? input_.text_of_key(static_cast<uint64_t>(value)) : nullptr;
    return key != nullptr ? records::sql_name(*key) : engine::format_cell(column, value);
  }

  const oracle::ExpectedRows& rows_;
  Format format_;
  const JobInput& input_;
  size_t next_ = 0;
  std::string text_;
};

/// Gives each dataset the name of its source or sink.
Result<std::vector<Dataset>> named_after(const engine::JobSpec& job, VertexKind kind, std::vector<Dataset> datasets) {
  const std::string_view option = kind == VertexKind::kSource ? "--input" : "--output";
  const std::string_view noun = kind == VertexKind::kSource ? "source" : "sink";
  std::vector<std::string> names;
  for (const engine::VertexSpec& vertex : job.vertices)
    if (vertex.kind == kind) names.push_back(vertex.name);
  const std::string hint =
      fmt::format("write {} NAME=FILE; the job's {}s are: {}", option, noun, fmt::join(names, ", "));
  for (Dataset& dataset : datasets) {
    if (dataset.name.empty() && names.size() == 1 && datasets.size() == 1) dataset.name = names.front();
    if (dataset.name.empty()) return invalid(fmt::format("{} needs the name of a {}", option, noun), hint);
    if (ranges::count(names, dataset.name) == 0)
      return invalid(fmt::format("{}: the job has no {} named '{}'", option, noun, dataset.name), hint);
  }
  for (const std::string& name : names)
    if (kind == VertexKind::kSource && ranges::count(datasets, name, &Dataset::name) == 0)
      return invalid(fmt::format("the source '{}' has no --input", name), hint);
  return datasets;
}

/// The columns of one sink that are compared, and the options that apply to it.
struct SinkMapping {
  std::vector<engine::ColumnRef> columns;
  Options options;
  bool simulated = false;  ///< the output is from `run --rows`
};

/// Keeps "SINK.COLUMN" as "COLUMN". With several outputs, a plain name applies to those that have the column.
std::optional<std::string> name_for_sink(const std::string& name, const std::string& sink, const SinkMapping& mapping) {
  if (name.starts_with(sink + ".")) return name.substr(sink.size() + 1);
  const bool known = ranges::any_of(mapping.columns, [&](const auto& ref) { return ref.column.name == name; });
  return known || mapping.options.outputs.size() == 1 ? std::optional(name) : std::nullopt;
}

/// `fields` are those of the first records of the output.
SinkMapping map_sink(const std::string& name, const ExpectedSink& sink, const Job& job, const Options& options,
                     const std::vector<std::string>& fields) {
  SinkMapping mapping{{}, options};
  mapping.simulated = fields.size() >= kSimulatedColumns.size() &&
                      std::ranges::equal(std::span(fields).first(kSimulatedColumns.size()), kSimulatedColumns);
  Options& own = mapping.options;
  own.columns.clear();
  own.ignore.clear();
  own.key.clear();
  own.aggregates.clear();
  std::vector<std::string> names = sink.identity;
  for (const engine::Column& column : sink.schema.columns) names.push_back(column.name);
  const adapter::WorkloadSpec& workload = job.workloads.begin()->second;
  const bool plain_stream = sink.schema.columns.empty() && sink.identity.empty();
  if (plain_stream) names = {"key", "time"};
  if (sink.schema.columns.empty() && !(plain_stream && workload.value.empty())) names.emplace_back("value");
  for (const std::string& each : names)
    if (const auto ref = sink.schema.find(each);
        ref && ranges::count(mapping.columns, ref->slot, &engine::ColumnRef::slot) == 0)
      mapping.columns.push_back(*ref);
  // Records that pass through keep the names of their fields.
  if (plain_stream)
    own.columns = {{"key", workload.key}, {"time", options.time.empty() ? workload.time : options.time}};
  if (plain_stream && !workload.value.empty()) own.columns["value"] = workload.value;
  if (mapping.simulated) own.columns.clear();
  for (const engine::ColumnRef& ref : mapping.columns)
    if (mapping.simulated && ranges::count(fields, "column." + ref.column.name) > 0)
      own.columns[ref.column.name] = "column." + ref.column.name;
  for (const auto& [column, field] : options.columns)
    if (const auto own_name = name_for_sink(column, name, mapping)) own.columns[*own_name] = field;
  for (const auto& [column, kind] : options.aggregates)
    if (const auto own_name = name_for_sink(column, name, mapping)) own.aggregates[*own_name] = kind;
  for (const auto list : {&Options::ignore, &Options::key})
    for (const std::string& column : options.*list)
      if (const auto own_name = name_for_sink(column, name, mapping)) (own.*list).push_back(*own_name);
  if (own.key.empty()) own.key = sink.identity;
  if (ranges::count(sink.identity, "time") > 0) {
    // The result of a window without columns has the window's end as its time.
    own.window_end = "time";
    const bool as_time = ranges::count(fields, "time") > 0 && ranges::count(fields, "window_end") == 0;
    own.columns.try_emplace("time", !options.window_end.empty() ? options.window_end : as_time ? "time" : "window_end");
  }
  if (!own.window) own.window = only_tumbling_window(job.spec);
  return mapping;
}

std::vector<engine::AggregateSettings> aggregations_of(const engine::JobSpec& job) {
  std::vector<engine::AggregateSettings> all;
  for (const engine::VertexSpec& vertex : job.vertices)
    if (vertex.kind == VertexKind::kOperator && engine::type_of_vertex(vertex).options->find("aggregates") != nullptr)
      all.push_back(engine::settings_from<engine::AggregateSettings>(vertex));
  return all;
}

bool aggregates_values(const engine::AggregateSettings& settings) {
  const auto of_value = [](const std::string& call) { return call.find("value", call.find('(')) != std::string::npos; };
  return settings.aggregates.empty() ? settings.aggregate != "count" : ranges::any_of(settings.aggregates, of_value);
}

/// The column that counts the input records; "" unless the job has a single aggregation, with a count.
std::string count_column_of(const engine::JobSpec& job) {
  const std::vector<engine::AggregateSettings> all = aggregations_of(job);
  if (all.size() != 1) return "";
  for (const std::string& call : all.front().aggregates)
    if (call.ends_with("count()")) return call.substr(0, call.find_first_of(":= "));
  return all.front().aggregates.empty() && all.front().aggregate == "count" ? "value" : "";
}

/// The columns that are compared, in each row or, with `upsert`, in the last row of each key.
std::multiset<std::vector<int64_t>> compared_cells(const engine::Rows& rows, const SinkMapping& mapping, bool upsert) {
  std::multiset<std::vector<int64_t>> all;
  std::set<std::vector<int64_t>> keys;
  for (size_t i = rows.size(); i-- > 0;) {
    std::vector<int64_t> cells;
    std::vector<int64_t> key;
    for (const engine::ColumnRef& ref : mapping.columns) {
      const int64_t cell = engine::slots_of(rows[i])[ref.slot];
      if (ranges::count(mapping.options.ignore, ref.column.name) == 0) cells.push_back(cell);
      if (ranges::count(mapping.options.key, ref.column.name) != 0) key.push_back(cell);
    }
    if (!upsert || keys.insert(std::move(key)).second) all.insert(std::move(cells));
  }
  return all;
}

class JobVerification {
 public:
  JobVerification(const Job& job, const JobInput& input, const Options& options, records::Control& control)
      : job_(job), input_(input), options_(options), control_(control) {}

  Result<void> evaluate() {
    control_.begin(records::Control::Phase::kQuerying, 0);
    bound_.decimals = input_.decimals();
    if (const std::vector<engine::JobProblem> problems = engine::bind_schemas(bound_); !problems.empty())
      return invalid(fmt::format("{}: {}", problems.front().vertex, problems.front().message));
    return evaluate_into(bound_, evaluated_);
  }

  Result<void> compare(const std::string& name, Source& output, Verification& verification) const {
    const ExpectedSink& whole = evaluated_.all.at(name);
    std::vector<std::string> likely{"key", "time", "value", "window_end"};
    for (const engine::Column& column : whole.schema.columns) likely.push_back(column.name);
    for (const auto& [column, field] : options_.columns) likely.push_back(field);
    const Result<std::vector<std::string>> fields = output.columns(likely);
    if (!fields) return std::unexpected(fields.error());
    const SinkMapping mapping = map_sink(name, whole, job_, options_, *fields);
    const std::optional<InputChange> allowed = options_.allowed_change();
    const std::vector<oracle::SourceRows> input = input_.rows(false);
    std::vector<engine::ColumnRef> compared = mapping.columns;
    std::erase_if(compared, [&](const auto& ref) { return !is_compared_value(ref.column.name, mapping.options); });
    engine::JobSpec job;
    const RowSelection selection =
        allowed ? lift_thresholds({bound_, input, name, whole, *allowed}, compared, job) : RowSelection();
    Evaluation unselected;
    if (!selection.thresholds.empty())
      if (Result<void> done = evaluate_into(job, unselected); !done) return done;
    const auto& [all, committed] = selection.thresholds.empty() ? evaluated_ : unselected;
    const ExpectedSink& sink = all.at(name);
    const ExpectedSink& consumed = committed.empty() ? sink : committed.at(name);
    const oracle::ExpectedRows& certain = options_.allow_late ? consumed.with_drops : consumed.without_drops;
    const SinkAggregates aggregates =
        allowed ? aggregates_of_sink({job, input, name, sink, *allowed}, mapping.columns) : SinkAggregates();
    const auto rows_of = [&](const oracle::ExpectedRows& rows, const SinkAggregates& addends) {
      SinkRows::Format format{mapping.columns, mapping.simulated, addends};
      return std::make_unique<Source>("the job's result", std::make_unique<SinkRows>(rows, std::move(format), input_),
                                      mapping.options, control_);
    };
    const std::unique_ptr<Source> rows = rows_of(sink.without_drops, aggregates);
    Expectation expectation{*rows,
                            {},
                            input_.extent(),
                            mapping.options.key,
                            options_.guarantee.value_or(sink.updates ? Guarantee::kUpsert : Guarantee::kExactlyOnce)};
    expectation.marks_open = true;
    expectation.aggregates = aggregates.aggregates;
    expectation.selection = selection;
    expectation.updates = sink.updates;
    expectation.count_column = count_column_of(job_.spec);
    if (mapping.simulated) expectation.output_where = {{"sink", name}, {"late", ""}};
    for (const engine::VertexSpec& vertex : job_.spec.vertices)
      if (vertex.kind == VertexKind::kSource)
        expectation.grace =
            std::max(expectation.grace, engine::settings_from<engine::LogSourceSettings>(vertex).out_of_order);
    if (!committed.empty() || certain.rows.size() != sink.without_drops.rows.size() ||
        (options_.allow_late && !ranges::all_of(certain.about, &oracle::ExpectedRow::required)))
      expectation.certain_rows = [&]() -> Result<std::unique_ptr<Source>> { return rows_of(certain, {}); };
    for (const engine::ColumnRef& ref : mapping.columns) {
      if (ref.slot == engine::kValueSlot) expectation.slack[ref.column.name] = input_.rounding_error();
      if (ranges::count(sink.rounded, ref.column.name) > 0)
        expectation.slack[ref.column.name] = std::pow(10.0, -ref.column.scale);
    }
    if (Result<void> done = compare_rows(expectation, output, mapping.options, control_, verification); !done)
      return done;
    OutputResult& result = verification.outputs.back();
    result.source.name = name;
    if (!sink.order_dependent.empty()) add_interleaving(name, mapping, result);
    add_hints(mapping, result);
    return {};
  }

 private:
  using Sinks = std::map<std::string, ExpectedSink>;
  struct Evaluation {
    Sinks all;
    Sinks committed;  ///< empty without pending input
  };

  Result<void> evaluate_into(const engine::JobSpec& job, Evaluation& evaluation) const {
    const auto fill = [&](Sinks& sinks, bool only_committed) {
      return oracle::expected_output(job, input_.rows(only_committed)).transform([&](Sinks found) {
        sinks = std::move(found);
      });
    };
    const Result<void> done = fill(evaluation.all, false);
    return done && input_.extent().pending > 0 ? fill(evaluation.committed, true) : done;
  }

  /// Whether the sink has other rows if the job reads one partition after the other, forwards or backwards.
  bool has_other_legal_rows(const std::string& name, const SinkMapping& mapping, bool upsert) const {
    const auto assumed = compared_cells(evaluated_.all.at(name).without_drops.rows, mapping, upsert);
    std::vector<oracle::SourceRows> partitions = input_.rows(false);
    for (int direction = 0; direction < 2; ++direction) {
      std::map<std::string, engine::Rows> joined;
      for (const oracle::SourceRows& partition : partitions) joined[partition.source].append(partition.rows);
      if (joined.size() == partitions.size()) return false;
      std::vector<oracle::SourceRows> sources;
      sources.reserve(joined.size());
      for (const auto& [source, rows] : joined) sources.push_back({source, 0, rows.batch()});
      const Result<Sinks> other = oracle::expected_output(bound_, sources);
      if (other && compared_cells(other->at(name).without_drops.rows, mapping, upsert) != assumed) return true;
      std::ranges::reverse(partitions);
    }
    return false;
  }

  /// The expected rows follow from one legal order of the input, so other rows prove no damage if the order matters.
  void add_interleaving(const std::string& name, const SinkMapping& mapping, OutputResult& result) const {
    const std::string operators = fmt::format("{}", fmt::join(evaluated_.all.at(name).order_dependent, ", "));
    const Suggestion ignore{"To leave out the columns that depend on it", {{OptionId::kIgnore}}};
    if (result.counts.wrong() + result.counts.unexpected > 0 &&
        has_other_legal_rows(name, mapping, result.guarantee == Guarantee::kUpsert))
      result.source.remarks.push_back(
          {Remark::Kind::kMayCause,
           "interleaving",
           fmt::format("the rows of {} depend on the order in which the job read its partitions.", operators),
           {ignore}});
    else if (job_.workloads.size() > 1)
      result.remarks.push_back(
          {Remark::Kind::kHint,
           "interleaving",
           fmt::format("The rows of {} may depend on the order in which the job read its sources.", operators),
           {ignore}});
  }

  void add_hints(const SinkMapping& mapping, OutputResult& result) const {
    if (input_.lacks_values() && result.counts.wrong() > 0 &&
        ranges::any_of(aggregations_of(job_.spec), aggregates_values))
      result.remarks.push_back(
          {Remark::Kind::kHint, "no-values", "The workload names no `value`, so every input record has the value 1."});
    if (result.counts.lost_at_end > 0 && !mapping.simulated)
      result.remarks.push_back({Remark::Kind::kHint, "open-windows",
                                "If the last windows are still open, check `out_of_order` of the job's sources."});
  }

  const Job& job_;
  engine::JobSpec bound_ = job_.spec;
  const JobInput& input_;
  const Options& options_;
  records::Control& control_;
  Evaluation evaluated_;
};

/// The workload's settings for reading its file apply where the command line has none.
Options with_reading_of(const adapter::WorkloadSpec& workload, Options options) {
  const auto inherit = [](std::string& setting, const std::string& own) {
    if (setting == "auto") setting = own;
  };
  inherit(options.reading.separator, workload.separator);
  inherit(options.reading.header, workload.header);
  inherit(options.reading.encoding, workload.encoding);
  inherit(options.reading.decimal_mark, workload.decimal_mark);
  inherit(options.reading.time_format, workload.time_format);
  options.reading.skip_bad_lines |= workload.bad_lines == "skip";
  return options;
}

}  // namespace

Job job_of(harness::Scenario scenario) {
  const auto grace = adapter::ScenarioSettings(scenario).get<Duration>(adapter::traits_of(scenario).stream.grace_key);
  Job job{adapter::job_of(scenario)};
  for (engine::VertexSpec& vertex : job.spec.vertices) {
    if (vertex.kind != VertexKind::kSource) continue;
    const Duration own = engine::settings_from<engine::LogSourceSettings>(vertex).out_of_order;
    std::erase_if(vertex.settings, [](const Setting& setting) { return setting.key == "out_of_order"; });
    vertex.settings.push_back({"out_of_order", {format_option(own + grace)}});
    job.workloads[vertex.name] = adapter::workload_of(scenario, vertex.name);
  }
  return job;
}

Result<Verification> verify_by_job(const Job& job, const Options& options, records::Control& control) {
  const Result<std::vector<Dataset>> inputs = named_after(job.spec, VertexKind::kSource, options.inputs);
  const Result<std::vector<Dataset>> outputs = named_after(job.spec, VertexKind::kSink, options.outputs);
  if (!inputs || !outputs) return std::unexpected(inputs ? outputs.error() : inputs.error());
  std::deque<Options> readings;
  std::deque<Source> sources;
  std::vector<Source*> input_sources;
  std::vector<Source*> output_sources;
  for (const Dataset& dataset : *inputs) {
    readings.push_back(with_reading_of(job.workloads.at(dataset.name), options));
    input_sources.push_back(&sources.emplace_back(dataset, readings.back(), control));
  }
  for (const Dataset& dataset : *outputs) output_sources.push_back(&sources.emplace_back(dataset, options, control));
  const Result<records::GroupOffsets> committed = take_snapshot(input_sources, output_sources, options, control);
  if (!committed) return std::unexpected(committed.error());

  Verification verification{.method = Method::kJob};
  JobInput input(job, *committed, options);
  for (Source* source : input_sources) {
    const auto vertex = ranges::find(job.spec.vertices, source->name(), &engine::VertexSpec::name);
    if (const Result<void> read = input.read(*vertex, *source); !read) return std::unexpected(read.error());
    verification.inputs.push_back(source->summary());
    if (verification.inputs.back().records == 0) return verification;
  }
  JobVerification job_verification(job, input, options, control);
  Result<void> done = job_verification.evaluate();
  for (Source* output : output_sources)
    if (done) done = job_verification.compare(output->name(), *output, verification);
  if (!done) return std::unexpected(done.error());
  return verification;
}

}  // namespace wavetank::verify

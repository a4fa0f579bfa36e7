// Verification against rows from a query or from a file.
#include <fmt/format.h>

#include <deque>

#include "base/io/records/database.h"
#include "base/ranges.h"
#include "tester/verify/query/query_aggregates.h"
#include "tester/verify/query/staging.h"
#include "tester/verify/rows/comparison.h"
#include "tester/verify/sources/duckdb.h"
#include "tester/verify/verify.h"

namespace wavetank::verify {
namespace {

/// Generous, because DuckDB gets half of the memory, and cannot spill a text that it is joining.
constexpr uint64_t kMemoryOfAddend = 200;

/// The inputs and the one output, after their ends have been fixed.
struct RowSources {
  std::deque<Source> inputs;
  std::unique_ptr<Source> output;
  records::GroupOffsets committed;
  InputExtent extent;

  Result<void> open(const Options& options, records::Control& control) {
    if (options.outputs.size() != 1)
      return records::invalid("a query or expected rows describe one output",
                              "give its files the same name, or none; verify other outputs separately");
    output = std::make_unique<Source>(options.outputs.front(), options, control);
    std::vector<Source*> all;
    for (const Dataset& dataset : options.inputs) all.push_back(&inputs.emplace_back(dataset, options, control));
    for (Source& input : inputs)
      if (!options.sql_file.empty()) input.prepare_rewind(Source::Copy::kTables);
    return take_snapshot(all, {output.get()}, options, control).transform([&](records::GroupOffsets offsets) {
      committed = std::move(offsets);
    });
  }

  Expectation expectation(Source& rows, const Options& options) const {
    return {rows, {}, extent, options.key, options.guarantee.value_or(Guarantee::kExactlyOnce), options.grace};
  }
};

Result<StagedInput> stage_input(const Source& source, InputReader& reader) {
  std::vector<std::string> paths;
  for (const Part& part : source.parts()) {
    if (!part.columns.empty() || !records::is_parquet_file(part.address.location)) return reader.stage();
    paths.push_back(part.address.location);
  }
  if (const Result<void> scanned = reader.scan(); !scanned) return std::unexpected(scanned.error());
  const std::string all = fmt::format("SELECT *, staged AS payload FROM {} staged", read_parquet(paths));
  return StagedInput{io::Descriptor(), all, all};
}

void add_window_hints(OutputResult& result, const InputExtent& extent, const Options& options) {
  const bool windowed = !result.windows.empty();
  const auto hint = [&](std::string id, std::string text, std::vector<Suggestion> suggestions) {
    result.remarks.push_back({Remark::Kind::kHint, std::move(id), std::move(text), std::move(suggestions)});
  };
  if (windowed && result.counts.lost_at_end > 0 && extent.watermark())
    hint("open-windows", "The last windows may still be open.",
         {{"To say how long the job waits for late records", {{OptionId::kGrace}}},
          {"To name the event time", {{OptionId::kTime}}}});
  else if (windowed && result.counts.lost_at_end > 0)
    hint("open-windows", "",
         {{"If the last windows are still open", {{OptionId::kInput}, {OptionId::kTime}, {OptionId::kGrace}}, true}});
  if (!windowed && result.counts.lost > 0 && result.keyed)
    hint("no-window-column",
         "If the missing rows are windows that are still open, add a column window_end to the expected rows.",
         {{"If they have another column for the window", {{OptionId::kWindowEnd}, {OptionId::kWindow}}}});
  if (windowed && result.counts.too_small > 0 && extent.disorder > options.grace &&
      (!options.window || options.time.empty()))
    hint("disorder", fmt::format("The input is up to {} out of order.", for_people(extent.disorder)),
         {{"If the job may drop late records", {{OptionId::kTime}, {OptionId::kWindow}, {OptionId::kGrace}}, true}});
}

}  // namespace

Result<Verification> verify_by_query(const Options& options, records::Control& control) {
  const Result<std::string> sql =
      records::read_settings_file(options.wording->option({OptionId::kSql}), options.sql_file);
  if (!sql) return std::unexpected(sql.error());
  RowSources sources;
  if (const Result<void> ready = find_duckdb(options).and_then([&] { return sources.open(options, control); }); !ready)
    return std::unexpected(ready.error());
  const std::optional<InputChange> allowed = options.allowed_change();
  const Result<AggregateQuery> query =
      allowed ? aggregates_of_query(*sql, *allowed, options, control) : AggregateQuery{*sql};
  if (!query) return std::unexpected(query.error());
  Verification verification{.method = Method::kQuery};
  std::vector<StagedInput> staged;
  std::vector<Remark> of_staging;
  DuckDbScript all{.sql = query->sql};
  DuckDbScript certain{.sql = query->sql};
  uint64_t input_records = 0;
  for (size_t i = 0; i < options.inputs.size(); ++i) {
    const Dataset& dataset = options.inputs[i];
    InputReader reader(sources.inputs[i], sources.committed, sources.extent, options);
    Result<StagedInput> input = stage_input(sources.inputs[i], reader);
    if (!input) return std::unexpected(input.error());
    verification.inputs.push_back(sources.inputs[i].summary());
    if (verification.inputs.back().records == 0) return verification;
    input_records += verification.inputs.back().records;
    const std::string view = records::sql_name(dataset.name.empty() ? "input" : dataset.name);
    all.setup += fmt::format("CREATE VIEW {} AS {};\n", view, input->all);
    certain.setup += fmt::format("CREATE VIEW {} AS {};\n", view, input->certain);
    if (input->file) all.shared.push_back(input->file.number());
    staged.push_back(std::move(*input));
    for (const Remark& remark : reader.remarks()) add_remark(of_staging, remark);
  }
  certain.shared = all.shared;
  const uint64_t needed_memory = input_records * query->listed_columns * kMemoryOfAddend;
  const bool lists_addends = needed_memory <= options.memory;
  all.setup += addend_macros(*query, lists_addends);
  certain.setup += addend_macros(*query, false);
  const auto rows_of = [&](const DuckDbScript& script) {
    return run_duckdb(script, options, control).transform([&](records::StreamPointer rows) {
      return std::make_unique<Source>(options.sql_file, std::move(rows), options, control);
    });
  };
  control.begin(records::Control::Phase::kQuerying, 0);
  const Result<std::unique_ptr<Source>> rows = rows_of(all);
  if (!rows) return std::unexpected(rows.error());
  Expectation expectation = sources.expectation(**rows, options);
  expectation.aggregates = query->aggregates;
  expectation.selection = query->selection;
  expectation.from_csv = ranges::any_of(sources.inputs, &Source::is_table);
  if (sources.extent.late + sources.extent.pending > 0) expectation.certain_rows = [&] { return rows_of(certain); };
  if (const Result<void> compared = compare_rows(expectation, *sources.output, options, control, verification);
      !compared)
    return std::unexpected(compared.error());
  for (const Remark& remark : of_staging) add_remark(verification.outputs.front().remarks, remark);
  add_window_hints(verification.outputs.front(), sources.extent, options);
  if (OutputResult& result = verification.outputs.front(); !lists_addends && result.counts.undecided > 0)
    result.remarks.push_back({Remark::Kind::kDoubt,
                              "unlisted-addends",
                              "The input is too large to keep the values behind each row.",
                              {{"To search them for the repeated or lost records",
                                {{OptionId::kMemory, fmt::format("{}MB", needed_memory / 1'000'000 + 1)}}}}});
  return verification;
}

Result<Verification> verify_by_expected(const Options& options, records::Control& control) {
  RowSources sources;
  if (const Result<void> opened = sources.open(options, control); !opened) return std::unexpected(opened.error());
  Source rows(options.expected, options, control);
  Verification verification{.method = Method::kExpected};
  for (Source& input : sources.inputs) {
    if (const Result<void> scanned = InputReader(input, sources.committed, sources.extent, options).scan(); !scanned)
      return std::unexpected(scanned.error());
    verification.inputs.push_back(input.summary());
  }
  // The rows were computed elsewhere, so there is no second version without the late records.
  const uint64_t late = std::exchange(sources.extent.late, 0);
  const Result<void> compared =
      compare_rows(sources.expectation(rows, options), *sources.output, options, control, verification);
  if (!compared) return std::unexpected(compared.error());
  verification.inputs.push_back(rows.summary());
  add_window_hints(verification.outputs.front(), sources.extent, options);
  if (late > 0)
    verification.outputs.front().remarks.push_back(
        {Remark::Kind::kHint,
         "late-records",
         fmt::format("The job may have dropped up to {} late records.", late),
         {{"To accept either result", {{OptionId::kSql}}}}});
  return verification;
}

}  // namespace wavetank::verify

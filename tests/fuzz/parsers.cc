// libFuzzer target for the project's own parsers. The first byte of an input chooses the parser. See run.sh.
#include <sys/mman.h>
#include <unistd.h>

#include <cstdint>
#include <cstdlib>
#include <string_view>

#include "base/check.h"
#include "base/io/records/text/columns.h"
#include "base/io/records/text/reader.h"
#include "faults/selector.h"
#include "tester/kafka/protocol.h"
#include "tester/progress/activity.h"
#include "tester/record/file.h"
#include "tester/record/steps.h"
#include "tester/samples/sample.h"
#include "tests/fuzz/readers.h"
#include "tests/tester/example_wire.h"
#include "wavetank/option.h"

namespace wavetank {
namespace {

void fuzz_selector(std::string_view text) {
  static const faults::Population population{
      {{{"worker-1", "worker", "a"}, {"worker-2", "worker", "b"}, {"broker-1", "broker", "a"}}, {{}, {"sum", "sum/0"}}},
      {2},
      {{1, 0}}};
  (void)faults::validate_link(text, population.roster, {});
  Random random(1);
  if (const Result<faults::Selector> selector = faults::Selector::parse(text))
    for (const NodeId node : selector->resolve(population, random))
      CHECK(node < population.roster.nodes.size(), "node {}", node);
}

/// The canonical form of an accepted text must mean the same.
template <class... T>
void fuzz_units(std::string_view text) {
  const auto round_trip = [&](auto value) {
    auto again = value;
    if (parse_option(text, value))
      CHECK(parse_option(format_option(value), again) && again == value, "{}", format_option(value));
  };
  (round_trip(T{}), ...);
}

void fuzz_distribution(std::string_view text) {
  const Result<Distribution> distribution = Distribution::parse(text);
  if (!distribution) return;
  CHECK(Distribution::parse(distribution->text()).has_value(), "{}", distribution->text());
  Duration previous;
  for (const uint64_t draw : {uint64_t{0}, UINT64_MAX / 2, UINT64_MAX - (UINT64_MAX >> 11), UINT64_MAX}) {
    CHECK(distribution->quantile(draw) >= previous, "quantiles of {} descend", distribution->text());
    previous = distribution->quantile(draw);
  }
}

void fuzz_cell(std::string_view text) {
  (void)records::NumberColumn({}).parse(text);
  for (const char* format : {"auto", "ms", "mdy", "spreadsheet"})
    (void)records::TimeColumn({.time_format = format}).parse(text);
}

void fuzz_file(std::string_view bytes, std::vector<std::string> fields) {
  const auto reader = records::Reader::open(records::memory_stream(bytes), {std::move(fields)});
  if (!reader) return;
  uint64_t line = 0;
  for (records::Record record; (*reader)->next(record).value_or(false); line = record.line) {
    CHECK(record.line > line, "line {} follows line {}", record.line, line);
    if (!record.problem.empty()) continue;
    for (const records::Field& field : record.fields)
      CHECK(records::is_utf8(field.text), "line {} is not UTF-8", record.line);
  }
}

/// Each piece begins with a byte that has its direction and its length. The frames must be the streams, unchanged.
void fuzz_kafka(std::string_view bytes) {
  static const tester::Definitions definitions = tester::example_definitions();
  tester::Describer describer(definitions);
  tester::KafkaProtocol conversation(describer);
  std::array<std::string, 2> unforwarded;
  while (!bytes.empty()) {
    const auto head = static_cast<uint8_t>(bytes.front());
    const std::string_view piece = bytes.substr(1, head / 2);
    bytes.remove_prefix(1 + piece.size());
    std::string& stream = unforwarded[head % 2].append(piece);
    const auto frames = conversation.read(head % 2 == 1, piece);
    if (!frames) return;
    for (const tester::Frame& frame : *frames) {
      // The start of a TLS handshake is forwarded at once, so that the run can end with advice.
      CHECK(frame.bytes.size() >= 8 || frame.exchange.api == "TLS handshake", "a frame has no header");
      CHECK(stream.starts_with(frame.bytes), "a frame differs from its stream");
      stream.erase(0, frame.bytes.size());
    }
  }
}

/// An accepted record must be written and read back as the same, and its requests must be safe to replay.
void fuzz_record(std::string_view text) {
  const Result<tester::Record> record = tester::parse_record(text);
  if (!record) return;
  const std::string written = tester::record_text(*record);
  CHECK(tester::parse_record(written).transform(tester::record_text).value_or("") == written,
        "a record changes when it is read again");
  (void)tester::Activity::replay(*record);
  (void)tester::steps_of(*record);
}

/// The first byte chooses the options. An accepted sample must give each record, in a partition that exists.
void fuzz_sample(std::string_view bytes) {
  constexpr const char* kFormats[] = {"auto", "auto", "lines", "json", "csv", "console", "kcat", "rpk"};
  constexpr const char* kUnique[] = {"", "id", "1", "kafka.key"};
  static const int file = memfd_create("sample", 0);
  if (bytes.empty()) return;
  const auto options = static_cast<uint8_t>(bytes.front());
  bytes.remove_prefix(1);
  CHECK(ftruncate(file, 0) == 0 && pwrite(file, bytes.data(), bytes.size(), 0) == std::ssize(bytes),
        "cannot write the sample");
  const auto sample = tester::read_sample({.name = "orders",
                                           .file = fmt::format("/proc/self/fd/{}", file),
                                           .format = kFormats[options % 8],
                                           .records = 12,
                                           .unique = kUnique[options / 8 % 4],
                                           .key = (options & 32) != 0 ? "k" : "",
                                           .event_time = (options & 64) != 0 ? "t" : "",
                                           .keep_timestamps = (options & 128) != 0});
  if (!sample) return;
  harness::InputCheck check;
  sample->describe(check);
  for (uint64_t index = 0; index < sample->size(); ++index)
    CHECK(static_cast<uint32_t>(sample->at(index).partition) < sample->partitions(), "record {} has no partition",
          index);
}

}  // namespace
}  // namespace wavetank

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace wavetank;
  static const char* const chosen = std::getenv("WAVETANK_FUZZ");  // the first bytes to accept
  if (size == 0) return 0;
  if (chosen != nullptr && std::string_view(chosen).find(static_cast<char>(data[0])) == std::string_view::npos)
    return 0;
  const std::string_view text(reinterpret_cast<const char*>(data) + 1, size - 1);
  if (data[0] == 's') fuzz_selector(text);
  if (data[0] == 'u')
    fuzz_units<int64_t, uint32_t, Decimal, Duration, CpuTime, ByteSize, Bandwidth, Rate, Probability, CountRange>(text);
  if (data[0] == 'd') fuzz_distribution(text);
  if (data[0] == 'c') fuzz_cell(text);
  if (data[0] == 'f') fuzz_file(text, {"k", "t"});
  if (data[0] == 'n') fuzz_file(text, {"1", "2"});
  if (data[0] == 'j') fuzz_file(text, {"k", "p.after.v"});
  if (data[0] == 'k') fuzz_kafka(text);
  if (data[0] == 'w') (void)tester::Definitions().add(text);
  if (data[0] == 'r') fuzz_record(text);
  if (data[0] == 'i') fuzz_sample(text);
  fuzz_user_file(static_cast<char>(data[0]), text);
  fuzz_traffic(static_cast<char>(data[0]), text);
  return 0;
}

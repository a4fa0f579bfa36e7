// The user's records are sent byte for byte.
#include "real/application/sample.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

#include "real/application/field_text.h"
#include "real/host/process.h"
#include "real/host/sandbox.h"
#include "real/run/input.h"

namespace wavetank::real {
namespace {

using namespace std::string_literals;

tl::expected<Sample, scenarios::Problem> sample_in(const std::string& text, InputSpec input = {}) {
  const std::string folder = create_temporary_folder().value_or("");
  input.name = "orders";
  input.file = folder + "/sample";
  std::ofstream(input.file, std::ios::binary) << text;
  tl::expected<Sample, scenarios::Problem> sample = read_sample(input);
  std::filesystem::remove_all(folder);
  return sample;
}

std::vector<std::string> values_in(const std::string& text, const InputSpec& input = {}) {
  std::vector<std::string> values;
  for (const ScheduledRecord& each : sample_in(text, input).value_or(Sample()).records)
    values.push_back(each.record.value.value_or("null"));
  return values;
}

TEST(Sample, lines_keep_their_bytes_and_lose_only_their_line_ends) {
  EXPECT_EQ(values_in("\xEF\xBB\xBF{\"a\":  1.10}\r\n\nplain \xFC text\n<xml/>"),
            (std::vector<std::string>{"{\"a\":  1.10}", "plain \xFC text", "<xml/>"}));
}

TEST(Sample, a_dump_keeps_its_binary_keys_values_headers_and_partitions) {
  const Sample sample =
      sample_in(
          "{\"topic\":\"t\",\"partition\":2,\"offset\":7,\"headers\":[\"trace\",\"\xC3\xA9\\u00e9\",\"none\",null],"
          "\"key\":\"\\u0000\xFF\",\"payload\":\"\\u0000\x80\xEF\x9E\x80\"}\n"
          "{\"topic\":\"t\",\"partition\":0,\"offset\":1,\"key\":null,\"payload\":null}\n")
          .value_or(Sample());
  ASSERT_EQ(sample.records.size(), 2U);
  const InputRecord& first = sample.records[0].record;
  EXPECT_EQ(std::tie(sample.partitions, first.partition), std::make_tuple(3U, 2));
  EXPECT_EQ(first.key, "\0\xFF"s);
  EXPECT_EQ(first.value, "\0\x80\xEF\x9E\x80"s);
  EXPECT_EQ(first.headers, (decltype(first.headers){{"trace", "\xC3\xA9\xC3\xA9"}, {"none", std::nullopt}}));
  EXPECT_FALSE(sample.records[1].record.key || sample.records[1].record.value);
}

TEST(Sample, a_repetition_changes_only_its_unique_field) {
  EXPECT_EQ(values_in(R"({"n": 7, "order": {"id":  7}, "sum": 7.70})", {.records = 2, .unique = "order.id"}).at(1),
            R"({"n": 7, "order": {"id":  1000007}, "sum": 7.70})");
  EXPECT_EQ(values_in("a7;a7;x", {.records = 3, .unique = "2"}).at(2), "a7;a7-2;x");
  const std::string uuid = "123e4567-e89b-42d3-a456-426614174000";
  EXPECT_EQ(made_unique(uuid, 1).size(), uuid.size());
  EXPECT_NE(made_unique(uuid, 1), made_unique(uuid, 2));
}

TEST(Sample, a_mistake_has_its_line) {
  EXPECT_EQ(sample_in("{\"id\": 1}\n{\"other\": 2}\n", {.unique = "id"}).error().line, 2);
  EXPECT_EQ(sample_in("{\"id\": 1}\n\n{\"other\": 2}\n", {.key = "id"}).error().line, 3);
  EXPECT_EQ(sample_in("[\n  {\"id\": 1}\n]\n").error().line, 1);
}

TEST(Sample, the_second_reference_interleaves_the_partitions_differently_and_keeps_the_order_of_each) {
  const auto order = [](bool reordered) {
    const auto source = sample_source({sample_in("a\nb\nc\nd\n", {.partitions = 2}).value_or(Sample())}, reordered);
    std::string values;
    for (; source->next_due() != Time::never(); source->advance()) values += source->peek(0, {}).value.value_or("");
    return values;
  };
  EXPECT_EQ(order(false), "abcd");
  EXPECT_EQ(order(true), "bdac");
}

TEST(Input, a_record_that_is_acknowledged_without_an_offset_follows_its_predecessor) {
  std::vector<InputEntry> input{{.topic = "a", .partition = 1, .offset = 7},
                                {.topic = "b", .partition = 1, .offset = 3},
                                {.topic = "a", .partition = 0},
                                {.topic = "a", .partition = 1}};
  EXPECT_EQ(offset_after_predecessor(input, 2), 0);
  EXPECT_EQ(offset_after_predecessor(input, 3), 8);
  input[2].error = "timed out";
  EXPECT_EQ(offset_after_predecessor(input, 3), -1);
}

TEST(Variables, only_those_that_wavetank_defines_expand) {
  EXPECT_EQ(expand_variables("${A}/${B} $A ${x:${A}} ${", {"A=1"}), "1/${B} $A ${x:1} ${");
}

}  // namespace
}  // namespace wavetank::real

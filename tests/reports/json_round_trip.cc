// Results written as JSON and read back are the same, whatever is in them; what is wrong with a file is told exactly.
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <optional>

#include "harness/remedies.h"
#include "reports/formats/json.h"
#include "reports/json/described_json.h"
#include "reports/json/fact_migrations.h"
#include "reports/json/required_members.h"
#include "reports/json/search_migrations.h"
#include "tests/reports/example_suite.h"
#include "wavetank/codec.h"

namespace wavetank::reports {
namespace {

using harness::SuiteResult;

/// Any value of a described struct, member by member.
template <class T>
T any() {
  if constexpr (std::is_same_v<T, std::string>) {
    return *rc::gen::container<std::string>(rc::gen::element('a', 'Z', '"', '\\', '\n', '\x01', ' '));
  } else if constexpr (std::is_enum_v<T>) {
    T value{};
    const auto chosen =
        *rc::gen::inRange<size_t>(0, boost::mp11::mp_size<boost::describe::describe_enumerators<T>>::value);
    size_t place = 0;
    boost::mp11::mp_for_each<boost::describe::describe_enumerators<T>>([&](auto each) {
      if (place++ == chosen) value = each.value;
    });
    return value;
  } else if constexpr (std::is_same_v<T, Time>) {
    return *rc::gen::arbitrary<bool>() ? Time::never() : Time{*rc::gen::arbitrary<int64_t>()};
  } else if constexpr (std::is_arithmetic_v<T>) {
    return *rc::gen::arbitrary<T>();
  } else if constexpr (codec::Described<T>) {
    T value{};
    boost::mp11::mp_for_each<codec::MembersOf<T>>(
        [&](auto member) { value.*member.pointer = any<std::remove_cvref_t<decltype(value.*member.pointer)>>(); });
    return value;
  } else if constexpr (requires(T value) { value.has_value(); }) {
    return *rc::gen::arbitrary<bool>() ? T() : T(any<typename T::value_type>());
  } else {
    T values;
    for (int count = *rc::gen::inRange(0, 3); count > 0; --count) values.push_back(any<typename T::value_type>());
    return values;
  }
}

std::string bytes_of(const SuiteResult& suite) { return std::string(encode(suite).text()); }

Result<SuiteResult> results_in_text(std::string_view json) {
  return parse_json(json).and_then([](const JsonValue& document) { return read_results(document); });
}

/// A file has a fact for each sentence, whether or not the suite had.
SuiteResult with_facts(SuiteResult suite) {
  for (harness::ScenarioResult& scenario : suite.scenarios)
    for (harness::RunResult& run : scenario.phase_runs) harness::list_remedy_keys(run);
  for (harness::RunResult& run : suite.runs) harness::list_remedy_keys(run);
  derive_missing_facts(suite);
  migrate_searches(suite);
  return suite;
}

RC_GTEST_PROP(JsonRoundTrip, any_suite_reads_back_as_it_was, ()) {
  auto suite = any<SuiteResult>();
  suite.shard = "2/4";
  suite = with_facts(std::move(suite));
  const Result<SuiteResult> again = results_in_text(to_json(suite));
  if (!again) RC_FAIL(again.error().message);
  RC_ASSERT(bytes_of(*again) == bytes_of(suite));
}

TEST(JsonRoundTrip, the_examples_read_back_with_seeds_of_64_bits_and_times_that_never_came) {
  const SuiteResult suite = with_facts(suite_of_one_bad_run());
  const Result<SuiteResult> again = results_in_text(to_json(suite));
  ASSERT_TRUE(again) << again.error().message;
  EXPECT_EQ(again->runs[0].seed, 18446744073709551615u);
  EXPECT_EQ(again->runs[0].ledger[3].start, Time::never());
  EXPECT_EQ(again->runs[0].digest, suite.runs[0].digest);
  EXPECT_EQ(bytes_of(*again), bytes_of(suite));
}

TEST(JsonRoundTrip, keys_without_effect_that_share_a_sentence_store_it_once) {
  SuiteResult suite = suite_of_one_good_run();
  suite.scenarios[0].without_effect = {{.key = "a", .text = "each of a, b has no effect"},
                                       {.key = "b", .text = "each of a, b has no effect"}};
  const JsonValue scenario = as_json(suite.scenarios[0]);
  EXPECT_EQ(to_line(*scenario.find("without_effect")),
            to_line(as_json(std::vector<std::string>{"each of a, b has no effect"})));
  EXPECT_EQ(results_in_text(to_json(suite))->scenarios[0].without_effect, suite.scenarios[0].without_effect);
}

TEST(JsonRoundTrip, a_sentence_without_its_fact_is_kept) {
  SuiteResult suite = suite_of_one_good_run();
  suite.scenarios[0].reasons = {{harness::Reason::Kind::kWaived, "ingest", "ingest was waived"}};
  std::string json = to_json(suite);
  json.replace(json.find("reason_facts"), 6, "former");
  EXPECT_EQ(results_in_text(json)->scenarios[0].reasons, std::vector<harness::Reason>{{.text = "ingest was waived"}});
}

TEST(JsonRoundTrip, members_that_are_not_known_are_passed_over) {
  std::string json = to_json(suite_of_one_good_run());
  json.insert(json.find("\"planned\""), "\"from_the_future\": {\"deep\": [1, {}]}, ");
  EXPECT_TRUE(results_in_text(json));
}

TEST(JsonRoundTrip, results_of_before_a_member_came_are_still_read) {
  std::string json = to_json(suite_of_one_good_run());
  const size_t build = json.find("\"build\"");
  json.replace(build, 7, "\"dwelling\"");
  EXPECT_EQ(results_in_text(json)->build, harness::Build{});
}

TEST(RequiredMembers, they_are_whole_names_of_one_struct) {
  for (const char* member : {"faults", "censored", "phases"})
    EXPECT_TRUE(described::is_required<faults::Recovery>(member));
  for (const char* member : {"phase", "outlasted_input", ""})
    EXPECT_FALSE(described::is_required<faults::Recovery>(member));
  EXPECT_FALSE(described::is_required<harness::Takeover>("censored"));
}

struct GrownLater {
  uint64_t added = 7;
  std::vector<faults::LedgerEntry> entries;
};
BOOST_DESCRIBE_STRUCT(GrownLater, (), (added, entries))

TEST(JsonRoundTrip, a_new_member_is_optional_without_being_listed) {
  GrownLater value;
  JsonReading reading;
  reading.read(parse_json("{}").value(), value);
  EXPECT_EQ(reading.trouble(), "");
  EXPECT_EQ(value.added, 7u);
  reading.read(parse_json(R"({"entries": [{}]})").value(), value);
  EXPECT_EQ(reading.trouble(), "entries[0].id: this required member is missing");
}

std::string complaint_about(const std::string& json) {
  const Result<SuiteResult> results = results_in_text(json);
  return results ? "" : results.error().message;
}

/// The example with `text` replaced where it first stands.
std::string example_with(const std::string& text, const std::string& other) {
  std::string json = to_json(suite_of_one_good_run());
  const size_t place = json.find(text);
  EXPECT_NE(place, std::string::npos) << text;
  return place == std::string::npos ? json : json.replace(place, text.size(), other);
}

TEST(JsonRoundTrip, what_is_missing_or_wrong_is_named_with_its_place) {
  EXPECT_EQ(complaint_about(example_with("\"began_ns\"", "\"begun_ns\"")),
            "runs[0].episodes[0].began_ns: this required member is missing");
  EXPECT_EQ(complaint_about(example_with("\"began_ns\": 12000000000", "\"began_ns\": \"noon\"")),
            "runs[0].episodes[0].began_ns: expected an integer, found a string");
  EXPECT_EQ(complaint_about(example_with("\"planned\": 1", "\"planned\": -1")), "planned: the number is too small");
  EXPECT_EQ(complaint_about(example_with("\"planned\": 1", "\"planned\": 1.5")),
            "planned: expected an integer, found a number");
  EXPECT_EQ(complaint_about(example_with("\"censored\": false", "\"censored\": 0")),
            "runs[0].episodes[0].censored: expected true or false, found an integer");
  EXPECT_EQ(complaint_about(example_with("\"seed\": \"7\"", "\"seed\": \"7x\"")), "runs[0].seed: \"7x\" is not a seed");
  EXPECT_EQ(complaint_about(example_with("\"seed\": \"7\"", "\"seed\": 7")),
            "runs[0].seed: expected a seed as a string, found an integer");
  EXPECT_EQ(complaint_about(example_with("\"outcome\": \"held\"", "\"outcome\": \"hold\"")),
            "runs[0].outcome: unknown value \"hold\"; expected one of crashed, too_slow, nondeterministic, violated, "
            "not_converged, held, set_up_failed (the file may come from a newer version of Wavetank)");
  EXPECT_EQ(complaint_about(example_with("\"0123456789abcdef", "\"0123456789abcdeg")),
            "runs[0].digest: expected a digest of 32 hexadecimal digits");
}

TEST(JsonRoundTrip, a_newer_schema_and_an_impossible_shard_are_refused) {
  EXPECT_TRUE(complaint_about(example_with("results/1", "results/2")).starts_with("written by a newer version"));
  for (const std::string shard : {"0/2", "3/2", "x/y", "1/4000000000", "2"})
    EXPECT_TRUE(complaint_about(example_with(R"("shard": ")", R"("shard": ")" + shard)).starts_with("shard: "))
        << shard;
}

TEST(JsonRoundTrip, a_document_that_is_cut_short_says_where_it_ends) {
  const std::string json = to_json(suite_of_one_good_run());
  const std::string cut = json.substr(0, json.find("\"stopped_at_max_fail\""));
  EXPECT_EQ(complaint_about(cut),
            "line " + std::to_string(std::ranges::count(cut, '\n') + 1) + ", column 3: unexpected end of file");
  for (size_t length = 1; length + 1 < json.size(); length += 7)
    EXPECT_NE(complaint_about(json.substr(0, length)), "") << length;
  EXPECT_EQ(complaint_about("{\n  \"schema\": ?"), "line 2, column 13: invalid JSON near '\"schema\": ?'");
}

TEST(JsonRoundTrip, other_documents_and_endless_ones_are_refused) {
  for (const char* text : {"[]", "1", "{}", R"({"schema": 7})", R"({"schema": "another/1"})"})
    EXPECT_NE(complaint_about(text).find("expected \"schema\": \"wavetank.results/1\""), std::string::npos) << text;
  EXPECT_EQ(complaint_about(std::string(100'000, '[')), "nested in more than 100 levels, which is the limit");
}

}  // namespace
}  // namespace wavetank::reports

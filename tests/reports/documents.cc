// The JSON and JUnit reports.
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>
#include <pugixml.hpp>

#include "reports/formats/json.h"
#include "reports/formats/junit.h"
#include "tests/reports/example_suite.h"

namespace wavetank::reports {
namespace {

TEST(JsonReport, everything_a_suite_found_is_in_it) { expect_golden("suite.json", to_json(suite_of_many())); }

TEST(JsonReport, it_reads_back_with_its_schema_and_seeds_of_64_bits) {
  const nlohmann::json json = nlohmann::json::parse(to_json(suite_of_one_bad_run()));
  EXPECT_EQ(json["schema"], "wavetank.results/1");
  EXPECT_EQ(json["exit_code"], 1);
  EXPECT_EQ(json["runs"][0]["seed"], "18446744073709551615");
  EXPECT_EQ(json["runs"][0]["ledger"][3]["start_ns"], nullptr);
  EXPECT_EQ(json["runs"][0]["episodes"][0]["total_ns"], 4'100'000'000);
}

TEST(JsonReport, bytes_that_are_no_text_do_not_spoil_it) {
  EXPECT_FALSE(nlohmann::json::parse(to_json(suite_of_many()), nullptr, false).is_discarded());
}

TEST(JUnitReport, scenarios_are_suites_and_seeds_are_cases) { expect_golden("suite.xml", to_junit(suite_of_many())); }

TEST(JUnitReport, it_holds_no_character_that_xml_forbids_and_counts_what_is_in_it) {
  const std::string text = to_junit(suite_of_many());
  for (const char c : text) EXPECT_TRUE(static_cast<unsigned char>(c) >= 0x20 || c == '\n' || c == '\t');
  EXPECT_EQ(text.find("&#"), std::string::npos) << "a control character written as a reference is as bad";
  pugi::xml_document document;
  ASSERT_TRUE(document.load_string(text.c_str()));
  const pugi::xml_node root = document.child("testsuites");
  EXPECT_EQ(root.attribute("tests").as_int(), 12);
  EXPECT_EQ(root.attribute("failures").as_int(), 5);
  EXPECT_EQ(root.attribute("errors").as_int(), 3);
  EXPECT_EQ(root.select_nodes("//testcase").size(), 12u);
  EXPECT_EQ(root.select_nodes("//failure").size(), 5u);
  EXPECT_EQ(root.select_nodes("//error").size(), 3u);
}

}  // namespace
}  // namespace wavetank::reports

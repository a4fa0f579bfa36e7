// Shared code asks a system's traits, not its name, and decides by enums and ids, not by the words of a message.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cctype>
#include <regex>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/ranges.h"
#include "tests/architecture/sentence_searches.h"
#include "tests/architecture/tree.h"

namespace wavetank::architecture {
namespace {

struct NamedSystem {
  std::string_view folder;  ///< in engine/
  std::string_view names;   ///< as `system` takes it, its aliases, and the top-level key of its settings
};

constexpr NamedSystem kNamedSystems[] = {{"active_replicas", "active-replicas"},
                                         {"flink", "barrier|flink"},
                                         {"celery", "celery"},
                                         {"kafka_consumer", "kafka-consumer"},
                                         {"kafka_streams", "kafka-streams|streams"},
                                         {"pulsar", "pulsar"},
                                         {"spark", "spark"},
                                         {"storm", "storm"},
                                         {"zookeeper", "zookeeper"}};

/// Where names may stand, by the beginning of the path.
constexpr std::string_view kMayUseNames[] = {
    "base/io/config/",
    "cli/program/import_",
    "engine/registry/built_in.",
    "harness/scenario.h",                    // the system of a scenario that names none
    "harness/reader/migrations.",            // the defaults of earlier releases
    "engine/common/model/config.",           // the profiles of the barrier engine
    "engine/common/model/lease_services.h",  // Flink's choice of a service, not the model of ZooKeeper
    "tuning/flink_",                         // writes Flink's configuration
    // An application's section `flink` describes the real engine, not the model.
    "tester/flink/",
    "tester/application/",
    "tester/spec/",
    "harness/reader/real_section.",
    "harness/reader/secret_values.",
};

bool is_own(std::string_view path, const NamedSystem& system) {
  // Pulsar runs ZooKeeper as a service, and has its settings.
  const std::string_view own = engine_place(path).system;
  return own == system.folder || (system.folder == "zookeeper" && path.starts_with("engine/pulsar/adapter/"));
}

/// The string literal in `line` that is the name or a key of a system which `path` does not belong to; else "".
std::string foreign_name(std::string_view path, const std::string& line) {
  static const std::vector<std::regex> kPatterns = [] {
    std::vector<std::regex> patterns;
    // Events such as `barrier.aligned` are not keys.
    for (const NamedSystem& system : kNamedSystems)
      patterns.emplace_back(system.folder == "flink" ? fmt::format(R"re("({})")re", system.names)
                                                     : fmt::format(R"re("({})(\.[a-z_.]+)?["=|])re", system.names));
    patterns.emplace_back(R"re("(consumer|replicas)\.[a-z_]+["=|])re");
    return patterns;
  }();
  const std::string code = line.substr(0, line.find("//"));
  if (code.find('"') == std::string::npos) return {};
  std::smatch match;
  for (size_t i = 0; i < std::size(kNamedSystems); ++i)
    if (!is_own(path, kNamedSystems[i]) && std::regex_search(code, match, kPatterns[i])) return match.str();
  // Pulsar has events of its own consumers.
  const bool owns_section = path.find("/kafka_") != path.npos || path.find("/active_replicas/") != path.npos ||
                            path.find("/pulsar/") != path.npos;
  return !owns_section && std::regex_search(code, match, kPatterns.back()) ? match.str() : "";
}

bool may_use_names(std::string_view path) {
  return engine_place(path).part == "imports" ||
         ranges::any_of(kMayUseNames, [&](std::string_view prefix) { return path.starts_with(prefix); });
}

TEST(Names, shared_code_knows_no_system_by_name) {
  std::vector<std::string> complaints;
  for (const SourceFile* file : product_files()) {
    if (may_use_names(file->path)) continue;
    for (size_t i = 0; i < file->lines.size(); ++i) {
      if (const std::string name = foreign_name(file->path, file->lines[i]); !name.empty())
        complaints.push_back(
            at(*file, i + 1, name + " belongs to one system; add a member to engine/common/adapter/spec/traits.h"));
      if (engine_place(file->path).part == "adapter" && engine_place(file->path).system != "flink" &&
          file->lines[i].find("kDefaultSystem") != std::string::npos)
        complaints.push_back(at(*file, i + 1, "ask the system's traits, not whether it is the default"));
    }
  }
  EXPECT_TRUE(complaints.empty()) << join(complaints);
}

TEST(Names, a_name_or_a_key_is_found_outside_its_system_only) {
  EXPECT_NE(foreign_name("tuning/paste.cc", R"(if (system == "spark") return;)"), "");
  EXPECT_NE(foreign_name("engine/storm/adapter/system.cc", R"(settings.text("streams.standbys");)"), "");
  EXPECT_NE(foreign_name("tester/prediction.cc", R"(return "consumer.startup";)"), "");
  EXPECT_EQ(foreign_name("engine/spark/adapter/system.cc", R"(return "spark.trigger";)"), "");
  EXPECT_EQ(foreign_name("reports/text/glossary.cc", R"(return "a replay storm";  // not "storm")"), "");
}

/// The adapters of real runs, and the place that chooses among them.
constexpr std::string_view kAdapterPaths[] = {
    "tester/kafka/",
    "tester/flink/",
    "tester/adapters/",
};

/// The code that reads, checks and writes the section `flink` of a scenario, or declares a record's members.
constexpr std::string_view kReadsFlinkSection[] = {"tester/spec/", "tester/application/system.cc",
                                                   "tester/application/validation.cc",
                                                   "tester/application/without_kafka.cc", "tester/record/record.h"};

bool is_among(std::string_view path, std::span<const std::string_view> prefixes) {
  return ranges::any_of(prefixes, [&](std::string_view prefix) { return path.starts_with(prefix); });
}

/// The requests that a fault can select, each of which has a reply in the table of wire steps.
const std::set<std::string>& kafka_requests() {
  static const std::set<std::string> kNames = [] {
    const std::regex step(R"re("(\w+)Response")re");
    std::set<std::string> names;
    for (const SourceFile* file : files_below({"faults/"}))
      for (const std::string& line : file->lines)
        for (std::sregex_iterator each(line.begin(), line.end(), step); each != std::sregex_iterator(); ++each)
          names.insert((*each)[1]);
    return names;
  }();
  return kNames;
}

/// What `line` knows of an adapter although `path` is neutral code; else "". Sentences and comments may name both.
std::string adapter_leak(std::string_view path, const std::string& line) {
  static const std::regex kLiteral(R"re("((?:[^"\\]|\\.)*)")re");
  static const std::regex kFlink(R"(\w*[Ff]link\w*)");
  if (is_among(path, kAdapterPaths)) return {};
  if (line.starts_with("#include"))
    return line.find("tester/flink/") != line.npos && !is_among(path, kReadsFlinkSection) ? line : "";
  std::string code = std::regex_replace(line, kLiteral, "");
  code.resize(std::min(code.size(), code.find("//")));
  for (std::sregex_iterator each(line.begin(), line.end(), kLiteral); each != std::sregex_iterator(); ++each) {
    const std::string text = (*each)[1];
    // A test with ends_with() has only the last words of a name. A single one, such as "Id", may mean anything.
    const bool is_ending = ranges::count_if(text, [](unsigned char c) { return std::isupper(c) != 0; }) > 1;
    const auto is_named = [&](const std::string& name) { return is_ending ? name.ends_with(text) : name == text; };
    if (line.find("//") > static_cast<size_t>(each->position()) && ranges::any_of(kafka_requests(), is_named))
      return text;
  }
  if (code.find("KafkaError") != std::string::npos) return "KafkaError";
  std::smatch match;
  return !is_among(path, kReadsFlinkSection) && std::regex_search(code, match, kFlink) ? match.str() : "";
}

TEST(Names, neutral_code_of_real_runs_names_no_request_of_kafka_and_does_not_ask_for_flink) {
  std::vector<std::string> complaints;
  for (const SourceFile* file : files_below({"tester/"})) {
    if (file->path.starts_with("tester/supervisor/") || file->path.starts_with("tester/verify/")) continue;
    for (size_t i = 0; i < file->lines.size(); ++i)
      if (const std::string leak = adapter_leak(file->path, file->lines[i]); !leak.empty())
        complaints.push_back(at(*file, i + 1, leak + " belongs to an adapter; ask operation_of(), Analysis or Engine"));
  }
  EXPECT_TRUE(complaints.empty()) << join(complaints);
}

TEST(Names, a_request_or_a_question_for_flink_is_found_outside_the_adapters_only) {
  constexpr std::string_view kNeutral = "tester/run/finish.cc";
  EXPECT_EQ(adapter_leak(kNeutral, R"(if (each.api == "Produce") return;)"), "Produce");
  EXPECT_EQ(adapter_leak(kNeutral, R"(return api.ends_with("GroupHeartbeat");)"), "GroupHeartbeat");
  EXPECT_EQ(adapter_leak(kNeutral, "const faults::KafkaError* error = nullptr;"), "KafkaError");
  EXPECT_EQ(adapter_leak(kNeutral, "if (header.flink_version.empty()) return;"), "flink_version");
  EXPECT_EQ(adapter_leak("tester/application/experiment.cc", "if (spec.flink.given()) return;"), "flink");
  EXPECT_NE(adapter_leak(kNeutral, R"(#include "tester/flink/cluster.h")"), "");
  EXPECT_EQ(adapter_leak(kNeutral, R"(say("Flink sent a Produce");  // as "Produce" in Flink)"), "");
  EXPECT_EQ(adapter_leak("tester/kafka/steps.cc", R"({"Produce", "log.produce"},)"), "");
  EXPECT_EQ(adapter_leak("tester/application/system.cc", "if (spec.flink.given()) return;"), "");
}

/// Files that parse a language or the text of another program, whose words the product also prints.
constexpr std::string_view kParsers[] = {
    // Selectors of nodes, such as "any 1 of workers".
    "engine/flink/adapter/reader/slot_lints.cc", "faults/selector.cc", "harness/search/fault_reductions.cc",
    "harness/suite/subject.cc", "tuning/measure/job.cc",
    // Shell scripts, SQL, and the logs of Kafka, Flink and the C++ runtime.
    "base/io/config/sql_tables.cc", "base/io/config/compose_variables.cc",
    "engine/common/adapter/workload/column_plan.cc", "engine/common/imports/importer.cc",
    "engine/kafka/imports/client_log.cc", "harness/suite/pool.cc", "tester/kafka/protocol.cc",
    "tester/flink/analysis/events.cc",
    // A line that UnclaimedState.java prints.
    "tester/deploy/verdict.cc",
    // The markers of the files that Wavetank writes and reads again, and the entries of `accept` in a test's file.
    "base/io/checksum.cc", "cli/program/import_output.cc", "harness/reader/drafts.cc",
    "reports/gate/linked_key_pairs.cc", "tester/search/progress_file.cc", "tester/spec/versions.cc",
    // What a system of the user's own reports: its problems with a setting, its keys' summaries and its actors' states.
    "harness/run/replay.cc", "harness/reader/field_list.cc", "harness/reader/reading.cc", "harness/reader/review.cc",
    // The help that CLI11 lays out, the program's name in it, and the terms that `explain` takes.
    "base/program_name.cc", "cli/common/help_format.cc", "cli/common/user_help.cc", "cli/tester/test_command.cc",
    "tester/application/terms.cc"};

/// Migrations read the sentences that earlier releases stored.
bool may_read_sentences(const SourceFile& file) {
  return file.has_ending("migrations.cc") || ranges::count(kParsers, file.path) != 0;
}

TEST(Names, no_decision_reads_the_words_of_a_message) {
  std::vector<std::string> complaints;
  for (const SentenceSearch& search : sentence_searches(product_files()))
    if (!may_read_sentences(*search.file))
      complaints.push_back(at(*search.file, search.line, "decide by an enum or an id"));
  EXPECT_TRUE(complaints.empty()) << join(complaints);
}

TEST(Names, a_search_for_words_counts_only_if_the_product_writes_them) {
  const SourceFile writer{"a.h",
                          {R"(inline constexpr std::string_view kSlow =)", R"(    "it is too slow";)",
                           R"(fail("the job cannot keep up", kSlow);  // "connection refused")"}};
  const auto is_found = [&](const std::string& line) {
    const SourceFile reader{"b.cc", {R"(#include "a.h")", line}};
    return !sentence_searches({&writer, &reader}).empty();
  };
  EXPECT_TRUE(is_found(R"(if (text.starts_with("the job cannot")) return;)"));
  EXPECT_TRUE(is_found(R"(return mentions(run.line(), "keep up");)"));
  EXPECT_TRUE(is_found(R"(text = replaced(text, " job ", " query ");)"));
  EXPECT_TRUE(is_found(R"(return row.title != "cannot keep up";)"));
  EXPECT_TRUE(is_found(R"(return text.find(harness::kSlow) == 0;)"));
  EXPECT_TRUE(is_found(R"(return finding.summary.find(name) == 0;)"));
  EXPECT_FALSE(is_found(R"(if (mentions(log, "connection refused")) return;)"));
  EXPECT_FALSE(is_found(R"(return kind == Kind::kSlow || key.starts_with("job");)"));
  EXPECT_FALSE(is_found(R"(return run.trouble.find("\n");)"));
}

}  // namespace
}  // namespace wavetank::architecture

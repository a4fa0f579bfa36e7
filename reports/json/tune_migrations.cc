// Each variant becomes a candidate, and each of its figures a metric.
#include "reports/json/tune_migrations.h"

#include <fmt/format.h>

#include <span>

#include "reports/json/described_json.h"
#include "reports/json/json_schema.h"
#include "reports/text/words.h"

namespace wavetank::reports {
namespace former_tuning {

struct Figure {
  std::string unit;
  double mean = 0;
  std::optional<double> margin;
  uint64_t runs = 0;
  bool lower_bound = false;
};

struct Variant {
  std::vector<std::string> settings;
  std::vector<std::string> reasons;
  std::vector<std::string> caveats;
  std::vector<std::string> notes;
  std::string reproduce;
  std::string guarantee;
};

struct Candidate {
  std::optional<double> objective;
  std::string obstacle;
};

struct Recommendation {
  std::string objective;
  std::vector<std::string> limits;
  std::vector<Candidate> candidates;
  std::optional<std::vector<std::string>> settings;
  std::vector<std::string> sentences;
  std::vector<std::string> configuration;
};

struct File {
  std::string scenario;
  uint64_t runs_per_variant = 0;
  std::vector<Variant> variants;
  Recommendation recommendation;
  bool interrupted = false;
};

BOOST_DESCRIBE_STRUCT(Figure, (), (unit, mean, margin, runs, lower_bound))
BOOST_DESCRIBE_STRUCT(Variant, (), (settings, reasons, caveats, notes, reproduce, guarantee))
BOOST_DESCRIBE_STRUCT(Candidate, (), (objective, obstacle))
BOOST_DESCRIBE_STRUCT(Recommendation, (), (objective, limits, candidates, settings, sentences, configuration))
BOOST_DESCRIBE_STRUCT(File, (), (scenario, runs_per_variant, variants, recommendation, interrupted))

namespace {

std::span<const JsonMember> members_of(const JsonValue& variant, std::string_view name) {
  const JsonValue* const object = variant.find(name);
  const auto* const members = object != nullptr ? std::get_if<JsonValue::Object>(&object->value) : nullptr;
  return members != nullptr ? std::span(*members) : std::span<const JsonMember>();
}

std::vector<tuning::Metric> metrics_of(const JsonValue& variant, JsonReading& reading) {
  std::vector<tuning::Metric> metrics;
  for (const JsonMember& member : members_of(variant, "figures")) {
    Figure figure;
    reading.read(member.value, figure);
    const double margin = figure.margin.value_or(0);
    const tuning::Unit unit = figure.unit == "seconds" ? tuning::Unit::kSeconds
                              : figure.unit == "bytes" ? tuning::Unit::kBytes
                                                       : tuning::Unit::kCount;
    metrics.push_back({member.name,
                       fmt::format("{}mean, in {}", figure.lower_bound ? "a lower bound of the " : "", figure.unit),
                       unit,
                       {figure.mean, figure.mean - margin, figure.mean + margin, !figure.lower_bound, figure.runs}});
  }
  for (const JsonMember& phase : members_of(variant, "phase_seconds")) {
    double seconds = 0;
    reading.read(phase.value, seconds);
    metrics.push_back(
        {"phase." + phase.name, "mean, in seconds", tuning::Unit::kSeconds, {seconds, seconds, seconds, true, 1}});
  }
  return metrics;
}

/// Also adds the variant's keys and caveats to `tuning`.
tuning::Candidate candidate_of(const Variant& variant, const Candidate& judged, tuning::Tuning& tuning) {
  tuning::Candidate candidate;
  for (const std::string& setting : variant.settings) {
    const size_t equals = setting.find('=');
    candidate.values.push_back(setting.substr(equals + 1));
    if (tuning.parameters.size() < candidate.values.size())
      tuning.parameters.push_back({.key = setting.substr(0, equals), .named = true});
  }
  candidate.trouble = judged.obstacle;
  if (!judged.obstacle.empty()) candidate.fate = tuning::Candidate::Fate::kBroken;
  if (judged.objective) candidate.objective = {*judged.objective, *judged.objective, *judged.objective, true, 1};
  if (!variant.reproduce.empty()) candidate.failure_commands = {variant.reproduce};
  for (const auto* sentences : {&variant.reasons, &variant.caveats, &variant.notes})
    for (const std::string& sentence : *sentences)
      tuning.notes.push_back(fmt::format("{}: {}", joined(variant.settings), sentence));
  if (!variant.guarantee.empty())
    tuning.notes.push_back(fmt::format("{}: its guarantee is {}.", joined(variant.settings), variant.guarantee));
  return candidate;
}

void recommend(size_t place, const Recommendation& stored, tuning::Tuning& tuning) {
  tuning.recommendation.given = true;
  tuning.recommendation.candidate = place;
  tuning.recommendation.fresh = tuning.candidates[place];
  tuning.recommendation.fresh.trouble = "not measured again";
  tuning.recommendation.choice = stored.settings.value_or(std::vector<std::string>());
  tuning.recommendation.configuration = stored.configuration;
  tuning.decision.kind = tuning::Decision::Kind::kDecided;
  tuning.decision.headline = joined(tuning.recommendation.choice);
  if (stored.configuration.empty()) return;
  tuning.decision.next_step = "Paste into the configuration";
  tuning.decision.lines.assign(stored.configuration.begin() + 1, stored.configuration.end());
}

}  // namespace
}  // namespace former_tuning

bool is_tuning_of_variants(const JsonValue& document) {
  constexpr JsonSchema kFormerSchema{"wavetank.variants", 1, "wavetank tune --json FILE"};
  const JsonValue* const recommendation = document.find("recommendation");
  return kFormerSchema.check(document) && recommendation != nullptr && recommendation->find("objective") != nullptr;
}

Result<tuning::Tuning> tuning_of_variants(const JsonValue& document) {
  former_tuning::File file;
  JsonReading reading;
  reading.read(document, file);
  if (!reading.ok()) return make_error(ErrorCode::kInvalid, reading.trouble());
  former_tuning::Recommendation& stored = file.recommendation;
  stored.candidates.resize(file.variants.size());
  tuning::Tuning tuning;
  tuning.scenario = file.scenario;
  tuning.objective = stored.objective;
  tuning.limits = stored.limits;
  tuning.interrupted = file.interrupted;
  tuning.decision = {
      .kind = tuning::Decision::Kind::kNoneFound, .headline = "no setting is recommended", .reasons = stored.sentences};
  for (size_t place = 0; place < file.variants.size(); ++place) {
    tuning::Candidate candidate = former_tuning::candidate_of(file.variants[place], stored.candidates[place], tuning);
    candidate.runs = candidate.failures = file.runs_per_variant;
    const JsonValue& variant = std::get<JsonValue::List>(document.find("variants")->value)[place];
    candidate.metrics = former_tuning::metrics_of(variant, reading);
    tuning.candidates.push_back(std::move(candidate));
    if (stored.settings == file.variants[place].settings) former_tuning::recommend(place, stored, tuning);
  }
  if (!reading.ok()) return make_error(ErrorCode::kInvalid, "figures: " + reading.trouble());
  return tuning;
}

}  // namespace wavetank::reports

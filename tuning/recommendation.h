// Recommendation: what a search means for whoever asked: words, sensitivity, closed forms, lines to paste.
#pragma once

#include "tuning/search.h"

namespace wavetank::tuning {

/// What closed forms say with the costs that were measured, and where the simulation departs from them. Not applicable
/// unless the checkpoint interval is the only parameter.
ClosedForms closed_forms(const TunePlan& plan, const Search& search, const Contender& recommended);

/// The best candidate at such costs that keeps up and keeps its limits, and by how much the recommended one would be
/// worse; nothing if there is none.
std::optional<SensitivityRow> best_at(const TunePlan& plan, const Search& search, const CostFactors& factors);

/// The best candidate if checkpoint duration, state size or restart time were half or twice as large, or the load by a
/// quarter or a half. Estimated anew from the same worlds, their costs scaled; no world is simulated again.
std::vector<SensitivityRow> sensitivity(const TunePlan& plan, const Search& search);

/// The user's figures beside the simulated ones; and, where they differ, what would be best with theirs, as rows of
/// sensitivity().
std::vector<Calibration> calibrate(const Measured& measured, const Contender& recommended);
std::optional<SensitivityRow> with_measured(const TunePlan& plan, const Search& search,
                                            const std::vector<Calibration>& calibration);

/// "checkpoint every 45s: 2.1 % lost (1.9 to 2.3), p99 recovery 18 s", and what limits candidates on either side.
std::vector<std::string> words(const TunePlan& plan, const Tuning& tuning);

/// What more load would do to the recommended setting, and how much it can take; estimated from the same worlds.
std::vector<std::string> load_words(const TunePlan& plan, const Contender& recommended);

/// Checkpoints that come so much later than their interval says take longer than it.
constexpr double kLate = 1.02;

/// Shorter heartbeats and restart delays, as `--set` takes them, where the scenario has long ones that were not tuned.
/// `engine` gets them, too. The heartbeat timeout stays long enough for the pauses of the failure model.
std::vector<std::string> quicker_settings(const TunePlan& plan, engine::EngineConfig& engine);
/// What they do to recoveries; nothing where they save little, pause failovers included.
std::optional<std::string> quicker_words(const Contender& recommended, const Contender& quicker,
                                         const std::vector<std::string>& settings);

/// The chosen values, and what they need beside them, as `--set` takes them.
std::vector<std::string> choice_of(const TunePlan& plan, const Candidate& chosen);
/// Raises a transaction timeout that the user has not set until it covers the longest downtime.
void cover_downtime(const TunePlan& plan, const scenarios::Scenario& scenario, Duration downtime,
                    std::vector<std::string>& choice);
/// Settings as YAML of a scenario.
std::vector<std::string> engine_lines(const std::vector<std::string>& choice);
/// "30s" for one parameter, "interval=30s slots=2" for several.
std::string label_of(const TunePlan& plan, const Candidate& candidate);

/// Candidates that could not be measured, by their reason.
std::vector<std::string> troubles(const TunePlan& plan, const Tuning& tuning);

/// Why nothing is recommended: what is missing or which limit fails by how much, and what would change it.
std::vector<std::string> obstacles(const TunePlan& plan, const Search& search, const Tuning& tuning);

/// Marks the candidates that no other beats both in the objective and in recovery time.
void mark_pareto_front(std::vector<Candidate>& candidates);

}  // namespace wavetank::tuning

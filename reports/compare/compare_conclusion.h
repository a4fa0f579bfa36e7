// What a comparison concludes, and where its variants are not comparable.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "reports/compare/compare.h"

namespace wavetank::reports {

/// "Kafka Streams", or "engine.checkpoint.interval=10s".
std::string variant_title(const Variant& variant);

/// The sentences that open the answer. Backticks enclose code. No text is escaped.
struct Opening {
  std::vector<std::string> sentences = {};
  std::vector<std::string> footnotes = {};  ///< what the figures with an asterisk rest on

  std::vector<std::string> lines() const;
};

/// The job and the fault, normal operation, the cost of the fault, and which variants pass.
Opening opening_of(const VariantTable& table);

/// The sentence that says how far an interrupted command came.
std::string interruption_text(const VariantTable& table);

/// A sentence for each difference in sink, input or victim.
std::vector<std::string> unequal_conditions(const std::vector<VariantRuns>& runs, const VariantTable& table);

struct OutputLimit {
  std::string_view name;  ///< "p99 latency"
  Duration value;
  friend bool operator==(const OutputLimit&, const OutputLimit&) = default;
};
/// The main limit on the output, if all variants have the same.
std::optional<OutputLimit> common_limit(const VariantTable& table);

/// Whether the variant's figures rest on guesses or, with the faults, on unmeasured behaviour.
bool is_marked(const Variant& variant, FigureGroup group);

}  // namespace wavetank::reports

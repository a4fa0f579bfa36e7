// Limits on every input. The manual's table of limits lists the same values.
#pragma once

#include <cstdint>

namespace wavetank::limits {

inline constexpr uint64_t kKiB = 1024;
inline constexpr uint64_t kMiB = 1024 * kKiB;

/// Levels of nesting in any YAML or JSON input and in a selector.
inline constexpr uint64_t kNesting = 100;

inline constexpr uint64_t kScenarioBytes = 1 * kMiB;
/// Bytes of text in a scenario after its aliases are expanded.
inline constexpr uint64_t kExpandedScenarioBytes = 16 * kMiB;
/// Files in a chain of `extends`.
inline constexpr uint64_t kExtendsDepth = 16;

/// One record of an event file.
inline constexpr uint64_t kEventLineBytes = 16 * kMiB;

/// A results, tuning or baseline file.
inline constexpr uint64_t kResultsBytes = 1024 * kMiB;
/// One string in such a file.
inline constexpr uint64_t kResultsStringBytes = 16 * kMiB;

/// One response of Flink's REST API, live or saved.
inline constexpr uint64_t kRestResponseBytes = 64 * kMiB;

}  // namespace wavetank::limits

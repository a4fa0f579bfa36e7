// The consumer's view in words, the same in every report.
#pragma once

#include <string>

#include "harness/result.h"

namespace wavetank::reports {

/// "11.1 s"; "> 114 s" for a lower bound; "–" if no result was due.
std::string gap_length(const harness::OutputGap& gap);
/// "> 114 s at sink out, from 6.031 s: idle partition readings/3 held back the watermark".
std::string gap_text(const harness::OutputGap& gap);

/// "1.10 s"; "> 110 s" for a lower bound; "–" if no result was due.
std::string latency_p99(const harness::OutputLatency& latency);
/// "p50 620 ms, p99 1.10 s, max 1.12 s".
std::string latency_text(const harness::OutputLatency& latency);

}  // namespace wavetank::reports

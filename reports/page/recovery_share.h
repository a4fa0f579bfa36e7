// Bars of what recovery time went into, and what each colour stands for.
#pragma once

#include <vector>

#include "reports/page/html.h"
#include "reports/recovery_parts.h"

namespace wavetank::reports {

/// A bar on which `longest` would be as wide as the page, and the parts by name with their lengths.
void write_parts(Html& html, const std::vector<RecoveryPart>& parts, Duration longest);

}  // namespace wavetank::reports

// The page of `tune --size`.
#pragma once

#include <string>

#include "reports/page/html.h"
#include "reports/sizing.h"

namespace wavetank::reports {

void write_sizing(Html& html, const tuning::Sizing& sizing, const std::string& build);

}  // namespace wavetank::reports

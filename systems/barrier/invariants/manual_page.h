// The manual's page on checks, generated from the registry of invariants.
#pragma once

#include <string>

namespace wavetank::barrier {

/// The Markdown text of docs/checks.md.
std::string checks_page();

}  // namespace wavetank::barrier

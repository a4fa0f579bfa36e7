// Pages of the manual that are generated from the program's tables.
#pragma once

#include <gtest/gtest.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <string>
#include <string_view>

#include "tests/where.h"

namespace wavetank::systems {

/// `path` is relative to the source tree, or absolute.
inline std::string source_text(const std::filesystem::path& path) {
  std::ifstream file(kSourceFolder / path, std::ios::binary);
  return {std::istreambuf_iterator<char>(file), {}};
}

/// With WAVETANK_RENEW_GOLDEN=1, writes the file first.
inline void expect_up_to_date(const std::filesystem::path& path, const std::string& text) {
  if (const char* renew = std::getenv("WAVETANK_RENEW_GOLDEN"); renew != nullptr && std::string_view(renew) == "1")
    std::ofstream(kSourceFolder / path, std::ios::binary) << text;
  EXPECT_EQ(source_text(path), text) << "renew with WAVETANK_RENEW_GOLDEN=1";
}

}  // namespace wavetank::systems

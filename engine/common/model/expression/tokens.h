// The tokens of an expression.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "engine/common/model/expression/syntax.h"

namespace wavetank::engine {

struct Token {
  enum class Kind : uint8_t { kName, kNumber, kText, kSymbol, kEnd };
  Kind kind = Kind::kEnd;
  std::string text;  ///< a number includes its unit; a text is without its quotes
  size_t offset = 0;
};

/// The last token is kEnd.
std::expected<std::vector<Token>, ExpressionError> tokenize(std::string_view text);

}  // namespace wavetank::engine

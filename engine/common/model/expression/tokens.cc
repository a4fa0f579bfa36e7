// Splits an expression into names, numbers, quoted texts and symbols.
#include "engine/common/model/expression/tokens.h"

#include <fmt/format.h>

#include "wavetank/decimal.h"

namespace wavetank::engine {
namespace {

/// Also bounds the depth of a term, and so every recursion over one.
constexpr size_t kMaxTokens = 1000;

bool is_name_start(char c) { return c == '_' || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }
bool is_name_part(char c) { return is_name_start(c) || is_digit(c) || c == '.'; }
bool is_blank(char c) { return c == ' ' || c == '\t' || c == '\n' || c == '\r'; }

size_t skip_while(std::string_view text, size_t at, bool (*matches)(char)) {
  while (at < text.size() && matches(text[at])) ++at;
  return at;
}

/// Reads the quoted text at `at` and moves behind it. A doubled quote stands for one.
std::optional<std::string> take_quoted(std::string_view text, size_t& at) {
  const char quote = text[at];
  std::string content;
  for (++at; at < text.size(); ++at) {
    if (text[at] == quote && (++at == text.size() || text[at] != quote)) return content;
    content += text[at];
  }
  return {};
}

std::string unexpected_character(char c) {
  if (c == '&') return "write 'and' in place of '&&'";
  if (c == '|') return "write 'or' in place of '||'";
  if (c == '!') return "write 'not' in place of '!'";
  return c > ' ' && c <= '~' ? fmt::format("unexpected character '{}'", c) : "unexpected character";
}

}  // namespace

std::expected<std::vector<Token>, ExpressionError> tokenize(std::string_view text) {
  std::vector<Token> tokens;
  for (size_t at = skip_while(text, 0, is_blank); at < text.size(); at = skip_while(text, at, is_blank)) {
    const size_t start = at;
    const char c = text[at];
    const std::string_view pair = text.substr(at, 2);
    if (tokens.size() == kMaxTokens)
      return std::unexpected(ExpressionError{at, fmt::format("an expression has at most {} tokens", kMaxTokens)});
    if (c == '\'' || c == '"') {
      std::optional<std::string> content = take_quoted(text, at);
      if (!content) return std::unexpected(ExpressionError{start, "this text has no closing quote"});
      tokens.push_back({Token::Kind::kText, std::move(*content), start});
      continue;
    }
    Token::Kind kind = Token::Kind::kSymbol;
    if (is_name_start(c) || is_digit(c)) {
      kind = is_digit(c) ? Token::Kind::kNumber : Token::Kind::kName;
      at = skip_while(text, at, is_name_part);
    } else if (pair == "==" || pair == "!=" || pair == "<>" || pair == "<=" || pair == ">=") {
      at += 2;
    } else if (std::string_view("+-*/%=<>(),").find(c) != std::string_view::npos) {
      ++at;
    } else {
      return std::unexpected(ExpressionError{at, unexpected_character(c)});
    }
    tokens.push_back({kind, std::string(text.substr(start, at - start)), start});
  }
  tokens.push_back({Token::Kind::kEnd, {}, text.size()});
  return tokens;
}

NamedText split_name(std::string_view item) {
  const size_t start = skip_while(item, 0, is_blank);
  const size_t end = skip_while(item, start, is_name_part);
  const size_t sign = skip_while(item, end, is_blank);
  if (end == start || !item.substr(sign).starts_with('=') || item.substr(sign).starts_with("=="))
    return {{}, std::string(item), 0};
  const size_t rest = skip_while(item, sign + 1, is_blank);
  return {std::string(item.substr(start, end - start)), std::string(item.substr(rest)), rest};
}

}  // namespace wavetank::engine

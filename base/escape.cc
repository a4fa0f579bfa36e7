// Escaping of untrusted text.
#include "base/escape.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>

#include "base/ranges.h"
#include "wavetank/decimal.h"

namespace wavetank::escape {
namespace {

constexpr char32_t kReplacement = 0xFFFD;

struct Character {
  char32_t code = kReplacement;
  size_t length = 1;                        ///< bytes consumed from the input
  std::string_view bytes = "\xEF\xBF\xBD";  ///< always valid UTF-8

  bool is_invalid() const { return length != bytes.size(); }
};

/// Decodes the first character of a non-empty text (RFC 3629).
Character first_character(std::string_view text) {
  const auto lead = static_cast<unsigned char>(text.front());
  if (lead < 0x80) return {lead, 1, text.substr(0, 1)};
  if (lead < 0xC2 || lead > 0xF4) return {};
  const size_t length = lead >= 0xF0 ? 4 : lead >= 0xE0 ? 3 : 2;
  if (text.size() < length) return {};
  char32_t code = lead & (0x7FU >> length);
  for (size_t i = 1; i < length; ++i) {
    const auto byte = static_cast<unsigned char>(text[i]);
    if ((byte & 0xC0U) != 0x80) return {};
    code = (code << 6U) | (byte & 0x3FU);
  }
  const char32_t least = length == 2 ? 0x80 : length == 3 ? 0x800 : 0x10000;
  if (code < least || code > 0x10FFFF || (code >= 0xD800 && code <= 0xDFFF)) return {};
  return {code, length, text.substr(0, length)};
}

/// Concatenates `replace(character)` over all characters of `text`.
template <class Replace>
std::string map_characters(std::string_view text, const Replace& replace) {
  std::string out;
  while (!text.empty()) {
    const Character character = first_character(text);
    out += replace(character);
    text.remove_prefix(character.length);
  }
  return out;
}

/// C0 and C1 controls, line and paragraph separators, overrides of text direction, and what YAML or XML forbid.
bool is_control(char32_t code) {
  return code < 0x20 || (code >= 0x7F && code <= 0x9F) || (code >= 0x2028 && code <= 0x202E) ||
         (code >= 0x2066 && code <= 0x2069) || code == 0xFEFF || code == 0xFFFE || code == 0xFFFF;
}

bool is_one_of(char32_t code, std::string_view ascii) {
  return code < 0x80 && ascii.find(static_cast<char>(code)) != std::string_view::npos;
}

bool is_letter(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_'; }

bool consists_of_word_characters(std::string_view text, std::string_view punctuation) {
  return ranges::all_of(
      text, [&](char c) { return is_letter(c) || is_digit(c) || punctuation.find(c) != std::string_view::npos; });
}

/// The backslash notation that terminal output and YAML have in common.
std::string visible(const Character& character) {
  const auto code = static_cast<uint32_t>(character.code);
  if (!is_control(character.code)) return std::string(character.bytes);
  if (code == '\n') return "\\n";
  if (code == '\r') return "\\r";
  if (code == '\t') return "\\t";
  return code < 0x80 ? fmt::format("\\x{:02x}", code) : fmt::format("\\u{:04x}", code);
}

/// `terminal(text)`, with a backslash before each character of `special`.
std::string backslashed(std::string_view text, std::string_view special) {
  return map_characters(text, [&](const Character& character) {
    return is_one_of(character.code, special) ? fmt::format("\\{}", character.bytes) : visible(character);
  });
}

bool is_signed_number(std::string_view text) {
  return text.size() > 1 && is_one_of(static_cast<unsigned char>(text.front()), "+-") && is_digit(text[1]) &&
         text.find_first_not_of("0123456789.", 1) == std::string_view::npos;
}

/// The white space that a GitHub runner (.NET) trims from the start of a line.
bool is_white_space(char32_t code) {
  return is_one_of(code, " \t\v\f") || code == 0x85 || code == 0xA0 || code == 0x1680 ||
         (code >= 0x2000 && code <= 0x200A) || code == 0x2028 || code == 0x2029 || code == 0x202F || code == 0x205F ||
         code == 0x3000;
}

/// The older form of a workflow command, which runners accept anywhere in a line.
constexpr std::string_view kOldCommand = "##[";

void append_without_commands(std::string& out, std::string_view line) {
  size_t indent = 0;
  while (indent < line.size() && is_white_space(first_character(line.substr(indent)).code))
    indent += first_character(line.substr(indent)).length;
  out += line.substr(0, indent);
  line.remove_prefix(indent);
  if (line.starts_with("::") && line.find("::", 2) != std::string_view::npos) out += '\\';
  for (size_t at = line.find(kOldCommand); at != std::string_view::npos; at = line.find(kOldCommand)) {
    out.append(line.substr(0, at)).append("##\\u005b");
    line.remove_prefix(at + kOldCommand.size());
  }
  out += line;
}

/// `$'…'`. It uses `\xHH` for each byte, because the meaning of `\uHHHH` depends on the locale.
std::string dollar_quoted(std::string_view text) {
  std::string out = "$'";
  while (!text.empty()) {
    const Character character = first_character(text);
    if (is_one_of(character.code, "'\\"))
      out.append("\\").append(character.bytes);
    else if (is_one_of(character.code, "\n\r\t"))
      out += visible(character);
    else if (character.is_invalid() || is_control(character.code) || (character.code == '[' && out.ends_with("##")))
      for (const char byte : text.substr(0, character.length))
        out += fmt::format("\\x{:02x}", static_cast<unsigned char>(byte));
    else
      out += character.bytes;
    text.remove_prefix(character.length);
  }
  return out + "'";
}

}  // namespace

std::string valid_utf8(std::string_view text) {
  return map_characters(text, [](const Character& character) { return character.bytes; });
}

std::string terminal(std::string_view text) { return log_commands(map_characters(text, visible)); }

std::string log_commands(std::string_view text) {
  std::string out;
  while (!text.empty()) {
    const size_t length = std::min(text.find_first_of("\r\n"), text.size() - 1) + 1;
    append_without_commands(out, text.substr(0, length));
    text.remove_prefix(length);
  }
  return out;
}

std::string excerpt(std::string_view text, size_t most) {
  size_t end = 0;
  for (size_t count = 0; count < most && end < text.size(); ++count) end += first_character(text.substr(end)).length;
  return terminal(text.substr(0, end)) + (end < text.size() ? "…" : "");
}

std::string github(std::string_view text, GithubPart part) {
  const std::string_view special = part == GithubPart::kProperty ? "%\r\n,:" : "%\r\n";
  return map_characters(text, [&](const Character& character) {
    return is_one_of(character.code, special) ? fmt::format("%{:02X}", static_cast<uint32_t>(character.code))
                                              : visible(character);
  });
}

std::string yaml(std::string_view text) {
  const bool plain = !text.empty() && text != "null" && text != "Null" && text != "NULL" &&
                     consists_of_word_characters(text.substr(0, 1), "/") && consists_of_word_characters(text, ".-/%");
  return plain ? std::string(text) : fmt::format("\"{}\"", backslashed(text, "\"\\"));
}

std::string csv(std::string_view text) {
  // Spreadsheets can be set to trim leading spaces.
  const size_t first = text.find_first_not_of(" \n");
  const bool formula = first != std::string_view::npos &&
                       is_one_of(static_cast<unsigned char>(text[first]), "=+-@\t\r") && !is_signed_number(text);
  std::string cell = formula ? "'" : "";
  cell +=
      map_characters(text, [](const Character& character) { return character.code == '"' ? "\"\"" : character.bytes; });
  return cell.find_first_of(",\"\r\n") == std::string::npos ? cell : fmt::format("\"{}\"", cell);
}

std::string shell(std::string_view text) {
  // zsh expands a word that begins with "=".
  if (!text.empty() && text.front() != '=' && consists_of_word_characters(text, "-./=:,@%+")) return std::string(text);
  if (terminal(text) != text) return dollar_quoted(text);
  return fmt::format("'{}'", map_characters(text, [](const Character& character) {
                       return character.code == '\'' ? "'\\''" : character.bytes;
                     }));
}

std::string markdown(std::string_view text) {
  std::string out = backslashed(text, "\\`*_[]<>|~&$#");
  // At the start of a line or list item, "- ", "1. " and "===" would begin a block, and so would indentation.
  if (out.starts_with(' ')) return out.replace(0, 1, "&#32;");
  const size_t digits = out.find_first_not_of("0123456789");
  if (digits == std::string::npos) return out;
  const bool numbered = digits > 0 && is_one_of(static_cast<unsigned char>(out[digits]), ".)") &&
                        (digits + 1 == out.size() || out[digits + 1] == ' ');
  if (numbered || is_one_of(static_cast<unsigned char>(out.front()), "-+=")) out.insert(digits, "\\");
  return out;
}

std::string json(std::string_view text) {
  const std::string inner = map_characters(text, [](const Character& character) {
    if (is_one_of(character.code, "\"\\")) return fmt::format("\\{}", character.bytes);
    if (is_control(character.code) && !is_one_of(character.code, "\n\r\t"))
      return fmt::format("\\u{:04x}", static_cast<uint32_t>(character.code));
    return visible(character);
  });
  return log_commands(fmt::format("\"{}\"", inner));
}

std::string xml_characters(std::string_view text) {
  return map_characters(text, [](const Character& character) {
    return is_one_of(character.code, "\n\t") ? std::string(character.bytes) : visible(character);
  });
}

std::string metric_label(std::string_view text) {
  // The formats have escapes only for these three; the backslash of a visible control character is escaped, too.
  return fmt::format("\"{}\"", map_characters(text, [](const Character& character) {
                       const bool escaped =
                           character.code != '\n' && (is_one_of(character.code, "\"\\") || is_control(character.code));
                       return (escaped ? "\\" : "") + visible(character);
                     }));
}

}  // namespace wavetank::escape

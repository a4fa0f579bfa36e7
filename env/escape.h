// Escaping of untrusted text: one function for each destination.
#pragma once

#include <string>
#include <string_view>

namespace wavetank::escape {

/// `text` with each byte that is not part of a well-formed UTF-8 character replaced by U+FFFD. Every function below
/// returns valid UTF-8, too.
std::string valid_utf8(std::string_view text);

/// One line for a terminal or a log. Control characters are shown as `\n`, `\t`, `\x1b` or `\u009b`, never sent.
std::string terminal(std::string_view text);

/// `terminal(text)`, cut to `most` characters and marked with "…" if it was longer. For quoting input in a message.
std::string excerpt(std::string_view text, size_t most = 60);

enum class GithubPart : unsigned char { kMessage, kProperty };
/// A part of a GitHub Actions workflow command. Line breaks are percent-encoded, so they cannot start a new command.
std::string github(std::string_view text, GithubPart part);

/// A YAML scalar on one line that reads back as `text` in any position. Quoted only where necessary.
std::string yaml(std::string_view text);

/// An RFC 4180 cell. Text that a spreadsheet would evaluate as a formula gets a leading apostrophe; a plain number
/// such as `-3.5` does not.
std::string csv(std::string_view text);

/// One shell word on one line. Text with control characters uses `$'…'`, which bash, zsh and ksh read.
std::string shell(std::string_view text);

/// Inline Markdown text on one line, also safe in a table cell.
std::string markdown(std::string_view text);

}  // namespace wavetank::escape

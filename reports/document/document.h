// An answer, laid out once as blocks. The renderers know their medium and no command; they neither compute nor search.
#pragma once

#include <cstdint>
#include <string>
#include <variant>
#include <vector>

#include "reports/document/text.h"

namespace wavetank::reports::doc {

/// The views in which a block, a row or a column appears.
enum Shown : uint8_t {
  kBrief = 1,    ///< only in the terminal by default, in Markdown and in JUnit's message
  kVerbose = 2,  ///< only in the terminal with --verbose
  kPage = 4,     ///< only on the page
  kTerminal = kBrief | kVerbose,
  kDetail = kVerbose | kPage,
  kBriefAndPage = kBrief | kPage,
  kAlways = kBrief | kVerbose | kPage,
};

struct Block;
using Blocks = std::vector<Block>;

/// In the terminal "SUBJECT: WORD REMARK", with the word in capitals, on one line that is never wrapped. On a page it
/// is the heading, without the subject.
struct Verdict {
  Tone tone = Tone::kNeutral;
  std::string word;  ///< "Passed"
  Text subject = {};
  Text remark = {};
  Text reservation = {};  ///< follows a comma: "but 3 records arrived too late"
};

struct Paragraph {
  enum class Role : uint8_t { kNormal, kLead, kNote };
  Text text;
  Role role = Role::kNormal;  ///< a lead is larger on a page, and a note is faint
};

/// Items with a dash or a bullet.
struct List {
  std::vector<Text> items;
};

/// The outcome of one check, behind the mark of its tone. GitHub's annotations are made of those with a `file`.
struct Finding {
  Tone tone = Tone::kNeutral;
  Text text;
  Blocks details;  ///< indented below it
  std::string file = {};
  uint32_t line = 0;
};

struct Table {
  /// What the brief view of a terminal does with a column if the rows would wrap.
  enum class Fit : uint8_t { kKeep, kShorten, kOmit };
  struct Column {
    std::string name;  ///< as the terminal shows it; a page begins it with a capital
    bool is_number = false;
    Shown shown = kAlways;
    Fit fit = Fit::kKeep;
  };
  struct Row {
    std::vector<Text> cells;     ///< the first names the row; missing ones are empty
    Tone tone = Tone::kNeutral;  ///< puts its mark before the row
    Shown shown = kAlways;
  };
  std::string caption;  ///< for screen readers
  std::vector<Column> columns;
  std::vector<Row> rows = {};  ///< a table without rows is left out
  std::string style = {};      ///< a CSS class, such as "sortable"
};

/// Named figures: tiles on a page, and aligned lines in the terminal.
struct Figures {
  struct Figure {
    std::string name;
    Text value;
    Text note = {};
    Tone tone = Tone::kNeutral;
  };
  std::vector<Figure> figures;
  bool is_minor = false;  ///< a page shows them as a list of facts
};

/// "LABEL COMMAND" on one line that is never wrapped; a page has a button that copies the command.
struct Command {
  std::string command;
  Text label = {};  ///< with its colon
};

/// Lines that keep their spacing: configuration to paste, a log, or bars drawn with characters.
struct Code {
  std::vector<std::string> lines;
  bool is_copyable = true;
};

/// What only a page can draw. The page's code finds the data by `id`, `subject` and `index`.
struct Chart {
  std::string id;
  std::string subject = {};
  size_t index = 0;
  Blocks fallback;          ///< for the other media
  bool is_section = false;  ///< the drawing code writes a whole <section>, which follows the first sheet
};

/// Left out where it has no block to show. Within another block, it has a minor heading.
struct Section {
  std::string id;
  std::string title;  ///< the terminal omits an empty one, and does not indent the blocks then
  Blocks blocks;
  bool closed = false;          ///< a page and Markdown show only the title until the reader opens it
  bool on_first_sheet = false;  ///< a page keeps it with the verdict
  std::string hint = {};        ///< a few words beside the title of a closed section
};

struct Block {
  using Content = std::variant<Verdict, Paragraph, List, Finding, Table, Figures, Command, Code, Chart, Section>;

  // NOLINTBEGIN(google-explicit-constructor): a list of blocks is written as their contents
  template <class Kind>
  requires std::is_constructible_v<Content, Kind> Block(Kind kind, Shown shown = kAlways)
      : content(std::move(kind)), shown(shown) {}
  // NOLINTEND(google-explicit-constructor)

  Content content;
  Shown shown = kAlways;
  /// The terminal puts an empty line before it. Tables, figures and titled sections always stand apart.
  bool apart = false;
};

inline Block apart(Block block) {
  block.apart = true;
  return block;
}

/// A paragraph with empty text is left out.
inline Block paragraph(Text text, Shown shown = kAlways) { return {Paragraph{std::move(text)}, shown}; }
inline Block lead(Text text, Shown shown = kAlways) {
  return {Paragraph{std::move(text), Paragraph::Role::kLead}, shown};
}
inline Block note(Text text, Shown shown = kAlways) {
  return {Paragraph{std::move(text), Paragraph::Role::kNote}, shown};
}

inline void append(Blocks& blocks, const Blocks& more) { blocks.insert(blocks.end(), more.begin(), more.end()); }

/// On a page, the blocks outside any section form the first sheet, and the sections follow it.
struct Document {
  std::string title;  ///< of the page
  Blocks blocks;
};

/// The blocks of one view, without empty ones, and with only its rows and columns. Except on a page, a chart is
/// replaced by its fallback.
Blocks in_view(const Blocks& blocks, Shown view);

}  // namespace wavetank::reports::doc

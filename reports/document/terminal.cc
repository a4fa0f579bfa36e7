// Renders a document for a terminal or a log.
#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <utility>

#include "base/escape.h"
#include "base/ranges.h"
#include "reports/document/render.h"

namespace wavetank::reports::doc {
namespace {

/// Narrower than this, an indented paragraph would have a word on each line.
constexpr size_t kNarrowest = 40;
constexpr size_t kNarrowestColumn = 20;
constexpr size_t kIndent = 2;

size_t characters(std::string_view text) {
  return static_cast<size_t>(
      ranges::count_if(text, [](char c) { return (static_cast<unsigned char>(c) & 0xC0) != 0x80; }));
}

/// Escaped text with its colours, and the columns that it takes.
struct Painted {
  std::string bytes;
  size_t width = 0;

  void operator+=(const Painted& more) {
    bytes += more.bytes;
    width += more.width;
  }
};

Painted blanks(size_t width) { return {std::string(width, ' '), width}; }

Text marked(Tone tone, const Text& text) {
  return mark_of(tone).empty() ? text : toned(tone, mark_of(tone)) + " " + text;
}

/// The end of the word that begins at `begin`. A number and its unit are one word.
size_t end_of_word(std::string_view text, size_t begin) {
  size_t end = text.find(' ', begin);
  while (end != std::string_view::npos && precedes_unit(text, end)) end = text.find(' ', end + 1);
  return std::min(end, text.size());
}

/// The first words of `text` that fit into `width` with an ellipsis. They leave no parenthesis open.
Text shortened(const Text& text, size_t width) {
  const std::string whole = plain(text);
  if (characters(whole) <= width) return text;
  std::string_view kept;
  for (size_t end = end_of_word(whole, 0); end < whole.size(); end = end_of_word(whole, end + 1)) {
    const std::string_view words = std::string_view(whole).substr(0, end);
    if (characters(words) >= width) break;
    if (ranges::count(words, '(') <= ranges::count(words, ')')) kept = words;
  }
  return kept.empty() ? text : Text(kept) + "…";
}

class TerminalWriter {
 public:
  explicit TerminalWriter(const TerminalView& view) : view_(view) {}

  void write(const Blocks& blocks) {
    for (const Block& block : blocks) {
      if (block.apart) separate();
      std::visit([&](const auto& content) { put(content); }, block.content);
    }
  }

  std::string take() { return escape::log_commands(out_); }

 private:
  void put(const Verdict& verdict) {
    std::string word = verdict.word;
    std::ranges::transform(word, word.begin(), [](unsigned char c) { return static_cast<char>(std::toupper(c)); });
    const Text head = join({verdict.subject, strong(toned(verdict.tone, word))}, ": ");
    line(paint(join({join({head, verdict.remark}, " "), verdict.reservation})));
  }

  void put(const Paragraph& paragraph) {
    wrap(paragraph.role == Paragraph::Role::kNote ? toned(Tone::kQuiet, paragraph.text) : paragraph.text);
  }

  void put(const List& list) {
    for (const Text& item : list.items) wrap(item, paint(Text("- ")));
  }

  void put(const Finding& finding) {
    // Without a text, the details continue lines that were printed earlier.
    if (!finding.text.empty()) wrap(finding.text, paint(marked(finding.tone, "")));
    write_indented(finding.details);
  }

  void put(Table table) {
    for (size_t i = 0; i < table.columns.size() && !view_.verbose; ++i) fit_column(table, i);
    std::vector<bool> to_the_right;
    for (const Table::Column& column : table.columns) to_the_right.push_back(column.is_number);
    align(painted_rows(table), to_the_right);
  }

  void fit_column(Table& table, size_t i) const {
    Table::Column& column = table.columns[i];
    if (column.fit == Table::Fit::kKeep) return;
    const std::vector<size_t> widths = column_widths(painted_rows(table));
    const size_t excess = excess_of(widths);
    if (excess == 0) return;
    const bool omits = column.fit == Table::Fit::kOmit;
    if (omits) column.name.clear();
    const size_t width = std::max(widths[i], excess + kNarrowestColumn) - excess;
    for (Table::Row& row : table.rows) row.cells[i] = omits ? Text() : shortened(row.cells[i], width);
  }

  std::vector<std::vector<Painted>> painted_rows(const Table& table) const {
    std::vector<std::vector<Painted>> rows(1);
    for (const Table::Column& column : table.columns) rows[0].push_back(paint(toned(Tone::kQuiet, column.name)));
    const bool has_marks = ranges::any_of(table.rows, [](const auto& row) { return !mark_of(row.tone).empty(); });
    if (has_marks) rows[0][0] = paint(toned(Tone::kQuiet, "  " + table.columns[0].name));
    for (const Table::Row& row : table.rows) {
      std::vector<Painted>& cells = rows.emplace_back();
      for (const Text& cell : row.cells) cells.push_back(paint(cell));
      if (has_marks) cells[0] = paint(mark_of(row.tone).empty() ? "  " + row.cells[0] : marked(row.tone, row.cells[0]));
    }
    if (ranges::all_of(table.columns, &std::string::empty, &Table::Column::name)) rows.erase(rows.begin());
    return rows;
  }

  void put(const Figures& figures) {
    size_t width = 0;
    for (const Figures::Figure& figure : figures.figures) width = std::max(width, paint(Text(figure.name)).width);
    separate();
    for (const Figures::Figure& figure : figures.figures) {
      Painted name = paint(Text(figure.name));
      name += blanks(width - name.width + 2);
      wrap(join({toned(figure.tone, figure.value), figure.note}, "  "), name);
    }
    separate();
  }

  void put(const Command& command) { line(paint(join({command.label, command.command}, " "))); }

  void put(const Code& code) {
    indent_ += kIndent;
    for (const std::string& each : code.lines) line(paint(Text(each)));
    indent_ -= kIndent;
  }

  void put(const Chart& /*chart*/) {}  // in_view() has replaced it

  void put(const Section& section) {
    if (section.title.empty()) return write(section.blocks);
    separate();
    wrap(strong(section.title));
    write_indented(section.blocks);
    separate();
  }

  void write_indented(const Blocks& blocks) {
    const size_t before = std::exchange(indented_since_, out_.size());
    indent_ += kIndent;
    write(blocks);
    indent_ -= kIndent;
    indented_since_ = before;
  }

  /// Asks for an empty line before the next one, unless that is the first of the document or below a title.
  void separate() { wants_gap_ = out_.size() != indented_since_; }

  void line(const Painted& text) {
    if (std::exchange(wants_gap_, false)) out_ += '\n';
    const std::string whole = std::string(indent_, ' ') + text.bytes;
    out_.append(whole, 0, whole.find_last_not_of(' ') + 1).append("\n");
  }

  static std::vector<size_t> column_widths(const std::vector<std::vector<Painted>>& rows) {
    std::vector<size_t> widths(rows.front().size());
    for (const std::vector<Painted>& row : rows)
      for (size_t i = 0; i < row.size(); ++i) widths[i] = std::max(widths[i], row[i].width);
    return widths;
  }

  size_t table_margin() const { return indent_ == 0 ? kIndent : 0; }

  /// By how much a table with these columns is wider than the view.
  size_t excess_of(const std::vector<size_t>& widths) const {
    size_t total = indent_ + table_margin();
    for (const size_t width : widths) total += width == 0 ? 0 : width + 2;
    return view_.width != 0 && total > view_.width + 2 ? total - view_.width - 2 : 0;
  }

  /// If the rows are too wide for the view, the widest column gives way. A cell that no longer fits ends its line.
  void align(const std::vector<std::vector<Painted>>& rows, const std::vector<bool>& to_the_right) {
    std::vector<size_t> widths = column_widths(rows);
    const size_t excess = excess_of(widths);
    if (size_t& widest = *std::ranges::max_element(widths); widest > kNarrowestColumn)
      widest -= std::min(excess, widest - kNarrowestColumn);
    separate();
    for (const std::vector<Painted>& row : rows) put_row(row, widths, to_the_right);
    separate();
  }

  void put_row(const std::vector<Painted>& row, const std::vector<size_t>& widths,
               const std::vector<bool>& to_the_right) {
    Painted text;
    size_t column = table_margin();
    for (size_t i = 0; i < row.size(); column += widths[i] == 0 ? 0 : widths[i] + 2, ++i) {
      if (row[i].width == 0) continue;
      if (text.width > 0 && text.width + 2 > column) line(std::exchange(text, {}));
      text += blanks(column - text.width + (to_the_right[i] ? widths[i] - std::min(widths[i], row[i].width) : 0));
      text += row[i];
    }
    line(text);
  }

  /// Breaks lines at spaces between words, never within code or a figure. Further lines are indented behind `bullet`.
  void wrap(const Text& text, const Painted& bullet = {}) {
    const size_t room = view_.width == 0 ? SIZE_MAX : std::max(view_.width, kNarrowest + indent_) - indent_;
    Painted current = bullet;
    bool is_first = true;
    for (const Painted& word : words_of(text)) {
      if (!is_first && current.width + 1 + word.width > room) {
        line(current);
        current = blanks(bullet.width);
      } else if (!is_first) {
        current += blanks(1);
      }
      current += word;
      is_first = false;
    }
    line(current);
  }

  std::vector<Painted> words_of(const Text& text) const {
    std::vector<Painted> words(1);
    for (Span span : text.spans) {
      const std::string whole = span.text;
      for (size_t begin = 0; begin <= whole.size();) {
        const size_t end = span.kind == Span::Kind::kWords ? end_of_word(whole, begin) : whole.size();
        if (begin > 0) words.emplace_back();
        span.text = whole.substr(begin, end - begin);
        words.back() += paint(span);
        begin = end + 1;
      }
    }
    return words;
  }

  Painted paint(const Text& text) const {
    Painted result;
    for (const Span& span : text.spans) result += paint(span);
    return result;
  }

  Painted paint(const Span& span) const {
    static constexpr std::string_view kColours[] = {"", "32", "31", "33", "2", "33", "33", "33"};  // by Tone
    std::string bytes = escape::terminal(span.kind == Span::Kind::kCode ? "`" + span.text + "`" : span.text);
    const size_t width = characters(bytes);
    if (!view_.color || bytes.empty()) return {bytes, width};
    const std::string_view colour = kColours[static_cast<size_t>(span.tone)];
    if (!colour.empty()) bytes = fmt::format("\x1b[{}m{}\x1b[0m", colour, bytes);
    return {span.strong ? fmt::format("\x1b[1m{}\x1b[0m", bytes) : bytes, width};
  }

  const TerminalView& view_;
  std::string out_;
  size_t indent_ = 0;
  size_t indented_since_ = 0;  // the size of `out_` when the innermost indented part began
  bool wants_gap_ = false;
};

}  // namespace

bool precedes_unit(std::string_view text, size_t place) {
  static constexpr std::string_view kUnits[] = {"ns", "us", "ms", "s",  "min", "h",  "d",   "%",   "B",
                                                "kB", "KB", "MB", "GB", "TB",  "PB", "KiB", "MiB", "GiB"};
  if (place == 0 || std::isdigit(static_cast<unsigned char>(text[place - 1])) == 0) return false;
  const std::string_view rest = text.substr(place + 1);
  const std::string_view word = rest.substr(0, rest.find_first_of(" ,.;:)\x1b"));
  return word.ends_with("/s") || ranges::contains(kUnits, word);
}

std::string to_terminal(const Blocks& blocks, const TerminalView& view) {
  TerminalWriter writer(view);
  writer.write(in_view(blocks, view.verbose ? kVerbose : kBrief));
  return writer.take();
}

}  // namespace wavetank::reports::doc

// The markup of each kind of block.
#include "reports/page/document_html.h"

#include <optional>

#include "base/check.h"
#include "reports/page/elements.h"
#include "reports/text/words.h"

namespace wavetank::reports {
namespace {

std::string tone_class(doc::Tone tone) {
  static constexpr const char* kClasses[] = {"",      "good",  "bad",   "doubt",
                                             "quiet", "doubt", "doubt", "doubt"};  // by Tone
  return kClasses[static_cast<size_t>(tone)];
}

/// The mark shows the tone on paper and to a screen reader, too.
doc::Text behind_mark(doc::Tone tone, const doc::Text& text) {
  return doc::join({doc::toned(tone, doc::mark_of(tone)), text}, " ");
}

class BlockWriter {
 public:
  BlockWriter(Html& html, const DrawChart& draw) : html_(html), draw_(draw) {}

  void write(const doc::Blocks& blocks) {
    for (const doc::Block& block : blocks) std::visit([&](const auto& content) { put(content); }, block.content);
  }

  void write_page(const doc::Blocks& blocks) {
    doc::Blocks first_sheet;
    doc::Blocks sections;
    for (const doc::Block& block : blocks) (follows_first_sheet(block) ? sections : first_sheet).push_back(block);
    if (!first_sheet.empty()) {
      const VerdictSection sheet(html_);
      write(first_sheet);
    }
    heading_ = "h3";
    for (const doc::Block& block : sections) {
      const auto* const section = std::get_if<doc::Section>(&block.content);
      section != nullptr ? put_top_level(*section) : put(std::get<doc::Chart>(block.content));
    }
  }

 private:
  static bool follows_first_sheet(const doc::Block& block) {
    if (const auto* const chart = std::get_if<doc::Chart>(&block.content)) return chart->is_section;
    const auto* const section = std::get_if<doc::Section>(&block.content);
    return section != nullptr && !section->on_first_sheet && !section->title.empty();
  }

  void put_text(std::string_view tag, const std::string& style, const doc::Text& text) {
    const Element element(html_, tag, style.empty() ? Html::Attributes{} : Html::Attributes{{"class", style}});
    write_text(html_, text);
  }

  void put(const doc::Verdict& verdict) {
    doc::Tone tone = doc::mark_of(verdict.tone).empty() ? doc::Tone::kNeutral : verdict.tone;
    if (tone == doc::Tone::kDoubt && !verdict.reservation.empty()) tone = doc::Tone::kWarning;
    const Element h1(html_, "h1", {{"id", "verdict-title"}, {"class", tone_class(tone)}});
    if (tone != doc::Tone::kNeutral)
      html_.element("span", {{"class", "mark"}, {"aria-hidden", "true"}}, doc::mark_of(tone));
    html_.text(verdict.word);
    if (const doc::Text rest = doc::join({verdict.remark, verdict.reservation}); !rest.empty())
      put_text("span", "but", rest);
  }

  void put(const doc::Paragraph& paragraph) {
    static constexpr const char* kClasses[] = {"explanation", "sentence", "footnote"};  // by Role
    put_text("p", kClasses[static_cast<size_t>(paragraph.role)], paragraph.text);
  }

  void put(const doc::List& list) {
    const Element ul(html_, "ul", {{"class", "reasons"}});
    for (const doc::Text& item : list.items) put_text("li", "", item);
  }

  void put(const doc::Finding& finding) {
    const Element div(html_, "div", {{"class", "finding"}});
    put_text("p", "", behind_mark(finding.tone, finding.text));
    if (!finding.details.empty()) html_.in("div", {{"class", "indented"}}, [&] { write(finding.details); });
  }

  void put(const doc::Table& table) {
    std::vector<Columns> columns;
    for (const doc::Table::Column& column : table.columns)
      columns.push_back((column.is_number ? term_columns : text_columns)({capitalized(column.name)}));
    const char* const style = table.style.empty() ? nullptr : table.style.c_str();
    // A table with a column for each candidate can be wider than any window.
    constexpr size_t kNarrowColumns = 3;
    std::optional<Element> scrolling;
    if (columns.size() > kNarrowColumns)
      scrolling.emplace(html_, "div", Html::Attributes{{"class", "scroll"}, {"tabindex", "0"}});
    const PageTable body(html_, {.caption = table.caption, .style = style}, columns);
    for (const doc::Table::Row& row : table.rows) {
      const Element tr(html_, "tr");
      html_.in("th", {{"scope", "row"}}, [&] { write_text(html_, behind_mark(row.tone, row.cells.front())); });
      for (size_t i = 1; i < row.cells.size(); ++i)
        put_text("td", table.columns[i].is_number ? "number" : "", row.cells[i]);
    }
  }

  void put(const doc::Figures& figures) {
    const Element list(html_, figures.is_minor ? "dl" : "ul", {{"class", figures.is_minor ? "facts" : "tiles"}});
    for (const doc::Figures::Figure& figure : figures.figures) figures.is_minor ? put_fact(figure) : put_tile(figure);
  }

  void put_fact(const doc::Figures::Figure& figure) {
    const Element div(html_, "div");
    html_.element("dt", capitalized(figure.name));
    put_text("dd", tone_class(figure.tone), doc::join({figure.value, figure.note}));
  }

  void put_tile(const doc::Figures::Figure& figure) {
    const Element li(html_, "li", {{"class", "tile " + tone_class(figure.tone)}});
    html_.element("span", explained(figure.name, {{"class", "name"}}), capitalized(figure.name));
    put_text("span", "figure", figure.value);
    put_text("span", "note", behind_mark(figure.tone, figure.note));
  }

  void put(const doc::Command& command) {
    if (!command.label.empty()) put_text("p", "explanation", command.label);
    write_copyable(html_, command.command);
  }

  void put(const doc::Code& code) {
    if (code.is_copyable) return write_copyable_lines(html_, code.lines);
    html_.element("pre", {{"tabindex", "0"}}, joined(code.lines, "\n"));
  }

  void put(const doc::Chart& chart) {
    CHECK(draw_ != nullptr, "nothing draws the chart {}", chart.id);
    draw_(html_, chart);
  }

  void put(const doc::Section& section) {
    std::optional<Disclosure> closed;
    if (section.closed && !section.title.empty()) {
      closed.emplace(html_, section.hint.empty() ? section.title : section.title + " – " + section.hint);
    } else if (!section.title.empty()) {
      Html::Attributes attributes{{"class", "minor"}};
      if (!section.id.empty()) attributes.push_back({"id", section.id});
      html_.element(heading_, attributes, section.title);
    }
    write(section.blocks);
  }

  void put_top_level(const doc::Section& section) {
    std::optional<FoldedSection> closed;
    std::optional<PageSection> open;
    if (section.closed)
      closed.emplace(html_, FoldedSection::Options{section.id, section.title, section.hint});
    else
      open.emplace(html_, section.id, section.title);
    write(section.blocks);
  }

  Html& html_;
  const DrawChart& draw_;
  std::string_view heading_ = "h2";  // of a minor section: one level below the heading above it
};

}  // namespace

void write_text(Html& html, const doc::Text& text) {
  for (const doc::Span& span : text.spans) {
    std::optional<Element> link;
    std::optional<Element> tone;
    std::optional<Element> bold;
    if (!span.link.empty()) link.emplace(html, "a", Html::Attributes{{"href", "#" + span.link}});
    if (span.tone != doc::Tone::kNeutral)
      tone.emplace(html, "span", Html::Attributes{{"class", tone_class(span.tone)}});
    if (span.strong) bold.emplace(html, "b");
    const bool is_code = span.kind == doc::Span::Kind::kCode || span.kind == doc::Span::Kind::kKey;
    is_code ? html.element("code", span.text) : html.text(span.text);
  }
}

void write_document(Html& html, const doc::Blocks& blocks, const DrawChart& draw) {
  BlockWriter(html, draw).write_page(doc::in_view(blocks, doc::kPage));
}

void write_blocks(Html& html, const doc::Blocks& blocks, const DrawChart& draw) {
  BlockWriter(html, draw).write(doc::in_view(blocks, doc::kPage));
}

}  // namespace wavetank::reports

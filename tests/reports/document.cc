// The renderers of documents: what each view shows, and that users' text stays text in each medium.
#include <gtest/gtest.h>
#include <rapidcheck.h>

#include "base/ranges.h"
#include "reports/document/render.h"
#include "reports/page/document_html.h"

namespace wavetank::reports::doc {
namespace {

std::string as_html(const Blocks& blocks) {
  Html html;
  write_document(html, blocks, [](Html& page, const Chart& chart) { page.element("svg", chart.id); });
  return html.take();
}

TEST(Quantity, each_unit_has_one_spelling) {
  EXPECT_EQ(format(duration(59'100_ms)), "59.1 s");
  EXPECT_EQ(format(duration(119_s)), "1 min 59 s");
  EXPECT_EQ(format(duration(300_s, true)), "> 5 min");
  EXPECT_EQ(format(durations(24_s, 27_s)), "24.0–27.0 s");
  EXPECT_EQ(format(durations(0_s, 2_s)), "0–2.00 s");
  EXPECT_EQ(format(durations(59_s, 62_s)), "59.0 s – 1 min 2 s");
  EXPECT_EQ(format(durations(182_s, 242_s)), "3 min 2 s – 4 min 2 s");
  EXPECT_EQ(format(count(12'000, "record")), "12,000 records");
  EXPECT_EQ(format({1, Unit::kCount, 10, false, "run"}), "1–10 runs");
  EXPECT_EQ(format(rate(0.5)), "0.5/s");
  EXPECT_EQ(format(bytes(12.5e6)), "12.5 MB");
  EXPECT_EQ(format(share(0.4)), "40 %");
  EXPECT_EQ(format(share(0.002)), "0.2 %");
}

TEST(Document, the_terminal_aligns_tables_and_keeps_a_figure_on_one_line) {
  const Blocks blocks{Verdict{Tone::kBad, "Failed", "job"},
                      Table{"Faults",
                            {{"fault"}, {"recovery", true}},
                            {{{"crash", 5_s}, Tone::kGood}, {{"partition", 182_s}, Tone::kBad}}},
                      paragraph(text("The longest of all recoveries took {}; set `{}`.", 182_s, "a: b"))};
  EXPECT_EQ(to_terminal(blocks, {.width = 40}), R"(job: FAILED

    fault       recovery
  ✓ crash         5.00 s
  ✗ partition  3 min 2 s

The longest of all recoveries took
3 min 2 s; set `a: b`.
)");
}

TEST(Document, each_view_has_only_its_blocks_and_no_empty_section) {
  const Blocks blocks{paragraph("brief", kBrief), Section{"more", "More", {paragraph("detail", kDetail)}},
                      Chart{.id = "curve", .fallback = {paragraph("fallback")}}};
  EXPECT_EQ(to_terminal(blocks), "brief\nfallback\n");
  EXPECT_EQ(to_markdown(blocks), "brief\n\nfallback\n");
  EXPECT_EQ(to_terminal(blocks, {.verbose = true}), "More\n  detail\n\nfallback\n");
  const std::string page = as_html(blocks);
  EXPECT_LT(page.find("<svg>curve"), page.find("detail"));
  EXPECT_EQ(page.find("brief"), std::string::npos);
  EXPECT_EQ(page.find("fallback"), std::string::npos);
}

/// `words` in each place that can hold a user's text.
Blocks everywhere(const std::string& words) {
  return {Verdict{Tone::kGood, "Passed", words, words},
          paragraph(text("A {} and `{}`.", words, words)),
          List{{words}},
          Finding{Tone::kBad, words, {note(words)}},
          Table{words, {{words}, {"b"}}, {{{words, key(words)}}}},
          Figures{{{words, words, words}}},
          Command{words, words},
          Section{"id", words, {Code{{words}}}, true}};
}

TEST(Document, no_text_changes_the_structure_of_a_medium) {
  const std::vector<std::string> pieces{"<b>", "</code>", "\n", "\r",        "\x1b[31m", "`",
                                        "```", "|",       "{}", "::error::", " "};
  const auto occurrences = [](const std::string& text, char c) { return ranges::count(text, c); };
  const Blocks harmless = everywhere("x");
  EXPECT_TRUE(rc::check([&] {
    std::string words;
    for (const std::string& piece : *rc::gen::container<std::vector<std::string>>(rc::gen::elementOf(pieces)))
      words += piece;
    const Blocks blocks = everywhere(words + "x");
    const std::string terminal = to_terminal(blocks);
    RC_ASSERT(occurrences(terminal, '\n') == occurrences(to_terminal(harmless), '\n'));
    RC_ASSERT(occurrences(terminal, '\x1b') == 0);
    RC_ASSERT(terminal.find("\n::error::") == std::string::npos);
    RC_ASSERT(occurrences(to_markdown(blocks), '\n') == occurrences(to_markdown(harmless), '\n'));
    RC_ASSERT(occurrences(as_html(blocks), '<') == occurrences(as_html(harmless), '<'));
  }));
}

TEST(TerminalLayout, no_line_breaks_between_a_number_and_its_unit) {
  const std::string words(36, 'a');
  EXPECT_EQ(to_terminal({paragraph(words + " 45 MB/s or 3 more")}, {.width = 40}), words + "\n45 MB/s or 3 more\n");
  EXPECT_EQ(to_terminal({paragraph(words + " 45 seeds")}, {.width = 40}), words + " 45\nseeds\n");
}

TEST(TerminalLayout, a_wide_table_shortens_or_omits_the_columns_that_allow_it) {
  Table table{"", {{.name = "fault", .fit = Table::Fit::kShorten}, {"recovery"}}};
  table.rows = {{{"a crash of one worker (back after 30s)", "3 min 40 s"}}};
  EXPECT_TRUE(to_terminal({table}, {.width = 44}).ends_with("\n  a crash of one worker…  3 min 40 s\n"));
  EXPECT_NE(to_terminal({table}, {.verbose = true, .width = 44}).find("(back after 30s)"), std::string::npos);
  table.columns = {{"fault"}, {.name = "recovery", .fit = Table::Fit::kOmit}};
  EXPECT_EQ(to_terminal({table}, {.width = 44}), "  fault\n  a crash of one worker (back after 30s)\n");
}

}  // namespace
}  // namespace wavetank::reports::doc

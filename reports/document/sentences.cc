// Renders the prose of a document for JSON, JUnit and the clipboard.
#include <string>
#include <variant>
#include <vector>

#include "reports/document/render.h"

namespace wavetank::reports::doc {
namespace {

void add_sentences(const Blocks& blocks, std::vector<std::string>& sentences) {
  for (const Block& block : blocks) {
    if (const auto* const paragraph = std::get_if<Paragraph>(&block.content)) {
      const std::string text = plain(paragraph->text);
      const bool introduces_code = text.ends_with(':');
      if (paragraph->role != Paragraph::Role::kNote && !introduces_code) sentences.push_back(text);
    } else if (const auto* const finding = std::get_if<Finding>(&block.content)) {
      if (!finding->text.empty()) sentences.push_back(plain(join({mark_of(finding->tone), finding->text}, " ")));
      add_sentences(finding->details, sentences);
    } else if (const auto* const list = std::get_if<List>(&block.content)) {
      for (const Text& item : list->items) sentences.push_back(plain(item));
    } else if (const auto* const section = std::get_if<Section>(&block.content)) {
      const size_t first = sentences.size();
      add_sentences(section->blocks, sentences);
      if (sentences.size() > first && !section->title.empty()) sentences[first].insert(0, section->title + ": ");
    }
  }
}

}  // namespace

std::vector<std::string> to_sentences(const Blocks& blocks) {
  std::vector<std::string> sentences;
  add_sentences(in_view(blocks, kBrief), sentences);
  return sentences;
}

std::vector<std::string> to_summary(const Blocks& blocks) {
  std::vector<std::string> sentences;
  for (const Block& block : in_view(blocks, kPage)) {
    if (const auto* const verdict = std::get_if<Verdict>(&block.content))
      sentences.push_back(plain(join({join({verdict->word, verdict->remark}, " "), verdict->reservation})) + ".");
    const auto* const paragraph = std::get_if<Paragraph>(&block.content);
    if (paragraph != nullptr && paragraph->role == Paragraph::Role::kLead) sentences.push_back(plain(paragraph->text));
  }
  return sentences;
}

}  // namespace wavetank::reports::doc

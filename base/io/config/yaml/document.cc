// YAML through yaml-cpp's events: its tree hides duplicate keys and forgets positions.
#include "base/io/config/yaml/document.h"

#include <fmt/format.h>
#include <yaml-cpp/eventhandler.h>
#include <yaml-cpp/exceptions.h>
#include <yaml-cpp/parser.h>

#include <map>
#include <optional>
#include <span>
#include <sstream>

#include "base/escape.h"
#include "base/io/config/yaml/yaml_syntax.h"
#include "base/io/inputs.h"
#include "base/io/records/text/byte_stream.h"
#include "base/limits.h"
#include "base/ranges.h"
#include "base/text.h"

namespace wavetank::config {
namespace {

/// Longer source lines are not copied into each of their problems.
constexpr size_t kLongestExcerpt = 2000;
constexpr std::string_view kNoBreakSpace = "\xC2\xA0";

constexpr size_t kListedDuplicates = 100;

bool starts_character(char c) { return (static_cast<unsigned char>(c) & 0xC0) != 0x80; }

/// Thrown through the parser, which has no other way to stop.
struct OverLimit {
  int line;
  int column;
  std::string message;
};

std::string too_deep() {
  return fmt::format("the YAML is nested deeper than the limit of {} levels", limits::kNesting);
}

struct TreeSize {
  uint64_t values = 0;
  uint64_t bytes = 0;
  uint64_t depth = 0;
};

void measure(const Node& node, uint64_t depth, TreeSize& size) {
  ++size.values;
  size.bytes += node.text.size();
  size.depth = std::max(size.depth, depth);
  for (const Node& item : node.items) measure(item, depth + 1, size);
  for (const Node::Entry& entry : node.entries) {
    ++size.values;
    size.bytes += entry.key.size();
    measure(entry.value, depth + 1, size);
  }
}

/// Builds the tree from the events, innermost open list or map last.
class TreeBuilder final : public YAML::EventHandler {
 public:
  explicit TreeBuilder(Document& document) : document_(document) {}

  void OnDocumentStart(const YAML::Mark&) override {}
  void OnDocumentEnd() override {}
  void OnNull(const YAML::Mark& mark, YAML::anchor_t anchor) override { add(place(Node::Kind::kNull, mark), anchor); }
  void OnAlias(const YAML::Mark& mark, YAML::anchor_t anchor) override {
    const auto found = anchors_.find(anchor);
    if (found == anchors_.end()) {
      report(mark, "an alias cannot refer to an anchor that contains it");
      add(place(Node::Kind::kNull, mark), 0);
      return;
    }
    count_copy(found->second, place(Node::Kind::kNull, mark));
    add(found->second, 0);
  }
  void OnScalar(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                const std::string& value) override {
    Node node = place(Node::Kind::kScalar, mark);
    node.text = value;
    size_.bytes += value.size();
    node.quoted = tag == "!";
    add(std::move(node), anchor);
  }
  void OnSequenceStart(const YAML::Mark& mark, const std::string&, YAML::anchor_t anchor,
                       YAML::EmitterStyle::value) override {
    open(place(Node::Kind::kList, mark), anchor);
  }
  void OnSequenceEnd() override { close(); }
  void OnMapStart(const YAML::Mark& mark, const std::string&, YAML::anchor_t anchor,
                  YAML::EmitterStyle::value) override {
    open(place(Node::Kind::kMap, mark), anchor);
  }
  void OnMapEnd() override {
    merge_into(open_.back().node);
    report_duplicates(open_.back().node);
    close();
  }

 private:
  struct Open {
    Node node;
    YAML::anchor_t anchor;
    Node::Entry entry;  // of a map: the key whose value comes next
    bool has_key;
  };

  /// yaml-cpp counts bytes from 0; people count characters from 1.
  int column(const YAML::Mark& mark) {
    if (mark.line < 0 || static_cast<size_t>(mark.line) >= document_.lines.size()) return mark.column + 1;
    const std::string& line = document_.lines[mark.line];
    // Counting goes on from the previous mark, or a long line would take quadratic time.
    if (mark.line != cursor_.line) cursor_ = {mark.line, 0, 1};
    const size_t end = std::min<size_t>(std::max(mark.column, 0), line.size());
    while (cursor_.byte < end) cursor_.column += starts_character(line[cursor_.byte++]) ? 1 : 0;
    while (cursor_.byte > end) cursor_.column -= starts_character(line[--cursor_.byte]) ? 1 : 0;
    return cursor_.column;
  }

  Node place(Node::Kind kind, const YAML::Mark& mark) {
    Node node;
    node.kind = kind;
    node.line = mark.line + 1;
    node.column = column(mark);
    ++size_.values;
    check_size(node);
    return node;
  }

  void report(const YAML::Mark& mark, std::string message) {
    document_.problems.push_back(document_.problem(mark.line + 1, column(mark), std::move(message)));
  }

  void check_size(const Node& at) const {
    if (size_.values > limits::kScenarioValues)
      throw OverLimit{
          at.line, at.column,
          fmt::format("the scenario has more than the limit of {} keys and values, counting expanded aliases",
                      limits::kScenarioValues)};
    if (size_.bytes > limits::kExpandedScenarioBytes)
      throw OverLimit{at.line, at.column,
                      fmt::format("the aliases expand to more than the limit of {} MiB",
                                  limits::kExpandedScenarioBytes / limits::kMiB)};
  }

  /// Accounts for a copy of `node` at `at`, before it is made.
  void count_copy(const Node& node, const Node& at) {
    size_.depth = 0;
    measure(node, open_.size(), size_);
    check_size(at);
    if (size_.depth > limits::kNesting) throw OverLimit{at.line, at.column, too_deep()};
  }

  void open(Node node, YAML::anchor_t anchor) {
    if (open_.size() == limits::kNesting) throw OverLimit{node.line, node.column, too_deep()};
    open_.push_back({std::move(node), anchor, {}, false});
  }

  static void check_length(const Node& node) {
    if (node.items.size() > limits::kListItems)
      throw OverLimit{node.line, node.column,
                      fmt::format("the list has more than the limit of {} items", limits::kListItems)};
    if (node.entries.size() > limits::kMapKeys)
      throw OverLimit{node.line, node.column,
                      fmt::format("the map has more than the limit of {} keys", limits::kMapKeys)};
  }

  void add(Node node, YAML::anchor_t anchor) {
    if (anchor != 0) {
      count_copy(node, node);
      anchors_[anchor] = node;
    }
    if (open_.empty()) {
      document_.root = std::move(node);
      return;
    }
    Open& open = open_.back();
    if (open.node.kind == Node::Kind::kList) {
      open.node.items.push_back(std::move(node));
    } else if (!open.has_key) {
      if (node.kind != Node::Kind::kScalar)
        document_.problems.push_back(document_.problem(
            node.line, node.column, fmt::format("a key must be a scalar, not {}", name_of(node.kind))));
      open.entry = {std::move(node.text), node.line, node.column, {}};
      open.has_key = true;
    } else {
      open.entry.value = std::move(node);
      open.node.entries.push_back(std::move(open.entry));
      open.has_key = false;
    }
    check_length(open.node);
  }

  void close() {
    Open open = std::move(open_.back());
    open_.pop_back();
    add(std::move(open.node), open.anchor);
  }

  /// `<<: *defaults` adds the entries of another map that are not given here. Of a list of maps, the first counts.
  void merge_into(Node& map) {
    std::vector<Node::Entry> merged;
    for (size_t i = 0; i < map.entries.size();) {
      const Node& value = map.entries[i].value;
      const std::span<const Node> maps =
          value.kind == Node::Kind::kList ? std::span(value.items) : std::span(&value, 1);
      const bool merge = map.entries[i].key == "<<" &&
                         ranges::all_of(maps, [](const Node& each) { return each.kind == Node::Kind::kMap; });
      for (const Node& each : maps.first(merge ? maps.size() : 0))
        merged.insert(merged.end(), each.entries.begin(), each.entries.end());
      if (merge)
        map.entries.erase(map.entries.begin() + static_cast<std::ptrdiff_t>(i));
      else
        ++i;
    }
    for (Node::Entry& entry : merged)
      if (map.entries.size() <= limits::kMapKeys && map.find(entry.key) == nullptr)
        map.entries.push_back(std::move(entry));
    check_length(map);
  }

  void report_duplicates(const Node& map) {
    std::map<std::string_view, int> first_lines;
    for (const Node::Entry& entry : map.entries) {
      const auto [first, fresh] = first_lines.emplace(entry.key, entry.line);
      if (fresh || document_.problems.size() >= kListedDuplicates) continue;
      document_.problems.push_back(document_.problem(
          entry.line, entry.column,
          fmt::format("duplicate key '{}'; it first appears in line {}", escape::excerpt(entry.key), first->second)));
      document_.problems.back().kind = Problem::Kind::kDuplicateKey;
    }
  }

  Document& document_;
  std::vector<Open> open_;
  std::map<YAML::anchor_t, Node> anchors_;
  TreeSize size_;
  struct {
    int line = -1;
    size_t byte = 0;
    int column = 1;
  } cursor_;
};

std::vector<std::string> split_lines(std::string_view text) {
  if (text.starts_with("\xEF\xBB\xBF")) text.remove_prefix(3);
  std::vector<std::string> lines = lines_of(text);
  for (std::string& line : lines)
    if (line.ends_with('\r')) line.pop_back();
  return lines;
}

/// Where a tab indents a line, if that can be what the parser stumbled over in `line` (from 1): there, or in the last
/// line with anything in it before.
std::optional<std::pair<int, int>> indenting_tab(const std::vector<std::string>& lines, int line) {
  int looked_at = 0;
  for (int i = std::min<int>(line, static_cast<int>(lines.size())); i > 0 && looked_at < 2; --i) {
    const std::string& text = lines[static_cast<size_t>(i) - 1];
    const size_t first = text.find_first_not_of(" \t");
    if (first == std::string::npos) continue;
    ++looked_at;
    if (const size_t tab = text.find('\t'); tab < first) return std::pair{i, static_cast<int>(tab) + 1};
  }
  return std::nullopt;
}

/// What the parser says in its own words, and what has most likely led to it.
std::string hint_for(const std::string& complaint) {
  if (complaint.find("illegal map value") != std::string::npos)
    return "quote a value that contains ': ', and indent the keys of one map equally";
  if (complaint.find("end of map flow") != std::string::npos) return "a closing '}' or a comma is missing";
  if (complaint.find("end of sequence flow") != std::string::npos) return "a closing ']' or a comma is missing";
  if (complaint.find("end of map not found") != std::string::npos) return "indent the keys of one map equally";
  return {};
}

/// The first no-break space that stands where YAML needs a space: in the indentation, or after a `:`, `-` or `,`.
std::optional<Problem> misplaced_no_break_space(const Document& document) {
  for (size_t i = 0; i < document.lines.size(); ++i) {
    const std::string_view line = document.lines[i];
    const size_t end = std::min(line.find_first_of("#\"'"), line.size());
    const size_t indentation = line.find_first_not_of(' ');
    for (size_t at = line.find(kNoBreakSpace); at < end; at = line.find(kNoBreakSpace, at + 1))
      if (at == indentation || std::string_view(":-,{[").find(line[at - 1]) != std::string_view::npos)
        return document.problem(static_cast<int>(i) + 1,
                                static_cast<int>(ranges::count_if(line.substr(0, at), starts_character)) + 1,
                                "this is a no-break space (U+00A0), which YAML does not treat as a space",
                                "replace it with an ordinary space; text copied from a web page often has these");
  }
  return std::nullopt;
}

bool has_key_with_no_break_space(const Node& node) {
  return ranges::any_of(node.items, has_key_with_no_break_space) ||
         ranges::any_of(node.entries, [](const Node::Entry& entry) {
           return entry.key.find(kNoBreakSpace) != std::string::npos || has_key_with_no_break_space(entry.value);
         });
}

/// yaml-cpp queues all tokens of a flow collection before it reports the first, so a flood of opening brackets must be
/// refused before it starts. The margin allows for unmatched brackets in comments and strings.
bool floods_with_brackets(std::string_view text) {
  uint64_t depth = 0;
  for (const char c : text) {
    if ((c == '[' || c == '{') && ++depth > 100 * limits::kNesting) return true;
    if ((c == ']' || c == '}') && depth > 0) --depth;
  }
  return false;
}

void parse_into(Document& document, const std::string& text) {
  TreeBuilder builder(document);
  std::istringstream stream(text);
  YAML::Parser parser(stream);
  parser.HandleNextDocument(builder);
  Document rest;
  TreeBuilder rest_builder(rest);
  // A `---` at the end of the file starts an empty document, which does no harm.
  if (parser.HandleNextDocument(rest_builder) &&
      (rest.root.kind != Node::Kind::kNull || parser.HandleNextDocument(rest_builder)))
    document.problems.push_back(document.problem(rest.root.line, rest.root.column,
                                                 "a second YAML document starts here; a file holds one scenario"));
}

Problem syntax_error(const Document& document, const YamlError& error) {
  if (const auto tab = indenting_tab(document.lines, error.line))
    return document.problem(tab->first, tab->second, "YAML does not allow a tab as indentation", "indent with spaces");
  Problem problem =
      document.problem(error.line, error.column, "invalid YAML: " + escape::terminal(error.message), error.hint);
  problem.kind = Problem::Kind::kInvalidYaml;
  return problem;
}

/// Nothing if the text is valid. Where both parsers find an error, the earlier one is closer to its cause.
std::optional<YamlError> parse_strictly(Document& document, const std::string& text) {
  if (floods_with_brackets(text)) throw OverLimit{0, 0, too_deep()};
  std::optional<YamlError> strict = find_yaml_error(text);
  try {
    parse_into(document, text);
  } catch (const YAML::Exception& error) {
    const bool placed = !error.mark.is_null();
    if (!strict || (placed && error.mark.line + 1 <= strict->line && !hint_for(error.msg).empty()))
      return YamlError{placed ? error.mark.line + 1 : 0, placed ? error.mark.column + 1 : 0, error.msg,
                       hint_for(error.msg)};
  }
  return strict;
}

}  // namespace

const Node* Node::find(std::string_view key) const {
  for (const Entry& entry : entries)
    if (entry.key == key) return &entry.value;
  return nullptr;
}

std::string_view name_of(Node::Kind kind) {
  switch (kind) {
    case Node::Kind::kNull:
      return "an empty value";
    case Node::Kind::kScalar:
      return "a scalar";
    case Node::Kind::kList:
      return "a list";
    case Node::Kind::kMap:
      return "a map";
  }
  return "?";
}

Problem Document::problem(int line, int column, std::string message, std::string hint) const {
  Problem problem{file, line, column, std::move(message), std::move(hint), {}};
  if (line > 0 && static_cast<size_t>(line) <= lines.size() && lines[line - 1].size() <= kLongestExcerpt)
    problem.excerpt = lines[line - 1];
  return problem;
}

std::string as_utf8(std::string_view text) {
  std::string converted;
  if (const std::string encoding(records::wide_encoding_of(text)); !encoding.empty())
    converted = records::to_utf8(text, encoding).value_or(std::string(text));
  else if (records::is_utf8(text))
    converted = text;
  else
    records::append_windows_1252(text, converted);
  if (converted.ends_with('\x1A')) converted.pop_back();
  for (size_t at = converted.find('\r'); at != std::string::npos; at = converted.find('\r', at + 1))
    if (converted[at + 1] != '\n') converted[at] = '\n';
  return converted;
}

Document parse_document(std::string file, std::string_view text) {
  Document document;
  document.file = std::move(file);
  const std::string utf8 = as_utf8(text);
  if (utf8.find('\0') != std::string::npos) {
    document.problems.push_back(
        {document.file, 0, 0, "the file contains binary data", "save the scenario as UTF-8 text", {}});
    return document;
  }
  document.lines = split_lines(utf8);
  try {
    if (const std::optional<YamlError> error = parse_strictly(document, utf8)) {
      document.root = {};
      document.problems = {syntax_error(document, *error)};
    }
    if (document.root.kind == Node::Kind::kMap && !has_key_with_no_break_space(document.root)) return document;
  } catch (const OverLimit& over) {
    document.root = {};
    document.problems = {document.problem(over.line, over.column, over.message)};
    return document;
  }
  if (std::optional<Problem> space = misplaced_no_break_space(document)) {
    document.root = {};
    document.problems = {std::move(*space)};
  }
  return document;
}

Result<std::string> read_scenario_file(const std::string& path) {
  Result<std::string> text = io::read_input(path, limits::kScenarioBytes);
  if (!text) return text;
  if (text->size() > limits::kScenarioBytes)
    return make_error(ErrorCode::kInvalid, fmt::format("it is larger than the limit of {} MiB for a scenario file",
                                                       limits::kScenarioBytes / limits::kMiB));
  return as_utf8(*text);
}

}  // namespace wavetank::config

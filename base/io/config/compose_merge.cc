// Maps are merged and lists are appended, with the exceptions of the Compose Specification's "Merge and override".
#include "base/io/config/compose_merge.h"

#include <utility>

#include "base/io/config/resource.h"
#include "base/ranges.h"
#include "base/text.h"

namespace wavetank::config {
namespace {

// A mark is the text of a value that is no scalar, and so has no other.
constexpr std::string_view kResetTag = "!reset";
constexpr std::string_view kOverrideTag = "!override";

bool has_merge_tag(const Node& node) { return node.kind != Node::Kind::kScalar && !node.text.empty(); }

/// Compose keeps an environment as a list once it was written or merged as one, and `!reset` then finds no variable in
/// it. The mark is the flag that only scalars use otherwise.
void mark_as_list(Node& map) { map.quoted = true; }
bool was_list(const Node& map) { return map.quoted; }

/// A value's position is that of its anchor or tag, if it has one.
std::string tag_of(const Document& document, const Node& node) {
  if (node.line < 1 || static_cast<size_t>(node.line) > document.lines.size()) return {};
  std::string_view text = document.lines[static_cast<size_t>(node.line) - 1];
  for (int column = 1; column < node.column && !text.empty(); ++column) {
    text.remove_prefix(1);
    while (!text.empty() && (static_cast<unsigned char>(text.front()) & 0xC0) == 0x80) text.remove_prefix(1);
  }
  if (!text.starts_with('!') && !text.starts_with('&')) return {};
  const std::vector<std::string> words = words_of(text, " \t,[]{}");
  return words.front().starts_with('&') && words.size() > 1 ? words[1] : words.front();
}

Node map_with(const std::string& key, Node value) {
  Node map{.kind = Node::Kind::kMap};
  compose_member(map, key) = std::move(value);
  return map;
}

void scalar_to_list(Node& node) {
  if (node.kind == Node::Kind::kScalar) node = {.kind = Node::Kind::kList, .items = {node}};
}

/// `[A, B=1]` is `{A: null, B: 1}`.
void list_to_map(Node& node) {
  if (node.kind != Node::Kind::kList) return;
  for (const Node& item : std::exchange(node.items, {})) {
    const size_t equals = item.text.find('=');
    compose_member(node, stripped(item.text.substr(0, equals))) =
        equals == std::string::npos ? Node{} : compose_scalar(item.text.substr(equals + 1));
  }
  node.kind = Node::Kind::kMap;
  mark_as_list(node);
}

void resolve_path(Node& path, const std::filesystem::path& folder) {
  if (!path.text.starts_with('~') && !path.text.starts_with('$') && !mentions_any(path.text, {"://", "@"}))
    path = compose_scalar((folder / path.text).lexically_normal().string());
}

/// From "/data", "name:/data" or "./folder:/data:ro".
Node long_volume(const std::string& text) {
  const std::vector<std::string> parts = words_of(text, ":");
  const bool is_bind = parts.size() > 1 && mentions("./~$", parts.front().substr(0, 1));
  Node volume = map_with("type", compose_scalar(is_bind ? "bind" : "volume"));
  if (parts.size() > 1) compose_member(volume, "source") = compose_scalar(parts[0]);
  compose_member(volume, "target") = compose_scalar(parts.size() > 1 ? parts[1] : text);
  if (parts.size() > 2 && is_among("ro", replaced(parts[2], ",", " ")))
    compose_member(volume, "read_only") = compose_scalar("true");
  return volume;
}

void expand_lists(Node& node, const std::string& key, const std::filesystem::path& folder) {
  if (is_among(key, "env_file tmpfs dns dns_search label_file")) scalar_to_list(node);
  for (Node& item : node.items) {
    if (key == "env_file" && item.kind == Node::Kind::kScalar) item = map_with("path", item);
    if (key == "env_file") resolve_path(compose_member(item, "path"), folder);
    if (key == "volumes" && item.kind == Node::Kind::kScalar) item = long_volume(item.text);
    if (key == "volumes" && field_at(item, "type").text == "bind") resolve_path(compose_member(item, "source"), folder);
  }
}

/// What two items of a list must share for the later one to replace the earlier; "" if both stay.
std::string identity_of(const Node& item, const std::string& key) {
  if (key == "env_file") return field_at(item, "path").text;
  if (is_among(key, "volumes secrets configs") && item.kind == Node::Kind::kMap) return field_at(item, "target").text;
  return item.text;
}

void append_items(Node& base, std::vector<Node> items, const std::string& key) {
  for (Node& item : items) {
    const std::string identity = identity_of(item, key);
    const auto same = ranges::find(base.items, identity, [&](const Node& each) { return identity_of(each, key); });
    if (identity.empty() || same == base.items.end())
      base.items.push_back(std::move(item));
    else
      *same = std::move(item);
  }
}

/// A variable without a value replaces one that has a value.
void merge_environment(Node& base, Node over) {
  for (Node::Entry& entry : over.entries)
    if (!has_merge_tag(entry.value) || !was_list(base)) compose_member(base, entry.key) = std::move(entry.value);
  mark_as_list(base);
}

}  // namespace

Node compose_scalar(std::string text) { return {.kind = Node::Kind::kScalar, .text = std::move(text)}; }

Node& compose_member(Node& map, const std::string& key) {
  map.kind = Node::Kind::kMap;
  const auto found = ranges::find(map.entries, key, &Node::Entry::key);
  return (found != map.entries.end() ? *found : map.entries.emplace_back(Node::Entry{.key = key})).value;
}

void mark_merge_tags(const Document& document, Node& node) {
  for (Node::Entry& entry : node.entries) {
    const std::string tag = tag_of(document, entry.value);
    if (tag == kResetTag) entry.value = {.text = tag};
    if (tag == kOverrideTag && entry.value.kind != Node::Kind::kScalar) entry.value.text = tag;
    mark_merge_tags(document, entry.value);
  }
}

void remove_merge_tags(Node& node) {
  std::erase_if(node.entries,
                [](const Node::Entry& entry) { return has_merge_tag(entry.value) && entry.value.text == kResetTag; });
  if (has_merge_tag(node)) node.text.clear();
  for (Node::Entry& entry : node.entries) remove_merge_tags(entry.value);
}

void expand_short_forms(Node& service, const std::filesystem::path& folder) {
  for (auto& [key, line, column, value] : service.entries) {
    if (is_among(key, "environment depends_on networks labels annotations sysctls")) list_to_map(value);
    if (key == "extends" && value.kind == Node::Kind::kScalar) value = map_with("service", value);
    if (key == "extends" && value.find("file") != nullptr) resolve_path(compose_member(value, "file"), folder);
    if (key == "build" && value.kind == Node::Kind::kScalar) value = map_with("context", value);
    if (key == "build" && value.find("context") != nullptr) resolve_path(compose_member(value, "context"), folder);
    expand_lists(value, key, folder);
  }
}

void merge_compose(Node& base, Node over, const std::string& key) {
  const bool replaces = has_merge_tag(over) || is_among(key, "command entrypoint test");
  if (!replaces && over.kind == Node::Kind::kNull) return;
  if (replaces || over.kind != base.kind || over.kind == Node::Kind::kScalar) {
    base = std::move(over);
    return;
  }
  if (key == "environment") return merge_environment(base, std::move(over));
  append_items(base, std::move(over.items), key);
  // A service may have any name, also that of a key with a rule of its own.
  for (Node::Entry& entry : over.entries)
    merge_compose(compose_member(base, entry.key), std::move(entry.value), key == "services" ? "" : entry.key);
}

}  // namespace wavetank::config

// Recognising and splitting manifests.
#include "import/files/resource.h"

#include <algorithm>

#include "env/text.h"

namespace wavetank::imports {

const scenarios::Node& field_at(const scenarios::Node& root, std::string_view path) {
  static const scenarios::Node kMissing;
  const scenarios::Node* node = &root;
  for (const std::string& key : words_of(path, ".")) {
    node = node->find(key);
    if (node == nullptr) return kMissing;
  }
  return *node;
}

void Resource::copy(const scenarios::Node& node, const std::string& path, const std::string& name,
                    Properties& to) const {
  if (const scenarios::Node& value = field_at(node, path); value.kind == scenarios::Node::Kind::kScalar)
    to.set(name, resolved({path, value.text, file.place(value.line)}, Properties(), Properties()));
}

bool is_manifest(const TextFile& file) {
  if (stripped(file.text).starts_with('{')) return mentions(file.text, "apiVersion") && mentions(file.text, "kind");
  const auto has_key = [&](const std::string& key) {
    return std::ranges::any_of(lines_of(file.text), [&](const std::string& line) {
      return replaced(replaced(line, " ", ""), "\"", "").starts_with(key + ":");
    });
  };
  const bool compose =
      mentions("\n" + file.text, "\nservices:") && (mentions(file.text, "image:") || mentions(file.text, "build:"));
  return compose || (has_key("kind") && has_key("metadata"));
}

Result<std::vector<Resource>> resources_in(const std::vector<TextFile>& manifests) {
  std::vector<Resource> all;
  for (const TextFile& file : manifests)
    for (TextFile& document : split_documents(file, "---")) {
      Result<scenarios::Node> root = parse_yaml(document);
      if (!root) return tl::unexpected(root.error());
      document.text.clear();
      for (const scenarios::Node& item : field_at(*root, "items").items) all.push_back({document, item});
      all.push_back({document, std::move(*root)});
    }
  return all;
}

}  // namespace wavetank::imports

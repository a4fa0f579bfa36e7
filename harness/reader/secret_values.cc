// The scenario is read as a tree, so that jobs and applications are covered alike.
#include "harness/reader/secret_values.h"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <map>
#include <span>

#include "base/io/secrets/setting_secrets.h"
#include "base/ranges.h"
#include "harness/reader/command_secrets.h"
#include "harness/reader/real_section.h"
#include "harness/reader/request_text.h"
#include "harness/reader/secret_keys.h"

namespace wavetank::harness {
namespace {

/// A shorter value of `env`, such as `true`, helps to understand a message about its line.
constexpr size_t kShortestMaskedSetting = 8;

/// Adds those of `found` that overlap no part of the value.
void add_free_parts(const std::vector<secrets::SecretPart>& found, SecretValue& value) {
  for (const secrets::SecretPart& part : found) {
    const auto overlaps = [&](const secrets::SecretPart& other) {
      return part.begin < other.begin + other.size && other.begin < part.begin + part.size;
    };
    if (ranges::none_of(value.parts, overlaps)) value.parts.push_back(part);
  }
  ranges::stable_sort(value.parts, {}, &secrets::SecretPart::begin);
}

/// Of NAME=VALUE in `env` or in properties. The name of a SQL table may precede it, with a colon.
std::vector<secrets::SecretPart> secrets_of_pair(const std::string& text, bool of_env) {
  const size_t equals = text.find('=');
  if (equals >= text.size() - 1) return {};
  const std::string name = text.substr(0, equals);
  const std::string value = text.substr(equals + 1);
  std::optional<secrets::Secrecy> secrecy;
  if (of_env)
    secrecy = secrets::names_credential(name) || name.ends_with("_KEY") ? secrets::Secrecy::kCredential
                                                                        : secrets::Secrecy::kSetting;
  else if (!is_partly_hidden(value))
    secrecy = secrets::secrecy_of_setting(name.substr(name.rfind(':') + 1), value);
  if (!secrecy) return {};
  return {{equals + 1, value.size(), name, *secrecy}};
}

/// The credentials that their names show, except where a field of the record stands for the value.
std::vector<secrets::SecretPart> named_secrets_of_request(const std::string& text) {
  std::vector<secrets::SecretPart> parts = secrets::credentials_in(text);
  std::erase_if(parts, [&](const secrets::SecretPart& part) {
    const std::string value = text.substr(part.begin, part.size);
    return !field_references_in(value).empty();
  });
  return parts;
}

void find_secrets_of_scalar(SecretValue& value) {
  const std::string& text = value.node->text;
  if (value.form == SecretForm::kRequest || value.form == SecretForm::kHeaders) {
    value.parts = value.form == SecretForm::kRequest ? secrets_of_request(text) : secrets_of_header(text);
    return add_free_parts(named_secrets_of_request(text), value);
  }
  if (value.form == SecretForm::kVariables || value.form == SecretForm::kSettings)
    value.parts = secrets_of_pair(text, value.form == SecretForm::kVariables);
  add_free_parts(secrets::credentials_in(text), value);
}

/// `values` are the arguments. What a name shows comes first, because the variable that can supply it has that name.
void find_secrets_of_command(std::span<SecretValue> values) {
  std::vector<std::string> arguments;
  for (const SecretValue& value : values) arguments.push_back(value.node->text);
  const std::vector<std::vector<secrets::SecretPart>> placed = secrets_of_command(arguments);
  for (size_t i = 0; i < values.size(); ++i) {
    const std::string& text = arguments[i];
    // `mysql -psecret` names nothing.
    const bool after_option = i > 0 && arguments[i - 1].starts_with('-') &&
                              (placed[i - 1].empty() || placed[i - 1].front().secrecy != secrets::Secrecy::kCredential);
    if (after_option && secrets::names_credential(arguments[i - 1]) && !text.starts_with("--") && !text.empty())
      values[i].parts = {{0, text.size(), arguments[i - 1]}};
    std::vector<secrets::SecretPart> named = secrets::credentials_in(text);
    // A place wins where it holds more than the name showed, as a header with several cookies does.
    std::erase_if(named, [&](const secrets::SecretPart& part) {
      return ranges::any_of(placed[i], [&](const secrets::SecretPart& other) {
        return other.begin < part.begin && part.begin < other.begin + other.size;
      });
    });
    add_free_parts(named, values[i]);
    add_free_parts(placed[i], values[i]);
  }
}

void collect_secret_values(Node& node, const std::string& key, std::vector<SecretValue>& values) {
  for (Node::Entry& entry : node.entries)
    collect_secret_values(entry.value, key.empty() ? entry.key : fmt::format("{}.{}", key, entry.key), values);
  const SecretForm form = secret_form_of(key);
  if (form == SecretForm::kNone) return;
  std::vector<SecretValue> own;
  for (Node& item : node.kind == Node::Kind::kList ? std::span<Node>(node.items) : std::span<Node>(&node, 1))
    if (!item.text.empty()) own.push_back({&item, key, {}, form});
  if (form == SecretForm::kCommand)
    find_secrets_of_command(own);
  else
    std::ranges::for_each(own, find_secrets_of_scalar);
  values.insert(values.end(), own.begin(), own.end());
}

/// A value that was hidden must be restored, whichever rule or release hid it.
void add_hidden_parts(SecretValue& value) {
  const std::string& text = value.node->text;
  for (size_t at = text.find(kHiddenValue); at != std::string::npos; at = text.find(kHiddenValue, at + 1))
    add_free_parts({{at, kHiddenValue.size(), "argument"}}, value);
}

/// An argument such as `-w VALUE` is a secret if another place shows that its value is a credential.
void add_repeated_secrets(std::vector<SecretValue>& values) {
  std::vector<std::string> known;
  for (const SecretValue& value : values)
    for (const secrets::SecretPart& part : value.parts)
      if (secrets::names_credential(part.name)) known.push_back(value.text_of(part));
  for (size_t i = 1; i < values.size(); ++i) {
    if (!values[i].parts.empty() || values[i].key != values[i - 1].key) continue;
    const std::string& text = values[i].node->text;
    for (const size_t begin : {text.find('=') + 1, size_t{0}})
      if (ranges::count(known, text.substr(begin)) > 0) values[i].parts = {{begin, text.size() - begin, "argument"}};
  }
}

/// "WAVETANK_DB_PASSWORD" for "--db-password".
std::string variable_of_argument(std::string_view name) {
  std::string variable = "WAVETANK_";
  for (const unsigned char c : name.substr(std::min(name.find_first_not_of('-'), name.size())))
    variable += std::isalnum(c) != 0 ? static_cast<char>(std::toupper(c)) : '_';
  return variable;
}

}  // namespace

std::string SecretValue::hidden() const {
  std::string text = node->text;
  for (size_t i = parts.size(); i-- > 0;) text.replace(parts[i].begin, parts[i].size, kHiddenValue);
  return text;
}

std::vector<SecretValue> secret_values_in(Node& node, const std::string& key) {
  std::vector<SecretValue> values = possible_secret_values_in(node, key);
  std::erase_if(values, [](const SecretValue& value) { return value.parts.empty(); });
  return values;
}

std::vector<SecretValue> possible_secret_values_in(Node& node, const std::string& key) {
  std::vector<SecretValue> values;
  collect_secret_values(node, key, values);
  add_repeated_secrets(values);
  std::ranges::for_each(values, add_hidden_parts);
  // Two processes can have different values under one name.
  std::map<std::string, int> uses;
  for (SecretValue& value : values)
    for (secrets::SecretPart& part : value.parts) {
      if (value.form != SecretForm::kVariables) part.name = variable_of_argument(part.name);
      if (const int number = ++uses[part.name]; number > 1) part.name += fmt::format("_{}", number);
    }
  return values;
}

void hide_secrets_in_excerpts(Document& scenario) {
  for (const SecretValue& value : secret_values_in(scenario.root)) {
    const auto first = static_cast<size_t>(value.node->line - 1);
    for (const secrets::SecretPart& part : value.parts)
      if (first < scenario.lines.size() && value.text_of(part) != kHiddenValue &&
          (part.secrecy != secrets::Secrecy::kSetting || part.size >= kShortestMaskedSetting)) {
        std::string& line = scenario.lines[first];
        const size_t at = line.find(value.text_of(part), static_cast<size_t>(value.node->column - 1) + part.begin);
        if (at != std::string::npos) line.replace(at, part.size, part.size, '*');
      }
  }
}

}  // namespace wavetank::harness

// A value is copied only if its name and its form show that it is no secret, because a draft is meant to be committed.
#include "program/tester/compose_services.h"

#include <algorithm>
#include <cctype>
#include <filesystem>
#include <set>

#include "env/text.h"
#include "io/config/resource.h"
#include "io/config/shell.h"
#include "io/secrets/setting_secrets.h"
#include "scenarios/text/drafts.h"
#include "scenarios/text/secret_values.h"

namespace wavetank::cli {
namespace {

using config::field_at;
using scenarios::Node;
using ComposeVariables = std::map<std::string, std::string>;

/// Stands for `$$` while a single dollar sign still begins a variable.
constexpr std::string_view kLiteralDollar = "\x01";
constexpr size_t kShortestRepeatedSecret = 4;

bool is_variable_character(char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_'; }

/// `DB_USER` is no secret, but `ADMIN_PIN` and `AWS_ACCESS_KEY_ID` may be.
bool may_name_secret(const std::string& name) {
  const std::vector<std::string> words = secrets::words_of_name(name);
  return secrets::may_precede_secret(name) ||
         (secrets::may_be_secret_setting(name) && !is_among(words.back(), "user username serializer deserializer"));
}

size_t closing_brace(std::string_view text, size_t open) {
  int depth = 0;
  for (size_t at = open; at < text.size(); ++at) {
    depth += text[at] == '{' ? 1 : text[at] == '}' ? -1 : 0;
    if (depth == 0) return at;
  }
  return text.size();
}

/// A variable without a default stays, as `${NAME}`. So does one that may be a secret, unless `with_secrets`.
std::string with_defaults(const std::string& written, bool with_secrets = false) {
  std::string text = replaced(written, "$$", kLiteralDollar);
  for (size_t at = text.find('$'); at != std::string::npos; at = text.find('$', at)) {
    const bool braced = text.compare(at, 2, "${") == 0;
    const size_t begin = at + (braced ? 2 : 1);
    size_t name_end = begin;
    while (name_end < text.size() && is_variable_character(text[name_end])) ++name_end;
    const size_t end = braced ? closing_brace(text, at + 1) : name_end;
    const std::string name = text.substr(begin, name_end - begin);
    std::string rest = text.substr(name_end, end - name_end);
    if (rest.starts_with(':')) rest.erase(0, 1);
    const bool has_default = rest.starts_with('-') && (with_secrets || !may_name_secret(name));
    std::string value = has_default ? rest.substr(1) : rest.starts_with('+') ? "" : "${" + name + "}";
    if (name.empty()) value = kLiteralDollar;
    text.replace(at, name.empty() ? 1 : end - at + (braced ? 1 : 0), value);
    if (!has_default) at += value.size();  // a default may have further variables
  }
  return text;
}

std::string with_blanks_for_variables(std::string text) {
  while (const std::optional<std::string> name = between(text, "${", "}"))
    text = replaced(text, "${" + *name + "}", scenarios::draft_blank("the value of " + *name));
  return replaced(text, kLiteralDollar, "$");
}

std::string without_parts(std::string text, const std::vector<secrets::SecretPart>& parts) {
  for (auto part = parts.rbegin(); part != parts.rend(); ++part)
    text.replace(part->begin, part->size, scenarios::draft_blank("a secret"));
  return text;
}

/// Of the list form and of the map form. A variable without a value refers to itself.
ComposeVariables variables_in(const Node& service) {
  ComposeVariables variables;
  const Node& environment = field_at(service, "environment");
  for (const Node::Entry& entry : environment.entries)
    variables[entry.key] = entry.value.kind == Node::Kind::kNull ? "${" + entry.key + "}" : entry.value.text;
  for (const Node& item : environment.items) {
    const size_t equals = item.text.find('=');
    const std::string name = stripped(item.text.substr(0, equals));
    variables[name] = equals == std::string::npos ? "${" + name + "}" : item.text.substr(equals + 1);
  }
  variables.erase("");
  return variables;
}

/// The leading digits; 0 if there are none, or too many.
uint32_t leading_number(const std::string& text) {
  const std::string digits = text.substr(0, text.find_first_not_of("0123456789"));
  return digits.empty() || digits.size() > 5 ? 0 : static_cast<uint32_t>(std::stoul(digits));
}

/// From "80", "127.0.0.1:5000:80/tcp", "8000-8010:9000-9010" or {target: 80}.
uint32_t first_tcp_port(const Node& service) {
  for (const char* key : {"ports", "expose"})
    for (const Node& item : field_at(service, key).items) {
      const std::string text = with_defaults(item.kind == Node::Kind::kMap ? field_at(item, "target").text : item.text);
      const uint32_t port = leading_number(text.substr(text.rfind(':') + 1));
      if (port != 0 && port <= UINT16_MAX && !text.ends_with("/udp") && field_at(item, "protocol").text != "udp")
        return port;
    }
  return 0;
}

std::string product_of(const Node& service) {
  if (service.find("build") != nullptr) return {};
  std::string image = with_defaults(field_at(service, "image").text);
  image = image.substr(0, image.find('@'));
  image.erase(0, image.rfind('/') + 1);
  return lower_case(image.substr(0, image.find(':')));
}

std::string build_folder_of(const Node& service) {
  const Node& build = field_at(service, "build");
  const std::string context =
      with_defaults(build.kind == Node::Kind::kMap ? field_at(build, "context").text : build.text);
  if (mentions_any(context, {"://", "@"})) return {};
  const std::string folder = std::filesystem::path(context).lexically_normal().string();
  return folder == "." ? "" : with_blanks_for_variables(folder);
}

std::vector<std::string> hosts_of(const Node::Entry& service) {
  std::vector<std::string> hosts{service.key};
  const auto add = [&](const Node& node) {
    const std::string host = with_defaults(node.text);
    if (!host.empty() && std::ranges::count(hosts, host) == 0) hosts.push_back(host);
  };
  for (const char* key : {"container_name", "hostname"}) add(field_at(service.value, key));
  for (const Node::Entry& network : field_at(service.value, "networks").entries)
    std::ranges::for_each(field_at(network.value, "aliases").items, add);
  return hosts;
}

std::vector<std::string> dependencies_of(const Node& service) {
  std::vector<std::string> names;
  for (const char* key : {"depends_on", "links"}) {
    for (const Node& item : field_at(service, key).items) names.push_back(item.text.substr(0, item.text.find(':')));
    for (const Node::Entry& entry : field_at(service, key).entries) names.push_back(entry.key);
  }
  return names;
}

class ComposeReader {
 public:
  explicit ComposeReader(const Node& root) : services_(field_at(root, "services")) {
    for (const Node::Entry& service : services_.entries) {
      for (const std::string& host : hosts_of(service)) hosts_.insert(host);
      for (const auto& [name, value] : variables_in(service.value)) note_variable(name, with_defaults(value, true));
    }
    // A password such as `postgres` is also the name of a host or a user.
    std::erase_if(secrets_, [&](const std::string& secret) {
      return secret.size() < kShortestRepeatedSecret || secret.starts_with('$') || hosts_.contains(secret) ||
             names_.contains(secret);
    });
  }

  std::vector<ComposeService> run() {
    for (const Node::Entry& service : services_.entries) add(service);
    return std::move(ordered_);
  }

 private:
  void note_variable(const std::string& name, const std::string& value) {
    if (secrets::names_credential(name))
      secrets_.insert(value);
    else if (mentions_any(lower_case(name), {"_user", "_db", "_database"}))
      names_.insert(value);
    for (const secrets::SecretPart& part : secrets::credentials_in(value))
      secrets_.insert(value.substr(part.begin, part.size));
  }

  void add(const Node::Entry& entry) {
    if (!begun_.insert(entry.key).second) return;
    ComposeService service = read(entry);
    for (const Node::Entry& other : services_.entries)
      if (std::ranges::count(service.dependencies, other.key) != 0) add(other);
    ordered_.push_back(std::move(service));
  }

  ComposeService read(const Node::Entry& entry) const {
    const Node& node = entry.value;
    ComposeService service{.name = entry.key,
                           .product = product_of(node),
                           .directory = build_folder_of(node),
                           .hosts = hosts_of(entry),
                           .command = command_of(node),
                           .has_entrypoint = node.find("entrypoint") != nullptr,
                           .port = first_tcp_port(node),
                           .dependencies = dependencies_of(node)};
    for (const auto& [name, written] : variables_in(node)) {
      if (const std::string value = with_defaults(written); value == "${" + name + "}" && !mentions(written, "-"))
        service.inherited.push_back(name);
      else
        service.environment[name] = public_value(name, value);
    }
    for (const char* key : {"env_file", "extends", "secrets", "configs"})
      if (node.find(key) != nullptr) service.unread.emplace_back(key);
    for (const char* key : {"scale", "deploy.replicas"})
      service.replicas = std::max(service.replicas, leading_number(with_defaults(field_at(node, key).text)));
    service.has_init_scripts = std::ranges::any_of(field_at(node, "volumes").items, [](const Node& volume) {
      return mentions(volume.text + field_at(volume, "target").text, "/docker-entrypoint-initdb.d");
    });
    return service;
  }

  /// Also hides the secrets of other places, where one stands as a word of its own.
  std::string finished(std::string text) const {
    const std::string blank = scenarios::draft_blank("a secret");
    for (const std::string& secret : secrets_)
      for (size_t at = text.find(secret); at != std::string::npos; at = text.find(secret, at)) {
        const size_t end = at + secret.size();
        const bool is_word = (at == 0 || !secrets::is_option_character(text[at - 1])) &&
                             (end == text.size() || (!secrets::is_option_character(text[end]) && text[end] != '='));
        const bool is_new = is_word && !(mentions(blank, secret) && text.compare(end, 1, ">") == 0);
        if (is_new) text.replace(at, secret.size(), blank);
        at += is_new ? blank.size() : secret.size();
      }
    return with_blanks_for_variables(std::move(text));
  }

  /// Whether a value is the name or the URL of another service, with no parameter that may be an unnoticed secret.
  bool is_local_address(const std::string& value) const {
    const size_t scheme = value.find("://");
    if (scheme == std::string::npos) return hosts_.contains(value);
    const std::vector<std::string> parts = words_of(value.substr(scheme + 3), "?&;");
    if (parts.empty() || mentions(value, " ")) return false;
    const std::string host = parts.front().substr(parts.front().rfind('@') + 1);
    return hosts_.contains(host.substr(0, host.find_first_of(":/"))) &&
           std::none_of(parts.begin() + 1, parts.end(), [](const std::string& parameter) {
             const std::string name = parameter.substr(0, parameter.find('='));
             return may_name_secret(name) && !secrets::names_credential(name);
           });
  }

  std::string public_value(const std::string& name, const std::string& value) const {
    // The rule for settings takes any text that begins with a variable for harmless.
    const std::string literal = value.starts_with("${") ? value.substr(value.find('}') + 1) : value;
    const bool is_secret =
        secrets::names_credential(name) ||
        (!is_local_address(value) && (may_name_secret(name) || secrets::secrecy_of_setting(name, literal)));
    if (is_secret && !value.empty() && !is_among(lower_case(value), "true false yes no"))
      return scenarios::draft_blank("the value of " + name + ", which may be a secret");
    return finished(without_parts(value, secrets::credentials_in(value)));
  }

  std::vector<std::string> command_of(const Node& service) const {
    Node list{.kind = Node::Kind::kList};
    const auto add = [&](std::string word) {
      list.items.push_back({.kind = Node::Kind::kScalar, .text = std::move(word)});
    };
    for (const char* key : {"entrypoint", "command"}) {
      const Node& words = field_at(service, key);
      std::ranges::for_each(config::split_arguments(with_defaults(words.text)), add);
      for (const Node& word : words.items) add(with_defaults(word.text));
    }
    for (const scenarios::SecretValue& secret : scenarios::secret_values_in(list, "workers.command"))
      secret.node->text = without_parts(secret.node->text, secret.parts);
    std::vector<std::string> command;
    command.reserve(list.items.size());
    for (const Node& word : list.items) command.push_back(finished(word.text));
    return command;
  }

  const Node& services_;
  std::set<std::string> hosts_;
  std::set<std::string> names_;  // of users and databases
  std::set<std::string> secrets_;
  std::set<std::string> begun_;
  std::vector<ComposeService> ordered_;
};

}  // namespace

std::vector<ComposeService> compose_services(const Node& root) { return ComposeReader(root).run(); }

}  // namespace wavetank::cli

// A known image becomes a service or Wavetank's Kafka, and any other becomes a program.
#include "program/tester/compose_draft.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <set>

#include "env/escape.h"
#include "env/text.h"
#include "program/tester/compose_services.h"
#include "real/application/known_images.h"
#include "real/spec/application.h"
#include "scenarios/text/drafts.h"
#include "scenarios/text/name.h"
#include "scenarios/text/sources.h"

namespace wavetank::cli {
namespace {

using real::kKnownImages;
using real::KnownImage;
using scenarios::draft_blank;

constexpr std::string_view kDraftComment =
    "# A draft from a Compose file. Replace each <fill in: …>, and remove the programs that the test does not need.\n"
    "# No container is started: each command runs on this machine, in its `directory`, so adapt the paths of images.\n"
    "# `wavetank explain application` lists the keys.\n";
constexpr std::string_view kKafkaImages = "kafka kafka-native cp-kafka cp-server confluent-local redpanda";
constexpr std::string_view kRegistryImages = "cp-schema-registry schema-registry";
constexpr std::string_view kReservedNames =
    "worker workers broker brokers controller coordinator client console kafka all rest here localhost setup";

const KnownImage* known_image_of(const ComposeService& service) {
  const auto* const found = std::ranges::find_if(kKnownImages, [&](const KnownImage& each) {
    return !service.product.empty() && is_among(service.product, each.images);
  });
  return found == std::end(kKnownImages) ? nullptr : found;
}

bool has_kafka_image(const ComposeService& service) {
  return !service.product.empty() && is_among(service.product, kKafkaImages);
}

/// A server's image often runs its client once, to create topics or tables.
bool runs_only_client(const ComposeService& service) {
  const std::string command = fmt::format("{}", fmt::join(service.command, " "));
  return (has_kafka_image(service) || known_image_of(service) != nullptr) && service.port == 0 &&
         mentions_any(command, {"kafka-topics", "kafka-console", "rpk topic", "psql ", "mysql -", "mariadb -",
                                "redis-cli", "rabbitmqadmin", "pulsar-admin"});
}

std::string flow_list(std::vector<std::string> texts) {
  for (std::string& text : texts) text = escape::yaml(text);
  return fmt::format("[{}]", fmt::join(texts, ", "));
}

/// From `--name value`, `--name=value` and `-c name=value`. A blank stands for any other command.
std::vector<std::string> properties_of(const ComposeService& service, const KnownImage& image) {
  const std::vector<std::string>& words = service.command;
  if (words.empty()) return {};
  const bool names_server = is_among(std::filesystem::path(words.front()).filename().string(), image.servers);
  std::vector<std::string> properties;
  bool is_understood = !image.servers.empty();
  for (size_t i = names_server ? 1 : 0; i < words.size() && is_understood; ++i) {
    if (words[i] == "-c" && i + 1 < words.size()) {
      properties.push_back(words[++i]);
    } else if (words[i].starts_with("--")) {
      properties.push_back(words[i].substr(2));
    } else if (!properties.empty() && !words[i].starts_with('-')) {
      properties.back() += (mentions(properties.back(), "=") ? " " : "=") + words[i];
    } else {
      is_understood = false;
    }
  }
  if (!is_understood) return {draft_blank("NAME=VALUE for the settings in its Compose command that matter")};
  for (std::string& property : properties)
    if (!mentions(property, "=")) property += "=1";
  // The recipe decides where its server listens and stores, and MariaDB lacks MySQL's ways to log in.
  std::erase_if(properties, [](const std::string& property) {
    return is_among(letters_of(property.substr(0, property.find('='))),
                    "port bind bindaddress dir datadir defaultauthenticationplugin mysqlnativepassword");
  });
  return properties;
}

/// What the image would create at its first start, and the recipe does not.
std::vector<std::string> initial_objects_of(const ComposeService& service) {
  std::vector<std::string> objects;
  const auto add = [&](std::string_view kind, std::string_view variables, std::string_view usual) {
    for (const auto& [name, value] : service.environment)
      if (is_among(name, variables) && value != usual)
        objects.push_back(mentions_any(value, {"<", ">"}) ? fmt::format("its {}", kind)
                                                          : fmt::format("the {} {}", kind, value));
  };
  add("user", "POSTGRES_USER POSTGRESQL_USERNAME", "postgres");
  add("database", service.environment.contains("POSTGRES_DB") ? "POSTGRES_DB" : "POSTGRES_USER POSTGRESQL_DATABASE",
      "postgres");
  add("database", "MYSQL_DATABASE MARIADB_DATABASE", "test");
  if (service.has_init_scripts) objects.emplace_back("what its init scripts create");
  return objects;
}

/// What the recipe's own clients need to reach the application's data.
std::vector<std::string> client_variables_of(const ComposeService& service,
                                             const std::vector<std::string>& properties) {
  std::vector<std::string> variables;
  for (const char* name : {"POSTGRES_DB", "POSTGRESQL_DATABASE", "POSTGRES_USER"})
    if (const auto found = service.environment.find(name); found != service.environment.end()) {
      if (found->second != "postgres") variables.push_back("PGDATABASE=" + found->second);
      break;
    }
  for (const auto& [name, value] : service.environment)
    if (is_among(name, "RABBITMQ_DEFAULT_USER RABBITMQ_DEFAULT_PASS RABBITMQ_DEFAULT_VHOST"))
      variables.push_back(fmt::format("{}={}", name, value));
  if (std::ranges::any_of(properties, [](const std::string& each) { return each.starts_with("requirepass="); }))
    variables.push_back("REDISCLI_AUTH=" + draft_blank("the value of requirepass"));
  return variables;
}

class ComposeDraft {
 public:
  explicit ComposeDraft(std::vector<ComposeService> services) : all_(std::move(services)) {
    for (const ComposeService& service : all_) {
      if (runs_only_client(service))
        setup_.push_back(fmt::format("what {} creates", scenarios::as_scenario_name(service.name)));
      else if (has_kafka_image(service))
        add_broker(service);
      else if (!service.product.empty() && is_among(service.product, kRegistryImages))
        add_registry(service);
      else if (const KnownImage* const image = known_image_of(service))
        add_service(service, *image);
      else
        add_program(service);
    }
  }

  std::string text(const std::string& name) const {
    std::string text = fmt::format("{}version: 2\nname: {}\nsystem: application\n", kDraftComment, escape::yaml(name));
    if (!inherited_.empty())
      text += fmt::format("inherit_env: {}\n", flow_list({inherited_.begin(), inherited_.end()}));
    text += kafka();
    if (!services_.empty()) text += "services:\n" + services_;
    if (!setup_.empty())
      text += fmt::format("setup:\n  command: {}\n",
                          flow_list({draft_blank(fmt::format("a command that creates {}", fmt::join(setup_, "; ")))}));
    text += "programs:\n" + programs_;
    if (programs_.empty())
      text += fmt::format("  app:\n    command: {}\n", flow_list({draft_blank("the command of your application")}));
    return text + inputs() + outputs();
  }

 private:
  /// A name that a fault can select, and that no other role has.
  std::string take_role(const ComposeService& service, bool is_program) {
    std::string base = scenarios::as_scenario_name(service.name);
    if (base.empty() || (is_among(base, kReservedNames) && !(is_program && base == "worker")))
      base += base.empty() ? "app" : "-app";
    const auto clashes = [&](const std::string& name) {
      return std::ranges::any_of(roles_, [&](const std::string& other) {
        const auto selects = [](const std::string& one, const std::string& role) {
          return is_one_of(one, {role, role + "s", role + "-1", role + "-2"});
        };
        return selects(name, other) || selects(other, name);
      });
    };
    while (clashes(base)) base += "-b";
    return roles_.emplace_back(std::move(base));
  }

  /// The line for the names of a service that its role lacks; "" if there are none.
  std::string addresses(const ComposeService& service, const std::string& role, uint32_t port) {
    std::vector<std::string> all;
    for (const std::string& host : service.hosts)
      if (const std::string address = fmt::format("{}:{}", host, port);
          host != role && real::parse_alias(address) && taken_.insert(address).second)
        all.push_back(address);
    return all.empty() ? "" : fmt::format("    addresses: {}\n", flow_list(all));
  }

  void add_broker(const ComposeService& service) {
    std::string listeners = fmt::format("{} ", fmt::join(service.command, " "));
    bool is_controller = false;
    for (const auto& [name, value] : service.environment) {
      if (name.ends_with("ADVERTISED_LISTENERS")) listeners += value + " ";
      is_controller |= name.ends_with("PROCESS_ROLES") && value == "controller";
    }
    if (is_controller) return;
    brokers_ += service.replicas;
    for (const std::string& host : service.hosts) listeners += fmt::format("://{}:9092 ", host);
    for (const std::string& word : words_of(listeners, ", \n"))
      if (const size_t scheme = word.find("://"); scheme != std::string::npos)
        if (const std::string address = word.substr(scheme + 3);
            real::parse_alias(address) && !address.starts_with("0.0.0.0") &&
            !is_among(address, "kafka:9092 localhost:9092 127.0.0.1:9092"))
          broker_addresses_.insert(address);
  }

  void add_registry(const ComposeService& service) {
    const std::string role = take_role(service, false);
    const uint32_t port = service.port != 0 ? service.port : 8081;
    services_ += fmt::format("  {}:\n    schema_registry: true\n    port: {}\n{}", escape::yaml(role), port,
                             addresses(service, role, port));
  }

  /// Wavetank's Kafka needs no ZooKeeper.
  bool serves_only_kafka(const ComposeService& zookeeper) const {
    const auto uses_it = [&](const ComposeService& other) {
      const auto names_it = [&](const auto& variable) { return mentions(variable.second, zookeeper.name + ":"); };
      return other.product.empty() && std::ranges::any_of(other.environment, names_it);
    };
    return std::ranges::any_of(all_, has_kafka_image) && std::ranges::none_of(all_, uses_it);
  }

  void add_service(const ComposeService& service, const KnownImage& image) {
    if (image.may_serve_kafka && serves_only_kafka(service)) return;
    const std::string role = take_role(service, false);
    services_ +=
        fmt::format("  {}:\n    use: {}\n{}", escape::yaml(role), image.recipe, addresses(service, role, image.port));
    const std::vector<std::string> properties = properties_of(service, image);
    if (!properties.empty()) services_ += fmt::format("    properties: {}\n", flow_list(properties));
    if (const std::vector<std::string> variables = client_variables_of(service, properties); !variables.empty())
      services_ += fmt::format("    env: {}\n", flow_list(variables));
    if (const std::vector<std::string> objects = initial_objects_of(service); !objects.empty())
      setup_.push_back(fmt::format("{} in {}", fmt::join(objects, " and "), role));
    if (!image.results.empty() && (store_image_ == nullptr || &image < store_image_))
      std::tie(store_, store_image_) = std::pair(role, &image);
  }

  void add_program(const ComposeService& service) {
    const std::string role = take_role(service, true);
    std::vector<std::string> command = service.command;
    // Options alone are for the entry point of the image.
    if (command.empty() || (!service.has_entrypoint && command.front().starts_with('-')))
      command.insert(command.begin(), draft_blank(fmt::format("the command that starts {} on this machine", role)));
    programs_ += fmt::format("  {}:\n    command: {}\n", escape::yaml(role), flow_list(command));
    if (!service.directory.empty()) programs_ += fmt::format("    directory: {}\n", escape::yaml(service.directory));
    if (service.replicas > 1) programs_ += fmt::format("    count: {}\n", service.replicas);
    if (service.port != 0)
      programs_ += fmt::format("    port: {}\n{}", service.port, addresses(service, role, service.port));
    if (!service.environment.empty() || !service.unread.empty()) programs_ += "    env:\n";
    for (const auto& [name, value] : service.environment)
      programs_ += fmt::format("      - {}\n", escape::yaml(fmt::format("{}={}", name, value)));
    for (const std::string& key : service.unread)
      programs_ += fmt::format("      - {}\n",
                               escape::yaml(draft_blank(fmt::format("NAME=VALUE for what its `{}` supplies", key))));
    inherited_.insert(service.inherited.begin(), service.inherited.end());
    if (service.port != 0 && service.product.empty() && server_.empty())
      server_ = fmt::format("http://{}:{}/", role, service.port);
  }

  std::string kafka() const {
    if (brokers_ == 0) return "kafka: {enabled: false}\n";
    std::string keys = brokers_ > 1 ? fmt::format("  brokers: {}\n", brokers_) : "";
    if (!broker_addresses_.empty())
      keys += fmt::format("  addresses: {}\n", flow_list({broker_addresses_.begin(), broker_addresses_.end()}));
    return keys.empty() ? "# Kafka answers at kafka:9092 and localhost:9092.\n" : "kafka:\n" + keys;
  }

  std::string inputs() const {
    std::string text = fmt::format("inputs:\n  {}:\n    file: {}\n    unique: {}\n",
                                   brokers_ > 0 ? escape::yaml(draft_blank("the topic of the input")) : "requests",
                                   escape::yaml(draft_blank("a file with some input records, one in each line")),
                                   escape::yaml(draft_blank("the field that identifies a record")));
    if (brokers_ > 0) return text;
    if (!server_.empty())
      return text + fmt::format("    http: {}\n", escape::yaml(server_ + draft_blank("the path that takes a record")));
    return text + fmt::format("    command: {}\n",
                              flow_list({draft_blank("a command that sends the record on its standard input")}));
  }

  std::string outputs() const {
    if (store_image_ != nullptr)
      return fmt::format("outputs:\n  results:\n    service: {}\n    query: {}\n", escape::yaml(store_),
                         escape::yaml(draft_blank(fmt::format("the {} with the results", store_image_->results))));
    if (brokers_ > 0) return "# The topics that the programs write are the outputs.\n";
    return fmt::format("outputs:\n  results:\n    command: {}\n",
                       flow_list({draft_blank("a command that prints all results")}));
  }

  std::vector<ComposeService> all_;
  std::vector<std::string> roles_;
  std::set<std::string> taken_;  // addresses
  std::string services_;         // lines, like `programs_`
  std::string programs_;
  std::vector<std::string> setup_;  // what it must create
  std::set<std::string> inherited_;
  uint32_t brokers_ = 0;
  std::set<std::string> broker_addresses_;
  std::string server_;  // the URL of the first built program with a port
  std::string store_;   // the service that most likely has the results
  const KnownImage* store_image_ = nullptr;
};

}  // namespace

std::string draft_from_compose(const std::string& path) {
  std::error_code ignored;
  if (!std::filesystem::is_regular_file(path, ignored)) return {};  // a pipe can be read only once
  const scenarios::Document file = scenarios::parse_document(path, scenarios::read_scenario_file(path).value_or(""));
  if (!scenarios::is_compose_file(file.root)) return {};
  const scenarios::Node* const project = file.root.find("name");
  const std::string name = scenarios::as_scenario_name(
      project != nullptr && !mentions(project->text, "$")
          ? project->text
          : std::filesystem::absolute(path).lexically_normal().parent_path().filename().string());
  return ComposeDraft(compose_services(file.root)).text(name.empty() ? "application" : name);
}

}  // namespace wavetank::cli

// The services of a Compose file, as far as a scenario can use them. No secret's value is among them.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "scenarios/text/document.h"

namespace wavetank::cli {

/// A secret, and a variable without a default, are blanks as by scenarios::draft_blank().
struct ComposeService {
  std::string name;
  std::string product;             ///< the image without its registry, owner and tag; "" if it is built, or unknown
  std::string directory;           ///< the context of its build, if that is a folder
  std::vector<std::string> hosts;  ///< its name, and the others under which it is reached
  std::vector<std::string> command;
  bool has_entrypoint = false;
  std::map<std::string, std::string> environment;
  std::vector<std::string> inherited;  ///< the variables that it takes from the user's shell
  std::vector<std::string> unread;     ///< the keys that add settings from elsewhere, such as `env_file`
  uint32_t port = 0;                   ///< the first TCP port inside the container; 0: none
  uint32_t replicas = 1;
  bool has_init_scripts = false;  ///< a volume is mounted at /docker-entrypoint-initdb.d
  std::vector<std::string> dependencies;
};

/// Each comes after its dependencies. Variables get their defaults; neither the environment nor another file is read.
std::vector<ComposeService> compose_services(const scenarios::Node& root);

}  // namespace wavetank::cli

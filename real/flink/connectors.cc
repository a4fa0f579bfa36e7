// Each of Flink's jars has a pom.properties in a folder with its name, which also survives shading.
#include "real/flink/connectors.h"

#include <map>
#include <sstream>

#include "real/kafka/jar.h"

namespace wavetank::real {

std::vector<scenarios::ClientFact> flink_connectors_in(const std::vector<std::string>& jars) {
  constexpr std::string_view kFolder = "META-INF/maven/org.apache.flink/";
  constexpr std::string_view kFile = "/pom.properties";
  constexpr std::string_view kVersion = "version=";
  std::map<std::string, std::string> versions;
  for (const std::string& jar : jars)
    for (const JarEntry& entry : read_jar(jar, kFolder, kFile).value_or(std::vector<JarEntry>())) {
      const std::string name = entry.name.substr(kFolder.size(), entry.name.size() - kFolder.size() - kFile.size());
      if (name.find("connector-") == std::string::npos || name == "flink-connector-base") continue;
      std::istringstream properties(entry.text);
      for (std::string word; properties >> word;)
        if (word.starts_with(kVersion)) versions.try_emplace(name, word.substr(kVersion.size()));
    }
  std::vector<scenarios::ClientFact> facts;
  for (const auto& [name, version] : versions) facts.push_back({name, version});
  return facts;
}

}  // namespace wavetank::real

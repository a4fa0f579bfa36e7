// Properties: a real system's settings by name, with their places, and which of them the import has accounted for.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "import/choices.h"
#include "systems/keys/real_keys.h"

namespace wavetank::imports {

/// Its value may be a secret. It reaches an output only after conversion to a number or to one of a key's words.
struct Property {
  std::string key;  ///< as the file spells it
  std::string value;
  std::string place;         ///< "streams.properties:4", safe to print
  std::string unknown = {};  ///< why the value is not known: "is not a literal"
  bool assumed = false;      ///< the value is the default of a placeholder

  Basis basis() const { return assumed ? Basis::kGuessed : Basis::kRead; }
  std::string from() const;
};

class Properties {
 public:
  /// Replaces an earlier value.
  void set(const std::string& name, Property property) { values_[name] = std::move(property); }
  void add(const Property& property) { set(property.key, property); }
  void erase(const std::string& name) { values_.erase(name); }

  /// The first of `names` that is set.
  std::optional<Property> find(const std::vector<std::string>& names) const;
  /// The same, and the caller accounts for all of `names`.
  std::optional<Property> take(const std::vector<std::string>& names);
  const std::map<std::string, Property>& all() const { return values_; }
  /// Those that nobody has taken.
  std::vector<Property> remaining() const;

 private:
  std::map<std::string, Property> values_;
  std::set<std::string> taken_;
};

/// Resolves `${NAME}`, `${NAME:default}` and `${NAME:-default}` from `environment` and `others`, never from the
/// environment of this process. A placeholder without a value makes the property unknown.
Property resolved(Property property, const Properties& environment, const Properties& others);

/// Chooses `row.ours` from `property`. A value that is unknown or malformed is asked for.
void import_property(const keys::RealKey& row, const Property& property, Choices& choices);
/// Imports every setting in the system's key table that belongs in a configuration file and takes effect.
void import_table(std::string_view system, Properties& properties, Choices& choices);
/// Names the properties that nobody has taken. Those that match one of the patterns `families` are named by it.
void name_remaining(std::string_view title, const Properties& properties, std::span<const char* const> families,
                    Choices& choices);

}  // namespace wavetank::imports

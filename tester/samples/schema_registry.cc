// Paths and error codes are those of Confluent's server, without the GUIDs and associations of its version 8.
#include "tester/samples/schema_registry.h"

#include <fmt/format.h>

#include <boost/algorithm/string/case_conv.hpp>
#include <nlohmann/json.hpp>
#include <sstream>

#include "base/io/records/text/columns.h"
#include "base/io/secrets/url.h"
#include "base/limits.h"
#include "base/text.h"
#include "tester/kafka/wire.h"
#include "tester/samples/schema_checks.h"
#include "wavetank/hash.h"

namespace wavetank::tester {
namespace {

using RegistryJson = nlohmann::json;

/// The first three digits of `code` are the HTTP status.
RegistryJson registry_error(int code, const std::string& message) {
  return {{"error_code", code}, {"message", message}};
}

RegistryJson parse_registry_json(const std::string& text) {
  return RegistryJson::parse(text, [](int depth, auto /*event*/, const RegistryJson& /*value*/) {
    if (static_cast<uint64_t>(depth) > limits::kNesting) throw std::invalid_argument("it is nested too deeply");
    return true;
  });
}

/// Clients print one schema in different ways: with full names or namespaces, and `"int"` or `{"type": "int"}`.
void canonicalize_avro(RegistryJson& type, std::string space) {
  if (type.is_object() && type.size() == 1 && type.contains("type")) type = RegistryJson(type["type"]);
  if (type.is_string() && type.get<std::string>().starts_with(space + "."))
    type = type.get<std::string>().substr(space.size() + 1);
  for (size_t i = 0; type.is_array() && i < type.size(); ++i) canonicalize_avro(type[i], space);
  if (type.contains("name")) {
    const std::string name = type["name"];
    const size_t dot = name.rfind('.');
    if (type["namespace"].is_string()) space = type["namespace"];
    if (dot != std::string::npos) space = name.substr(0, dot);
    type["namespace"] = space;
    type["name"] = name.substr(dot + 1);
  }
  for (const char* part : {"items", "values"})
    if (type.contains(part)) canonicalize_avro(type[part], space);
  if (type.contains("fields"))
    for (RegistryJson& field : type["fields"]) canonicalize_avro(field.at("type"), space);
}

/// The members of a request or a response that make up the schema, without those that have their default.
RegistryJson schema_members(const RegistryJson& entry) {
  RegistryJson schema{{"schema", entry.at("schema").get<std::string>()}};
  for (const char* name : {"schemaType", "references", "metadata", "ruleSet"})
    if (entry.contains(name) && !entry[name].empty() && entry[name] != "AVRO") schema[name] = entry[name];
  return schema;
}

std::string canonical_schema(const RegistryJson& entry) {
  RegistryJson schema = schema_members(entry);
  if (schema.value("schemaType", "") != "PROTOBUF") schema["schema"] = parse_registry_json(schema["schema"]);
  if (!schema.contains("schemaType")) canonicalize_avro(schema["schema"], "");
  return schema.dump();
}

/// `avro` has an Avro schema after those that it refers to.
void check_new_schema(const RegistryJson& schema, const RegistryJson& avro) {
  const std::string type = schema.value("schemaType", "AVRO");
  const std::string text = schema.at("schema");
  if (type == "AVRO") return check_avro_schema(avro);
  if (type == "PROTOBUF") return check_protobuf_schema(text);
  if (type != "JSON") throw std::invalid_argument("the schemaType must be AVRO, JSON or PROTOBUF");
  if (const RegistryJson json = parse_registry_json(text); !json.is_object() && !json.is_boolean())
    throw std::invalid_argument("a JSON schema is an object");
}

/// Decoded; "" if the target has no such parameter.
std::string request_parameter(const std::string& request, const std::string& name) {
  for (const std::string& pair : words_of(request.substr(std::min(request.find('?'), request.size())), "?&"))
    if (pair.starts_with(name + "=")) return secrets::percent_decoded(replaced(pair.substr(name.size() + 1), "+", " "));
  return {};
}

/// `:*:` stands for all contexts, and `:.:` for the default one, which is the only one here.
RegistryJson subjects_with_prefix(const RegistryJson& subjects, std::string prefix) {
  if (prefix.starts_with(":*:") || prefix.starts_with(":.:")) prefix.erase(0, 3);
  RegistryJson chosen = RegistryJson::array();
  for (const RegistryJson& subject : subjects)
    if (subject.get<std::string>().starts_with(prefix)) chosen.push_back(subject);
  return chosen;
}

uint32_t number_in_path(const std::string& segment) {
  const uint64_t number = records::plain_integer(segment).value_or(0);
  return number > INT32_MAX ? 0 : static_cast<uint32_t>(number);
}

}  // namespace

uint32_t schema_id_in(std::string_view bytes) {
  return bytes.size() > kRegistryPrefix && bytes[0] == '\0' ? static_cast<uint32_t>(big_endian(bytes.substr(1, 4))) : 0;
}

Result<void> SchemaRegistry::load(const std::string& response) try {
  const RegistryJson all = parse_registry_json(response);
  for (const RegistryJson& entry : all.is_array() ? all : RegistryJson::array({all})) add(entry);
  return {};
} catch (const std::exception& error) {
  const std::string text = error.what();
  return make_error(ErrorCode::kInvalid, text.substr(text.starts_with('[') ? text.find(' ') + 1 : 0, 200));
}

uint32_t SchemaRegistry::add_avro(const std::string& subject, const std::string& text, uint32_t id) {
  return add({{"schema", text}, {"subject", subject}, {"id", id}});
}

uint32_t SchemaRegistry::add(const RegistryJson& entry) {
  constexpr uint32_t kFirstNewId = 1'000'000;
  const std::string canonical = canonical_schema(entry);
  const std::string subject = entry.at("subject");
  uint32_t id = entry.value("id", 0U);
  const uint32_t version = entry.value("version", 0U);
  if (id == 0 && ids_.contains(canonical)) id = ids_.at(canonical);
  if (id == 0)
    for (id = kFirstNewId + hash_name(canonical) % kFirstNewId; knows(id);) ++id;
  ids_.try_emplace(canonical, id);
  schemas_.try_emplace(id, schema_members(entry).dump());
  auto& versions = subjects_[subject];
  if (version != 0 || version_of(subject, entry) == 0)
    versions[version != 0 ? version : versions.empty() ? 1 : versions.rbegin()->first + 1] = id;
  return id;
}

/// 0 if the subject does not have the schema.
uint32_t SchemaRegistry::version_of(const std::string& subject, const RegistryJson& schema) const {
  const std::string canonical = canonical_schema(schema);
  for (const auto& [version, id] : subjects_.at(subject))
    if (canonical_schema(RegistryJson::parse(schemas_.at(id))) == canonical) return version;
  return 0;
}

RegistryJson SchemaRegistry::describe(const std::string& subject, uint32_t version) const {
  const uint32_t id = subjects_.at(subject).at(version);
  RegistryJson entry = RegistryJson::parse(schemas_.at(id));
  entry.update({{"subject", subject}, {"version", version}, {"id", id}});
  return entry;
}

void SchemaRegistry::collect_texts(RegistryJson schema, std::set<uint32_t>& seen,
                                   std::vector<std::string>& texts) const {
  if (schema.contains("schemaType")) return;
  for (RegistryJson& other : schema["references"]) {
    if (!other.contains("subject") || !other["subject"].is_string() || !subjects_.contains(other["subject"])) continue;
    const RegistryJson entry = get_version({"subjects", other["subject"], "versions", other["version"].dump()});
    if (entry.contains("id") && seen.insert(entry.value("id", 0U)).second) collect_texts(entry, seen, texts);
  }
  texts.push_back(schema["schema"]);
}

std::shared_ptr<records::AvroSchema> SchemaRegistry::avro(uint32_t id) const {
  std::set<uint32_t> seen{id};
  std::vector<std::string> texts;
  if (knows(id)) collect_texts(RegistryJson::parse(schemas_.at(id)), seen, texts);
  return texts.empty() ? nullptr : records::AvroSchema::parse(texts).value_or(nullptr);
}

RegistryJson SchemaRegistry::with_references(const RegistryJson& schema) const {
  std::set<uint32_t> seen;
  std::vector<std::string> texts;
  collect_texts(schema, seen, texts);
  RegistryJson all = RegistryJson::array();
  for (const std::string& text : texts) all.push_back(parse_registry_json(text));
  return all;
}

/// Why the subject's level forbids the schema after version `only`, or for 0 as its next version; "" if it does not.
/// Nothing if that takes the rules of Protobuf or JSON Schema. Throws if the schema is not valid.
std::optional<std::string> SchemaRegistry::conflict(const std::string& subject, const RegistryJson& schema,
                                                    uint32_t only) const {
  const std::string& level = levels_.at(levels_.contains(subject) ? subject : "");
  const RegistryJson resolved_schema = with_references(schema);
  check_new_schema(schema, resolved_schema);
  if (level == "NONE" || !subjects_.contains(subject)) return "";
  if (only == 0 && !level.ends_with("_TRANSITIVE")) only = subjects_.at(subject).rbegin()->first;
  for (const auto& [version, id] : subjects_.at(subject)) {
    const RegistryJson earlier = describe(subject, version);
    if ((only != 0 && version != only) || canonical_schema(earlier) == canonical_schema(schema)) continue;
    if (earlier.value("schemaType", "") != schema.value("schemaType", "")) return "it is another type of schema";
    if (resolved_schema.empty()) return std::nullopt;
    const RegistryJson old = with_references(earlier);
    if (const std::string why = avro_incompatibility(resolved_schema, old);
        !why.empty() && !level.starts_with("FORWARD"))
      return fmt::format("under {}, it must read the data of version {} ({})", level, version, why);
    if (const std::string why = avro_incompatibility(old, resolved_schema);
        !why.empty() && !level.starts_with("BACKWARD"))
      return fmt::format("under {}, version {} must read its data ({})", level, version, why);
  }
  return "";
}

/// `path` is what follows /compatibility.
RegistryJson SchemaRegistry::test_compatibility(const Path& path, const std::string& body) const {
  RegistryJson earlier = RegistryJson::object();
  if (path.size() > 3 && subjects_.contains(path[1]))
    earlier = get_version(path);
  else if (path.size() > 3 && path[3] != "latest" && path[3] != "-1")
    earlier = registry_error(40402, "Version not found.");
  if (earlier.contains("error_code")) return earlier;
  const std::optional<std::string> why =
      conflict(path[1], schema_members(parse_registry_json(body)), earlier.value("version", 0U));
  if (!why) return nullptr;
  return {{"is_compatible", why->empty()}, {"messages", std::vector<std::string>(why->empty() ? 0 : 1, *why)}};
}

/// Null for further settings, which could change what is compatible.
RegistryJson SchemaRegistry::set_level(const std::string& subject, const std::string& body) {
  const RegistryJson settings = parse_registry_json(body);
  if (!settings.contains("compatibility") || settings.contains("compatibilityGroup")) return nullptr;
  const std::string level = boost::algorithm::to_upper_copy(settings["compatibility"].get<std::string>());
  for (const std::string known : {"BACKWARD", "FORWARD", "FULL"})
    if (level == "NONE" || level == known || level == known + "_TRANSITIVE")
      return {{"compatibility", levels_[subject] = level}};
  return registry_error(42203, "Invalid compatibility level.");
}

/// /schemas/ids/ID, and what lies below it.
RegistryJson SchemaRegistry::get_id(const Path& path) const {
  const uint32_t id = number_in_path(path[2]);
  if (!knows(id)) return registry_error(40403, fmt::format("Schema {} not found", id));
  RegistryJson parts = RegistryJson::parse(schemas_.at(id));
  if (path.size() == 3) return parts;
  for (const auto& [subject, versions] : subjects_)
    for (const auto& [version, version_id] : versions) {
      if (version_id != id) continue;
      parts["subjects"].push_back(subject);
      parts["versions"].push_back({{"subject", subject}, {"version", version}});
    }
  return parts[path[3]];
}

/// /subjects/SUBJECT/versions, and what lies below it.
RegistryJson SchemaRegistry::get_version(const Path& path) const {
  const auto& versions = subjects_.at(path[1]);
  RegistryJson numbers;
  for (const auto& [version, id] : versions) numbers.push_back(version);
  if (path.size() == 3) return numbers;
  const uint32_t version = path[3] == "latest" || path[3] == "-1" ? versions.rbegin()->first : number_in_path(path[3]);
  if (version == 0) return registry_error(42202, "A version is a positive integer or \"latest\".");
  if (!versions.contains(version)) return registry_error(40402, fmt::format("Version {} not found.", version));
  RegistryJson entry = describe(path[1], version);
  return path.size() == 4 ? entry : entry[path[4]];
}

/// Looks a schema up under a subject, after registering it if the path ends in /versions.
RegistryJson SchemaRegistry::post(const Path& path, const std::string& body) {
  RegistryJson schema = schema_members(parse_registry_json(body));
  schema["subject"] = path[1];
  if (path.size() == 3 && (!subjects_.contains(path[1]) || version_of(path[1], schema) == 0)) {
    const std::optional<std::string> why = conflict(path[1], schema, 0);
    if (!why) return nullptr;
    if (!why->empty())
      return registry_error(
          409, fmt::format("The schema is incompatible with an earlier schema of '{}': {}", path[1], *why));
    add(schema);
  }
  const uint32_t version = version_of(path[1], schema);
  if (version == 0) return registry_error(40403, "Schema not found");
  const RegistryJson entry = describe(path[1], version);
  return path.size() == 3 ? RegistryJson{{"id", entry["id"]}} : entry;
}

/// Null if the request is not supported.
RegistryJson SchemaRegistry::route(const std::string& method, const Path& path, const std::string& body) {
  if (path.empty()) return RegistryJson::object();
  const std::string call = method + " " + path[0];
  const std::string subject = path.size() > 1 ? path[1] : "";
  const bool versions = path.size() > 2 && path[2] == "versions";
  if (call == "GET associations") return registry_error(404, "HTTP 404 Not Found");
  if (call == "GET schemas" && subject == "types") return {"JSON", "PROTOBUF", "AVRO"};
  if (call == "GET schemas" && subject == "ids" && path.size() > 2) return get_id(path);
  if (call == "GET mode" && path.size() == 1) return {{"mode", "READWRITE"}};
  if (call == "PUT config") return set_level(subject, body);
  if (call == "POST compatibility" && (path.size() == 4 || path.size() == 5))
    return test_compatibility(Path(path.begin() + 1, path.end()), body);
  if (call == "GET config")
    return levels_.contains(subject) ? RegistryJson{{"compatibilityLevel", levels_.at(subject)}}
                                     : registry_error(40408, "The subject has no compatibility level of its own.");
  if (call == "GET subjects" && path.size() == 1) {
    RegistryJson names = RegistryJson::array();
    for (const auto& entry : subjects_) names.push_back(entry.first);
    return names;
  }
  if (call == "POST subjects" && versions && path.size() == 3) return post(path, body);
  const bool lookup = call == "POST subjects" && path.size() == 2;
  if (!lookup && !(call == "GET subjects" && versions)) return nullptr;
  if (!subjects_.contains(subject)) return registry_error(40401, fmt::format("Subject '{}' not found.", subject));
  return lookup ? post(path, body) : get_version(path);
}

std::optional<HttpSession::Reply> SchemaRegistry::answer(const std::string& request, const std::string& body) {
  std::istringstream words(request.substr(0, request.find('?')));
  std::string method;
  std::getline(words, method, ' ');
  Path path;
  for (std::string segment; std::getline(words, segment, '/');)
    if (!segment.empty()) path.push_back(secrets::percent_decoded(segment));
  if (request_parameter(request, "defaultToGlobal") == "true" && path.size() == 2 && !levels_.contains(path[1]))
    path.pop_back();
  RegistryJson reply;
  try {
    reply = route(method, path, body);
  } catch (const std::exception& error) {
    reply = registry_error(42201, fmt::format("Invalid schema: {}", error.what()));
  }
  if (path == Path{"subjects"} && reply.is_array())
    reply = subjects_with_prefix(reply, request_parameter(request, "subjectPrefix"));
  // Only a Protobuf compiler can turn a .proto text into the descriptor that some clients ask for.
  const bool compiled = request_parameter(request, "format") == "serialized" && reply.contains("schemaType") &&
                        reply["schemaType"] == "PROTOBUF" && reply.value("schema", "").find(' ') != std::string::npos;
  if (reply.is_null() || compiled) return std::nullopt;
  if (reply.is_string()) return HttpSession::Reply{200, reply.get<std::string>()};
  const uint32_t code = reply.is_object() ? reply.value("error_code", 200U) : 200;
  return HttpSession::Reply{code < 1000 ? code : code / 100,
                            reply.dump(-1, ' ', false, RegistryJson::error_handler_t::replace)};
}

}  // namespace wavetank::tester

// Records are decoded within their run, because a registry may give a schema another id in the next one.
#include "tester/services/registry_service.h"

#include <fmt/format.h>

#include "base/escape.h"
#include "base/io/records/schema_registry.h"
#include "tester/samples/initial_registry.h"
#include "tester/services/http_endpoint.h"

namespace wavetank::tester {
namespace {

class RegistryService final : public Output {
 public:
  RegistryService(RunMachines& machines, const RoleSetup& role, SchemaRegistry registry)
      : machines_(machines), role_(role), registry_(std::move(registry)) {
    if (role.http) endpoint_ = http_endpoint(machines, role, [this](const StoredRecord& call) { return answer(call); });
  }

  std::vector<Stream> read_back() override { return {}; }

  void decode(std::vector<Stream>& streams) override {
    for (Stream& stream : streams)
      for (StoredRecord& record : stream.records) {
        if (record.key) record.decoded_key = decoded(*record.key, stream.unreadable);
        if (record.value) record.decoded_value = decoded(*record.value, stream.unreadable);
      }
  }

 private:
  using Schema = std::shared_ptr<records::AvroSchema>;

  HttpSession::Reply answer(const StoredRecord& call) {
    const std::string request = call.key.value_or("");
    if (auto reply = registry_.answer(request, call.value.value_or(""))) return std::move(*reply);
    abandon(
        fmt::format("the built-in schema registry cannot answer `{}`", escape::excerpt(request, 200)),
        fmt::format("give the service {} a `command` that starts a real registry{}", role_.role,
                    request.starts_with("POST") ? ". The built-in one compares only Avro schemas, so a new version of "
                                                  "another type needs the level NONE, which `setup` can PUT to /config"
                                                : ""));
  }

  std::optional<std::string> decoded(std::string_view bytes, std::string& error) {
    const uint32_t id = schema_id_in(bytes);
    if (id == 0 || id > INT32_MAX || !error.empty()) return std::nullopt;
    if (!schemas_.contains(id)) {
      const Result<Schema> schema = role_.http ? registry_.avro(id) : fetch(id);
      if (!schema) {
        error = fmt::format("{} did not supply the schema {} ({})", role_.role, id, schema.error().message);
        return std::nullopt;
      }
      schemas_[id] = *schema;
    }
    if (std::string json; schemas_[id] && schemas_[id]->decode(bytes.substr(kRegistryPrefix), json)) return json;
    return std::nullopt;
  }

  /// From within the registry's own node, where no network fault is in the way.
  Result<Schema> fetch(uint32_t id) {
    using Fetched = Result<records::RegisteredSchema>;
    const records::KafkaOptions options{.schema_registry = fmt::format("http://127.0.0.1:{}", role_.port)};
    std::optional<Fetched> fetched;
    machines_.world.network.within(machines_.setup.roster.nodes_of(role_.role).front(), [&] {
      machines_.world.loop.offload([id, options] { return records::fetch_schema(id, options, records::Control()); },
                                   [&fetched](Fetched result) { fetched = std::move(result); });
    });
    while (!fetched) machines_.step();
    return fetched->transform([](const records::RegisteredSchema& schema) -> Schema {
      return schema.type == "AVRO" ? records::AvroSchema::parse(schema.texts).value_or(nullptr) : nullptr;
    });
  }

  RunMachines& machines_;
  const RoleSetup& role_;
  SchemaRegistry registry_;
  std::unique_ptr<Output> endpoint_;
  std::map<uint32_t, Schema> schemas_;  // null: the id is unknown, or is not Avro's
};

}  // namespace

std::unique_ptr<Output> registry_service(RunMachines& machines, const RoleSetup& role, const ApplicationSpec& spec) {
  auto registry = initial_registry(spec);
  if (!registry) abandon(registry.error().message, registry.error().hint);
  return std::make_unique<RegistryService>(machines, role, std::move(*registry));
}

}  // namespace wavetank::tester

// A URL can only name a process of the scenario, so no request leaves the run.
#include "real/samples/request_input.h"

#include <fmt/format.h>

#include <algorithm>
#include <boost/algorithm/string/predicate.hpp>

#include "env/escape.h"
#include "env/text.h"
#include "real/samples/fields.h"
#include "real/world/abandon.h"
#include "scenarios/text/request_text.h"

namespace wavetank::real {
namespace {

struct InputUrl {
  Alias address;  ///< without a port, the text was no URL
  std::string target;
};

InputUrl parse_input_url(std::string_view url) {
  constexpr std::string_view kScheme = "http://";
  if (!url.starts_with(kScheme) || std::ranges::any_of(url, [](unsigned char c) { return c <= ' ' || c == '#'; }))
    return {};
  url.remove_prefix(kScheme.size());
  const size_t path = std::min(url.find_first_of("/?"), url.size());
  return {parse_alias(url.substr(0, path)).value_or(Alias()),
          (url.substr(path).starts_with('/') ? "" : "/") + std::string(url.substr(path))};
}

/// The program or service; "" if there is none. One without a `port` is found by its name, or as the only program.
std::string role_serving(const ApplicationSpec& spec, const Alias& address) {
  const std::vector<ProgramSpec> programs = spec.all_programs();
  for (const ServiceSpec& service : spec.services)
    if (service.has_process() && std::ranges::count(aliases_of(service), address) != 0) return service.name;
  for (const ProgramSpec& program : programs)
    if (program.port != 0 ? std::ranges::count(aliases_of(program), address) != 0
                          : address.host == program.name || (address.host == "localhost" && programs.size() == 1))
      return program.name;
  return {};
}

/// A line break in a field must not end its header.
std::string without_control_bytes(const std::string& text) {
  std::string plain;
  for (const char c : text)
    plain += static_cast<uint8_t>(c) < ' ' || c == '\x7f' ? percent_encoded({&c, 1}) : std::string(1, c);
  return plain;
}

std::string in_url(const std::string& text) { return percent_encoded(text); }

/// Replaces each `{FIELD}` by the record's value, as `spelled` writes it.
std::string with_record_fields(std::string text, const std::string& value, std::string (*spelled)(const std::string&)) {
  const std::vector<scenarios::FieldReference> references = scenarios::field_references_in(text);
  const Fields fields = references.empty() ? Fields() : split_value(value);
  for (auto each = references.rbegin(); each != references.rend(); ++each) {
    // Only a bad record can lack the field, because the sample was checked.
    text.replace(each->begin, each->size, fields.contains(each->name) ? spelled(fields.at(each->name).text) : "");
  }
  return text;
}

bool sets_http_header(const InputSpec& input, const std::string& name) {
  return std::ranges::any_of(input.http_headers,
                             [&](const std::string& each) { return boost::istarts_with(each, name + ":"); });
}

std::string http_request_for(const InputSpec& input, const std::string& value) {
  const InputUrl url = parse_input_url(input.http);
  const std::string body = input.method == "GET" ? "" : value;
  std::string text = fmt::format("{} {} HTTP/1.1\r\n", input.method, with_record_fields(url.target, value, in_url));
  if (!sets_http_header(input, "Host")) text += fmt::format("Host: {}:{}\r\n", url.address.host, url.address.port);
  if (!sets_http_header(input, "Content-Type") && !body.empty())
    text += fmt::format("Content-Type: {}\r\n", body[0] == '{' || body[0] == '[' ? "application/json" : "text/plain");
  for (const std::string& header : input.http_headers)
    text += with_record_fields(header, value, without_control_bytes) + "\r\n";
  return fmt::format("{}Content-Length: {}\r\nConnection: close\r\n\r\n{}", text, body.size(), body);
}

}  // namespace

std::vector<SpecMistake> request_mistakes(const ApplicationSpec& spec, const InputSpec& input) {
  std::vector<SpecMistake> all;
  const auto refuse = [&](bool wrong, const char* key, const std::string& message, const char* hint = "") {
    if (wrong) all.push_back({{"inputs", input.name, key}, message, hint});
    return wrong;
  };
  refuse(!input.http.empty() && !input.command.empty(), "command", "an input has either `http` or `command`");
  refuse(spec.backlog && (!input.is_topic() || input.preload), "",
         "`backlog` writes all input before the application starts, which rules out `http`, `command` and `preload`");
  refuse(std::ranges::all_of(spec.inputs, &InputSpec::preload), "preload",
         "every input is preloaded, so none would flow during a fault", "leave `preload` out for one input");
  refuse(input.timeout <= 0_s || input.timeout > 3600_s, "timeout", "timeout must be above 0s and at most 1h");
  refuse(input.http.empty() && (input.method != "POST" || !input.http_headers.empty()), "",
         "`method` and `headers` need `http`");
  for (const std::string& header : input.http_headers)
    refuse(header.find(": ") == 0 || header.find(": ") > header.find_first_of(" =") ||
               header.find(": ") == std::string::npos || header.find_first_of("\r\n") != std::string::npos,
           "headers", "headers: write each item as \"NAME: VALUE\", in quotes");
  for (const char* name : {"Content-Length", "Transfer-Encoding", "Connection"})
    refuse(sets_http_header(input, name), "headers", fmt::format("the header {} cannot be set", name));
  const Alias address = parse_input_url(input.http).address;
  if (input.http.empty() ||
      refuse(address.port == 0, "http", "`http` needs a URL with a port, and without TLS or a user",
             "write http://HOST:PORT/PATH, such as http://localhost:8080/orders"))
    return all;
  const std::string role = role_serving(spec, address);
  refuse(role.empty(), "http", fmt::format("no program or service has the address {}:{}", address.host, address.port),
         "give the one that takes the requests this `port`, and use its name or localhost as the host");
  for (const InputSpec& other : spec.inputs)
    if (const Alias other_address = parse_input_url(other.http).address;
        other_address.port > address.port && !role.empty())
      refuse(role_serving(spec, other_address) == role, "http",
             fmt::format("the input {} uses another port of {}, which can have only one", other.name, role));
  return all;
}

Result<void> check_request_fields(const InputSpec& input, const std::string& value) {
  std::optional<Fields> fields;
  for (size_t i = 0; i <= input.http_headers.size(); ++i)
    for (const auto& reference : scenarios::field_references_in(i == 0 ? input.http : input.http_headers[i - 1])) {
      if (!fields) fields = split_value(value);
      if (!fields->contains(reference.name))
        return tl::unexpected(
            Error{ErrorCode::kInvalid,
                  fmt::format("{}: the record has no field '{}'", i == 0 ? "http" : "headers", reference.name),
                  "its fields are " + fields_text(*fields)});
    }
  return {};
}

void add_request_inputs(const ApplicationSpec& spec, Setup& setup) {
  for (const InputSpec& input : spec.inputs) {
    if (input.is_topic()) continue;
    RequestSetup& request_setup = setup.requests.emplace_back(
        RequestSetup{input.name, {input.command, {}, spec.shared_directory()}, input.timeout});
    if (input.http.empty()) continue;
    const Alias address = parse_input_url(input.http).address;
    request_setup.role = role_serving(spec, address);
    request_setup.encode = [input](const std::string& value) { return http_request_for(input, value); };
    for (RoleSetup& role : setup.roles)
      if (role.role == request_setup.role && role.port == 0) role.port = address.port;
  }
}

}  // namespace wavetank::real

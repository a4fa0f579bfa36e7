// GET requests through libcurl. Redirects are not followed, so the password goes to one server only.
#include "base/io/records/schema_registry.h"

#include <curl/curl.h>
#include <fmt/format.h>

#include <cstdlib>
#include <memory>
#include <set>

#include "base/io/client_library.h"
#include "base/io/records/deadline.h"
#include "base/io/records/json_tree.h"
#include "base/io/records/text/byte_stream.h"
#include "base/io/secrets/url.h"
#include "base/limits.h"
#include "base/text.h"

namespace wavetank::records {
namespace {

struct Libcurl {
  io::ClientLibrary library{"libcurl.so.4"};
#define WAVETANK_FIND(name) decltype(&curl_##name) name = library.find<decltype(curl_##name)>("curl_" #name)
  WAVETANK_FIND(global_init);
  WAVETANK_FIND(easy_init);
  WAVETANK_FIND(easy_cleanup);
  WAVETANK_FIND(easy_setopt);
  WAVETANK_FIND(easy_perform);
  WAVETANK_FIND(easy_getinfo);
  WAVETANK_FIND(easy_strerror);
#undef WAVETANK_FIND
  bool ready = library.problem().empty() && global_init(CURL_GLOBAL_DEFAULT) == CURLE_OK;
};

size_t append_response(const char* bytes, size_t size, size_t count, void* body) {
  auto& text = *static_cast<std::string*>(body);
  if (text.size() + size * count > limits::kRestResponseBytes) return 0;
  text.append(bytes, size * count);
  return size * count;
}

class RegistryClient {
 public:
  RegistryClient(const Libcurl& curl, const KafkaOptions& options, const Control& control)
      : curl_(curl), options_(options), control_(control), handle_(curl.easy_init(), curl.easy_cleanup) {}

  /// Adds the schema at `path` to `schema`, after those that it refers to.
  Result<void> fetch(const std::string& path, RegisteredSchema& schema) {
    constexpr size_t kMostSchemas = 1000;
    if (!fetched_.insert(path).second) return {};
    std::string body;
    const Result<long> status = get(path, body);
    if (!status) return std::unexpected(status.error());
    if (*status == 404 && fetched_.size() == 1 && body.find("40403") != std::string::npos) return {};
    if (*status == 401 || *status == 403)
      return failure(path, fmt::format("access denied (status {})", *status), "write https://USER:PASSWORD@HOST");
    JsonTree tree;
    const JsonNode* const answer = *status == 200 ? tree.parse(body) : nullptr;
    if (answer == nullptr || (*answer)["schema"].text.empty() || fetched_.size() > kMostSchemas)
      return failure(path, fmt::format("the response is not a schema (status {})", *status), "check the URL");
    for (const JsonNode& reference : (*answer)["references"]) {
      const std::string other =
          fmt::format("/subjects/{}/versions/{}", percent_encoded(reference["subject"].text, "-_"),
                      percent_encoded(reference["version"].text, "-_"));
      if (Result<void> added = fetch(other, schema); !added) return added;
    }
    schema.type = (*answer)["schemaType"].text.empty() ? "AVRO" : (*answer)["schemaType"].text;
    schema.texts.emplace_back((*answer)["schema"].text);
    return {};
  }

 private:
  template <class T>
  void set(CURLoption option, T value) const {
    curl_.easy_setopt(handle_.get(), option, value);
  }

  Result<long> get(const std::string& path, std::string& body) const {
    std::string url = options_.schema_registry;
    const size_t query = std::min(url.find('?'), url.size());
    const size_t end = url.substr(0, query).find_last_not_of('/') + 1;
    url.replace(end, query - end, path);
    set(CURLOPT_URL, url.c_str());
    set(CURLOPT_NOSIGNAL, 1L);
    set(CURLOPT_PROTOCOLS_STR, "http,https");
    set(CURLOPT_USERAGENT, "wavetank");
    set(CURLOPT_WRITEFUNCTION, &append_response);
    set(CURLOPT_WRITEDATA, &body);
    for (const char* name : {"SSL_CERT_FILE", "CURL_CA_BUNDLE"})
      if (const char* file = std::getenv(name); file != nullptr && *file != '\0') set(CURLOPT_CAINFO, file);
    for (Deadline deadline(options_.timeout);;) {
      body.clear();
      set(CURLOPT_TIMEOUT_MS, static_cast<long>(deadline.milliseconds()));
      const CURLcode code = curl_.easy_perform(handle_.get());
      long status = 0;
      curl_.easy_getinfo(handle_.get(), CURLINFO_RESPONSE_CODE, &status);
      // The registry keeps its schemas in Kafka, so it recovers when Kafka does.
      const bool retriable = code == CURLE_COULDNT_CONNECT || code == CURLE_GOT_NOTHING || code == CURLE_RECV_ERROR ||
                             status >= 500 || status == 429;
      if (retriable && deadline.wait_for_retry(control_)) continue;
      if (code != CURLE_OK) return failure(path, curl_.easy_strerror(code), "check the URL");
      return status;
    }
  }

  std::unexpected<Error> failure(const std::string& path, const std::string& problem, std::string hint) const {
    return invalid(
        fmt::format("--schema-registry {}: {}: {}", secrets::without_password(options_.schema_registry), path, problem),
        std::move(hint));
  }

  const Libcurl& curl_;
  const KafkaOptions& options_;
  const Control& control_;
  std::unique_ptr<CURL, decltype(&curl_easy_cleanup)> handle_;
  std::set<std::string> fetched_;
};

}  // namespace

Result<RegisteredSchema> fetch_schema(uint32_t id, const KafkaOptions& options, const Control& control) {
  static const Libcurl curl;
  if (!curl.ready)
    return invalid("--schema-registry needs libcurl: " + curl.library.problem(),
                   "install it (Debian: libcurl4), or pass --avro-schema");
  RegisteredSchema schema;
  const Result<void> fetched = RegistryClient(curl, options, control).fetch(fmt::format("/schemas/ids/{}", id), schema);
  if (!fetched) return std::unexpected(fetched.error());
  return schema;
}

}  // namespace wavetank::records

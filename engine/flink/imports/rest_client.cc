// Requests through libcurl, one at a time, to keep the load on the server low.
#include "engine/flink/imports/rest_client.h"

#include <curl/curl.h>
#include <fmt/format.h>

#include <chrono>
#include <cstdlib>
#include <thread>

#include "base/check.h"
#include "base/escape.h"
#include "base/io/client_library.h"
#include "base/limits.h"
#include "engine/flink/imports/answers.h"
#include "engine/flink/imports/flink_text.h"
#include "engine/flink/imports/secrets.h"

namespace wavetank::imports {
namespace {

constexpr long kMostRedirects = 3;  ///< a standby JobManager redirects to the leader
constexpr auto kRetryAfter = std::chrono::milliseconds(500);

struct Curl {
  io::ClientLibrary library{"libcurl.so.4"};
#define WAVETANK_FIND(name) decltype(&curl_##name) name = library.find<decltype(curl_##name)>("curl_" #name)
  WAVETANK_FIND(easy_init);
  WAVETANK_FIND(easy_cleanup);
  WAVETANK_FIND(easy_setopt);
  WAVETANK_FIND(easy_perform);
  WAVETANK_FIND(easy_getinfo);
  WAVETANK_FIND(easy_strerror);
  WAVETANK_FIND(easy_unescape);
  WAVETANK_FIND(free);
#undef WAVETANK_FIND
};

const Curl& opened_libcurl() {
  static const Curl curl;
  return curl;
}

const Curl& libcurl() {
  CHECK(opened_libcurl().library.problem().empty(), "{}", opened_libcurl().library.problem());
  return opened_libcurl();
}

size_t receive(const char* bytes, size_t size, size_t count, void* body) {
  auto& text = *static_cast<std::string*>(body);
  if (text.size() + size * count > limits::kRestResponseBytes) return 0;
  text.append(bytes, size * count);
  return size * count;
}

const char* from_environment(const std::string& name) {
  const char* value = std::getenv(name.c_str());
  return value != nullptr && *value != '\0' ? value : nullptr;
}

/// Scheme, host and port.
std::string origin_of(const std::string& url) {
  const size_t authority = url.find("://") + 3;
  std::string origin = url.substr(0, url.find_first_of("/?#", authority));
  if (const size_t at = origin.rfind('@'); at != std::string::npos) origin.erase(authority, at + 1 - authority);
  return lower_case(origin);
}

}  // namespace

Result<void> load_http_library() {
  const std::string& problem = opened_libcurl().library.problem();
  if (problem.empty()) return {};
  return make_error(
      ErrorCode::kInputOutput,
      fmt::format("importing from a URL needs libcurl: {}. Install it (Debian: libcurl4), or import saved responses",
                  problem));
}

bool is_url(const std::string& source) {
  const std::string lower = lower_case(source);
  return lower.starts_with("http://") || lower.starts_with("https://");
}

Result<Address> parse_address(const std::string& url) {
  const size_t authority = url.find("://") + 3;
  std::string rest = url.substr(authority);
  Address address;
  if (const size_t at = rest.rfind('@'); at != std::string::npos) {
    if (rest.find_first_of("/?#") < at)
      return make_error(ErrorCode::kInvalid,
                        "the URL is ambiguous: it has '/', '?' or '#' before an '@'. In a password, write them as %2F, "
                        "%3F and %23; in a path, write '@' as %40");
    address.user_info = rest.substr(0, at);
    rest.erase(0, at + 1);
  }
  for (const auto& [mark, part] : {std::pair('#', &address.fragment), std::pair('?', &address.query)})
    if (const size_t place = rest.find(mark); place != std::string::npos) {
      *part = rest.substr(place + 1);
      rest.erase(place);
    }
  while (rest.ends_with('/')) rest.pop_back();
  address.base = lower_case(url.substr(0, authority)) + escape::terminal(rest);
  return address;
}

struct RestClient::Handle {
  template <class T>
  void set(CURLoption option, T value) const {
    libcurl().easy_setopt(curl.get(), option, value);
  }

  char error[CURL_ERROR_SIZE] = {};
  std::unique_ptr<CURL, decltype(Curl::easy_cleanup)> curl{libcurl().easy_init(), libcurl().easy_cleanup};
};

RestClient::RestClient(Address address, Duration timeout, RestServer server)
    : address_(std::move(address)), timeout_(timeout), server_(server), handle_(std::make_unique<Handle>()) {
  Handle& handle = *handle_;
  handle.set(CURLOPT_NOSIGNAL, 1L);
  handle.set(CURLOPT_PROTOCOLS_STR, "http,https");
  handle.set(CURLOPT_REDIR_PROTOCOLS_STR, base().starts_with("https") ? "https" : "http,https");
  handle.set(CURLOPT_FOLLOWLOCATION, 1L);
  handle.set(CURLOPT_MAXREDIRS, kMostRedirects);
  handle.set(CURLOPT_ACCEPT_ENCODING, "");
  handle.set(CURLOPT_USERAGENT, "wavetank");
  handle.set(CURLOPT_TIMEOUT_MS, static_cast<long>(timeout / 1_ms));
  handle.set(CURLOPT_ERRORBUFFER, handle.error);
  handle.set(CURLOPT_WRITEFUNCTION, &receive);
  if (const std::string& user_info = address_.user_info; !user_info.empty()) {
    const size_t colon = user_info.find(':');
    // Without a password, the user name is the secret.
    const std::string user = decode_credential(user_info.substr(0, colon));
    if (colon != std::string::npos) credentials_.pop_back();
    handle.set(CURLOPT_USERNAME, user.c_str());
    handle.set(CURLOPT_PASSWORD,
               colon == std::string::npos ? "" : decode_credential(user_info.substr(colon + 1)).c_str());
  }
  if (const char* token = from_environment(variable("TOKEN"))) {
    credentials_.emplace_back(token);
    handle.set(CURLOPT_HTTPAUTH, CURLAUTH_BEARER);
    handle.set(CURLOPT_XOAUTH2_BEARER, token);
  }
  for (const char* name : {"SSL_CERT_FILE", "CURL_CA_BUNDLE"})
    if (const char* file = from_environment(name)) handle.set(CURLOPT_CAINFO, file);
  if (const char* file = from_environment(variable("CERTIFICATE"))) handle.set(CURLOPT_SSLCERT, file);
  if (const char* file = from_environment(variable("KEY"))) handle.set(CURLOPT_SSLKEY, file);
}

RestClient::~RestClient() = default;

std::string RestClient::variable(std::string_view suffix) const {
  return fmt::format("{}_{}", server_.variables, suffix);
}

std::string RestClient::decode_credential(const std::string& encoded) {
  const std::unique_ptr<char, decltype(Curl::free)> decoded(
      libcurl().easy_unescape(handle_->curl.get(), encoded.c_str(), 0, nullptr), libcurl().free);
  return credentials_.emplace_back(decoded ? decoded.get() : encoded);
}

Result<Reply> RestClient::get_once(const std::string& path) {
  Reply reply;
  std::string url = base() + path;
  if (!address_.query.empty()) url += (path.find('?') == std::string::npos ? "?" : "&") + address_.query;
  handle_->error[0] = '\0';
  handle_->set(CURLOPT_URL, url.c_str());
  handle_->set(CURLOPT_WRITEDATA, &reply.body);
  const CURLcode code = libcurl().easy_perform(handle_->curl.get());
  if (code == CURLE_WRITE_ERROR) return response_too_large(shown_url(path));
  if (code != CURLE_OK) {
    // The reason can quote the URL of a proxy.
    const std::string reason =
        secrets::redact(handle_->error[0] != '\0' ? handle_->error : libcurl().easy_strerror(code));
    return make_error(ErrorCode::kInputOutput, fmt::format("{}: {}", shown_url(path), escape::terminal(reason)));
  }
  libcurl().easy_getinfo(handle_->curl.get(), CURLINFO_RESPONSE_CODE, &reply.status);
  return reply;
}

Result<Reply> RestClient::get(const std::string& path) {
  constexpr long kUnavailable = 503;
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::nanoseconds(timeout_.ns);
  Result<Reply> reply = get_once(path);
  while (reply && reply->status == kUnavailable) {
    if (std::chrono::steady_clock::now() >= deadline)
      return make_error(
          ErrorCode::kInputOutput,
          fmt::format("{} still returns status 503 after {} of retries. {}: try again later, or raise --timeout",
                      shown_url(path), for_people(timeout_), server_.unavailable));
    std::this_thread::sleep_for(kRetryAfter);
    reply = get_once(path);
  }
  return reply;
}

std::string RestClient::explain_refusal() const {
  const bool token = from_environment(variable("TOKEN")) != nullptr;
  const bool password = !address_.user_info.empty();
  const char* last_url = nullptr;
  libcurl().easy_getinfo(handle_->curl.get(), CURLINFO_EFFECTIVE_URL, &last_url);
  const std::string origin = origin_of(last_url != nullptr ? last_url : base());
  if (origin != origin_of(base()) && (token || password))
    return fmt::format(
        "it redirects to {}, and the {} was not sent to that other address. If you trust that address, import from it "
        "directly",
        escape::terminal(origin), token ? "token" : "password");
  if (token) return fmt::format("the server rejected the token in {}", variable("TOKEN"));
  if (password) return "the server rejected the user name and password in the URL";
  return fmt::format("set {} to a bearer token, or put a user name and password in the URL", variable("TOKEN"));
}

}  // namespace wavetank::imports

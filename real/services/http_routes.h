// The `routes` of the built-in HTTP endpoint, each of which is "METHOD PATH STATUS BODY".
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "real/run/http_session.h"
#include "real/run/setup.h"

namespace wavetank::real {

struct HttpRoute {
  std::string method;  ///< or `*`
  std::string path;    ///< `*` is any text; the query counts only if the path has a `?`
  uint32_t status = 0;
  std::string body;  ///< `{FIELD}` stands for a field of the call's body
};

/// Nothing if the text is no route.
std::optional<HttpRoute> parse_http_route(std::string_view text);
/// By the first route that matches the call, and otherwise the endpoint's own status and reply.
HttpSession::Reply reply_to_call(const HttpSetup& endpoint, const StoredRecord& call);
/// Whether the call is a GET or a HEAD that a route answers. A program may repeat or cache those, so they are no
/// results.
bool is_lookup(const HttpSetup& endpoint, const StoredRecord& call);

}  // namespace wavetank::real

// Boost.Beast parses the requests.
#include "real/application/http_session.h"

#include <fmt/format.h>

#include <boost/algorithm/string/case_conv.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/string_body.hpp>

namespace wavetank::real {
namespace {

namespace http = boost::beast::http;

constexpr uint32_t kLargestHttpHeader = 60 << 10;
constexpr uint64_t kLargestHttpBody = 64 << 20;

std::string http_response(const HttpSession::Reply& reply, bool keep_alive, bool with_body) {
  const std::string start = fmt::format("HTTP/1.1 {} {}\r\nConnection: {}\r\n", reply.status,
                                        std::string(http::obsolete_reason(http::int_to_status(reply.status))),
                                        keep_alive ? "keep-alive" : "close");
  if (reply.status == 204 || reply.status == 304) return start + "\r\n";
  return fmt::format("{}Content-Type: {}\r\nContent-Length: {}\r\n\r\n{}", start,
                     reply.body.starts_with('{') || reply.body.starts_with('[') ? "application/json" : "text/plain",
                     reply.body.size(), with_body ? reply.body : "");
}

}  // namespace

struct HttpSession::Parser : http::request_parser<http::string_body> {
  Parser() {
    header_limit(kLargestHttpHeader);
    body_limit(kLargestHttpBody);
  }
};

HttpSession::HttpSession(Handler handler) : handler_(std::move(handler)), parser_(std::make_unique<Parser>()) {}

HttpSession::~HttpSession() = default;

std::string HttpSession::receive(std::string_view bytes) {
  std::string response;
  for (unparsed_ += bytes; !ended_ && !unparsed_.empty();) {
    const bool had_header = parser_->is_header_done();
    boost::system::error_code error;
    unparsed_.erase(0, parser_->put(boost::asio::const_buffer(unparsed_.data(), unparsed_.size()), error));
    if (error == http::error::need_more) break;
    if (error) {
      ended_ = true;
      response += http_response({400, error.message()}, false, true);
    } else if (parser_->is_done()) {
      response += answer();
      parser_ = std::make_unique<Parser>();
    } else if (!had_header && boost::beast::iequals(parser_->get()[http::field::expect], "100-continue")) {
      response += "HTTP/1.1 100 Continue\r\n\r\n";
    }
  }
  return response;
}

std::string HttpSession::answer() {
  const http::request<http::string_body>& request = parser_->get();
  StoredRecord call{.key = std::string(request.method_string()) + " " + std::string(request.target())};
  if (!request.body().empty()) call.value = request.body();
  for (const auto& header : request)
    call.headers.push_back({boost::to_lower_copy(std::string(header.name_string())), std::string(header.value())});
  ended_ = !request.keep_alive();
  return http_response(handler_(std::move(call)), !ended_, request.method() != http::verb::head);
}

}  // namespace wavetank::real

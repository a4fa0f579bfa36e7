// HttpSession: the server's side of one HTTP/1.1 connection. It does no I/O.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "real/record/record.h"

namespace wavetank::real {

class HttpSession {
 public:
  struct Reply {
    uint32_t status = 200;
    std::string body = {};
  };
  /// A call has the method and the target as its key, the body as its value, and all headers.
  using Handler = std::function<Reply(StoredRecord call)>;

  explicit HttpSession(Handler handler);
  ~HttpSession();

  /// Returns the bytes to send. A malformed request is answered with 400, and ends the session.
  std::string receive(std::string_view bytes);
  /// Whether the connection is to be closed once those bytes are sent.
  bool has_ended() const { return ended_; }

 private:
  struct Parser;
  std::string answer();

  Handler handler_;
  std::unique_ptr<Parser> parser_;  // of the current request
  std::string unparsed_;
  bool ended_ = false;
};

}  // namespace wavetank::real

// LineStream: a stream whose lines are made one at a time.
#pragma once

#include <string>

#include "base/io/records/text/byte_stream.h"

namespace wavetank::records {

class LineStream : public ByteStream {
 public:
  Result<size_t> read(std::span<char> out) final {
    while (!ended_ && text_.size() < out.size()) {
      const Result<bool> more = append_line(text_);
      if (!more) return std::unexpected(more.error());
      ended_ = !*more;
    }
    const size_t count = text_.copy(out.data(), out.size());
    text_.erase(0, count);
    return count;
  }

 protected:
  /// Appends one line, with its end, to `text`; false if there is none.
  virtual Result<bool> append_line(std::string& text) = 0;

 private:
  std::string text_;
  bool ended_ = false;
};

}  // namespace wavetank::records

// gzip and zstd streams, recognised by their first bytes.
#include <fmt/format.h>
#define ZLIB_CONST
#include <zlib.h>
#include <zstd.h>

#include "base/check.h"
#include "base/io/records/text/byte_stream.h"

namespace wavetank::records {
namespace {

using namespace std::string_view_literals;

struct Step {
  size_t consumed = 0;
  size_t produced = 0;
  bool frame_ended = false;
};

class Gzip {
 public:
  static constexpr std::string_view kName = "gzip";

  Gzip() { CHECK(inflateInit2(&stream_, 16 + MAX_WBITS) == Z_OK, "zlib is out of memory"); }
  Gzip(const Gzip&) = delete;
  Gzip& operator=(const Gzip&) = delete;
  ~Gzip() { inflateEnd(&stream_); }

  Result<Step> step(std::string_view in, std::span<char> out) {
    stream_.next_in = reinterpret_cast<const Bytef*>(in.data());
    stream_.avail_in = static_cast<uInt>(in.size());
    stream_.next_out = reinterpret_cast<Bytef*>(out.data());
    stream_.avail_out = static_cast<uInt>(out.size());
    const int status = inflate(&stream_, Z_NO_FLUSH);
    if (status != Z_OK && status != Z_STREAM_END && status != Z_BUF_ERROR)
      return invalid(stream_.msg != nullptr ? stream_.msg : zError(status));
    const Step done{in.size() - stream_.avail_in, out.size() - stream_.avail_out, status == Z_STREAM_END};
    if (done.frame_ended) inflateReset(&stream_);
    return done;
  }

 private:
  z_stream stream_{};
};

class Zstd {
 public:
  static constexpr std::string_view kName = "zstd";

  Result<Step> step(std::string_view in, std::span<char> out) {
    ZSTD_inBuffer input{in.data(), in.size(), 0};
    ZSTD_outBuffer output{out.data(), out.size(), 0};
    const size_t status = ZSTD_decompressStream(context_.get(), &output, &input);
    if (ZSTD_isError(status) != 0) return invalid(ZSTD_getErrorName(status));
    return Step{input.pos, output.pos, status == 0};
  }

 private:
  std::unique_ptr<ZSTD_DCtx, decltype(&ZSTD_freeDCtx)> context_{ZSTD_createDCtx(), &ZSTD_freeDCtx};
};

/// Reads all frames, so that concatenated files decompress as they do with `zcat`.
template <class Codec>
class Decompressor final : public ByteStream {
 public:
  explicit Decompressor(std::unique_ptr<Buffer> source) : source_(std::move(source)) {}

  Result<size_t> read(std::span<char> out) override {
    while (true) {
      if (source_->data().empty())
        if (const Result<void> filled = source_->fill(); !filled) return std::unexpected(filled.error());
      const bool exhausted = source_->data().empty();
      if (exhausted && between_frames_) return 0;
      const Result<Step> step = codec_.step(source_->data(), out);
      if (!step) return invalid(fmt::format("cannot decompress the {} data: {}", Codec::kName, step.error().message));
      source_->consume(step->consumed);
      between_frames_ = step->frame_ended;
      if (step->produced > 0) return step->produced;
      if (exhausted && !between_frames_) return invalid(fmt::format("the {} data is truncated", Codec::kName));
    }
  }

 private:
  std::unique_ptr<Buffer> source_;
  Codec codec_;
  bool between_frames_ = false;
};

struct Unsupported {
  std::string_view magic;
  std::string_view name;
  std::string_view hint;
};
constexpr std::string_view kExport = "export the events as CSV or JSON lines";
constexpr std::string_view kRecompress = "decompress it first, or compress it with gzip or zstd";
constexpr Unsupported kUnsupported[] = {
    {"PK\x03\x04", "a ZIP archive or an Excel workbook", "extract the archive, or save the sheet as CSV"},
    {"\xD0\xCF\x11\xE0", "an Excel workbook", "save the sheet as CSV"},
    {"PAR1\x15", "in Parquet format", kExport},
    {"Obj\x01", "in Avro format", kExport},
    {"BZh91AY", "compressed with bzip2", kRecompress},
    {"\xFD\x37zXZ\0"sv, "compressed with xz", kRecompress},
    {"\x04\x22\x4D\x18", "compressed with LZ4", kRecompress},
};

}  // namespace

Result<StreamPointer> decompressed(StreamPointer source, std::vector<std::string>& detected) {
  auto buffer = std::make_unique<Buffer>(std::move(source));
  if (const Result<void> filled = buffer->fill(); !filled) return std::unexpected(filled.error());
  const std::string_view start = buffer->data();
  if (start.starts_with("\x1F\x8B")) {
    detected.emplace_back(Gzip::kName);
    return std::make_unique<Decompressor<Gzip>>(std::move(buffer));
  }
  // pzstd starts with a skippable frame.
  if (start.starts_with("\x28\xB5\x2F\xFD") || start.starts_with("\x50\x2A\x4D\x18")) {
    detected.emplace_back(Zstd::kName);
    return std::make_unique<Decompressor<Zstd>>(std::move(buffer));
  }
  for (const Unsupported& format : kUnsupported)
    if (start.starts_with(format.magic))
      return invalid(fmt::format("the file is {}, which is not supported", format.name), std::string(format.hint));
  return StreamPointer(std::move(buffer));
}

}  // namespace wavetank::records

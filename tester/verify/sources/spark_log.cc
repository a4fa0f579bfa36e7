// A batch is a file named N or N.compact: the line "v1", and then one JSON object for each data file.
#include "tester/verify/sources/spark_log.h"

#include <fmt/format.h>

#include "base/io/records/json_tree.h"
#include "base/io/records/text/columns.h"
#include "base/io/records/text/text.h"
#include "base/io/secrets/url.h"

namespace wavetank::verify {

Result<SparkLog> SparkLog::read(const std::filesystem::path& sink) {
  std::map<uint64_t, std::filesystem::path> batches;
  uint64_t next = 0;
  std::error_code error;
  for (std::filesystem::directory_iterator entry(sink / kFolder, error), end; entry != end; entry.increment(error)) {
    const std::filesystem::path& path = entry->path();
    const bool compact = path.extension() == ".compact";
    const std::optional<uint64_t> batch = records::plain_integer((compact ? path.stem() : path.filename()).string());
    if (batch && (compact || !batches.contains(*batch))) batches[*batch] = path;
    if (batch && compact) next = std::max(next, *batch);
  }
  const std::string folder = (sink / kFolder).string();
  if (error) return records::invalid(fmt::format("{}: cannot read the folder: {}", folder, error.message()));
  SparkLog log;
  for (auto batch = batches.lower_bound(next); batch != batches.end(); ++batch, ++next) {
    if (batch->first != next)
      return records::invalid(fmt::format("{}: batch {} is missing, so Spark cannot read this folder", folder, next),
                              "if the folder is a copy, copy it again");
    if (const Result<void> read = log.read_batch(batch->second.string()); !read)
      return records::invalid(fmt::format("{}: {}", batch->second.string(), read.error().message));
  }
  return log;
}

Result<void> SparkLog::read_batch(const std::string& path) {
  batch_files_.push_back(path);
  std::vector<std::string> detected;
  Result<records::StreamPointer> stream = records::open_file(path).and_then(
      [&](records::StreamPointer bytes) { return records::as_text(std::move(bytes), {}, detected); });
  if (!stream) return std::unexpected(stream.error());
  records::Text text(std::move(*stream), {});
  records::JsonTree tree;
  for (bool first = true;; first = false) {
    const auto line = text.next_line();
    if (!line) return std::unexpected(line.error());
    const std::string_view json = records::strip(line->value_or(""));
    if (first && json != "v1") return records::invalid("the first line is not v1, the version of Spark's log");
    if (!*line) return {};
    if (first || json.empty()) continue;
    const records::JsonNode* const entry = tree.parse(json);
    const std::string uri(entry == nullptr ? "" : (*entry)["path"].text);
    if (uri.empty())
      return records::invalid(fmt::format("line {} is truncated, or is not an entry of Spark's log", text.line - 1));
    const std::string name = secrets::percent_decoded(uri.substr(uri.rfind('/') + 1));
    for (auto [known, end] = entries_.equal_range(name); known != end;)
      known = known->second.uri == uri ? entries_.erase(known) : std::next(known);
    if ((*entry)["action"].text != "delete") entries_.emplace(name, Entry{uri});
  }
}

bool SparkLog::take(const std::filesystem::path& relative) {
  const std::string suffix = "/" + relative.string();
  for (auto [entry, end] = entries_.equal_range(relative.filename().string()); entry != end; ++entry) {
    const std::string uri = "/" + entry->second.uri;
    if (uri.ends_with(suffix) || secrets::percent_decoded(uri).ends_with(suffix)) return entry->second.taken = true;
  }
  return false;
}

std::string SparkLog::untaken() const {
  for (const auto& [name, entry] : entries_)
    if (!entry.taken) return name;
  return {};
}

}  // namespace wavetank::verify

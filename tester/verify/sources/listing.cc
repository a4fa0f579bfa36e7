// Every file that may have records is either read or named in a remark.
#include "tester/verify/sources/listing.h"

#include <fmt/format.h>
#include <fnmatch.h>

#include <filesystem>
#include <map>
#include <set>

#include "base/io/records/descriptor.h"
#include "base/io/secrets/url.h"
#include "base/ranges.h"
#include "tester/verify/sources/file_names.h"
#include "tester/verify/sources/spark_log.h"

namespace wavetank::verify {
namespace {

namespace fs = std::filesystem;

bool is_folder(const fs::path& path) {
  std::error_code ignored;
  return fs::is_directory(path.empty() ? "." : path, ignored);
}

bool has_wildcard(std::string_view text) { return text.find_first_of("*?[") != std::string_view::npos; }

/// These formats keep files that are no longer, or not yet, part of the table.
std::string_view table_format_of(const fs::path& folder) {
  if (is_folder(folder / "_delta_log")) return "Delta Lake";
  if (is_folder(folder / ".hoodie")) return "Hudi";
  if (is_folder(folder / "snapshot") && is_folder(folder / "manifest")) return "Paimon";
  return is_folder(folder / "metadata") && is_folder(folder / "data") ? "Iceberg" : "";
}

/// The names in `folder`, with part-2 before part-10.
Result<std::vector<std::string>> names_in(const fs::path& folder) {
  std::vector<std::string> names;
  std::error_code error;
  for (fs::directory_iterator entry(folder.empty() ? "." : folder, error), end; entry != end; entry.increment(error))
    names.push_back(entry->path().filename().string());
  if (error) return records::invalid(fmt::format("{}: cannot read the folder: {}", folder.string(), error.message()));
  ranges::stable_sort(names,
                      [](const std::string& a, const std::string& b) { return strverscmp(a.c_str(), b.c_str()) < 0; });
  return names;
}

std::vector<FolderColumn> columns_in(const fs::path& folders) {
  std::vector<FolderColumn> columns;
  for (const fs::path& folder : folders) {
    const std::string name = folder.string();
    const size_t equals = name.find('=');
    if (equals == 0 || equals == std::string::npos) continue;
    const std::string value = secrets::percent_decoded(name.substr(equals + 1));
    const bool null = value == "__HIVE_DEFAULT_PARTITION__" || value == "__DEFAULT_PARTITION__";
    columns.push_back({secrets::percent_decoded(name.substr(0, equals)), null ? std::nullopt : std::optional(value)});
  }
  return columns;
}

class Lister {
 public:
  explicit Lister(bool redact) : redact_(redact) {}

  Result<void> add(const Address& address) {
    address_ = &address;
    const std::string& location = address.location;
    seen_.clear();
    if (is_pattern(location)) return add_pattern(location);
    base_ = location;
    if (location != "-" && !location.empty() && is_folder(location)) return add_folder(location);
    if (records::file_size(location)) return add_file(location, false);
    listing_.parts.push_back({address, short_name(location)});
    return {};
  }

  Listing finish() {
    const auto note = [&](const std::vector<std::string>& names, const char* id, std::string_view why) {
      if (names.empty()) return;
      listing_.remarks.push_back(
          {Remark::Kind::kNote, id,
           fmt::format("{} not read: {}.",
                       names.size() == 1 ? names.front() + " was"
                                         : fmt::format("{} files, such as {}, were", names.size(), names.front()),
                       why)});
    };
    note(uncommitted_, "uncommitted-files", "Spark's readers see only the files that _spark_metadata lists");
    note(in_progress_, "files-in-progress",
         "the records of a file in progress count as missing until the sink commits it");
    note(hidden_, "hidden-files", "names that start with _ or . are skipped, as Spark and Hadoop skip them");
    note(no_data_, "other-files", "the name is not that of a data file");
    return std::move(listing_);
  }

 private:
  Result<void> add_pattern(const fs::path& pattern) {
    base_.clear();
    std::vector<std::string> steps;
    for (const fs::path& step : pattern) {
      if (steps.empty() && (!has_wildcard(step.string()) || is_folder(base_ / step)))
        base_ /= step;
      else if (!step.empty())
        steps.push_back(step.string());
    }
    if (is_folder(base_))
      if (Result<void> matched = match(base_, steps); !matched) return matched;
    if (seen_.empty()) return records::invalid(fmt::format("{}: no file matches the pattern", pattern.string()));
    return {};
  }

  /// `**` stands for any number of folders.
  Result<void> match(const fs::path& path, std::span<const std::string> steps) {
    if (steps.empty()) return is_folder(path) ? add_folder(path) : add_file(path, true);
    if (!is_folder(path)) return {};
    const bool any_depth = steps.front() == "**";
    if (any_depth)
      if (Result<void> here = match(path, steps.subspan(1)); !here) return here;
    const Result<std::vector<std::string>> names = names_in(path);
    if (!names) return std::unexpected(names.error());
    for (const std::string& name : *names) {
      std::error_code ignored;
      const bool matches = ::fnmatch(steps.front().c_str(), name.c_str(), 0) == 0;
      // A pattern such as *.json does not match a file in progress, whose records it would match later.
      const bool skipped = (matches || (steps.size() == 1 && is_in_progress(name))) && skips(path / name);
      if (skipped || !matches || (any_depth && fs::is_symlink(path / name, ignored))) continue;
      if (Result<void> below = match(path / name, steps.subspan(any_depth ? 0 : 1)); !below) return below;
    }
    return {};
  }

  Result<void> add_folder(const fs::path& folder) {
    std::error_code ignored;
    if (!seen_.insert(fs::weakly_canonical(folder, ignored)).second) return {};
    const Result<SparkLog*> log = log_of(folder);
    const Result<std::vector<std::string>> names = names_in(folder);
    if (!log || !names) return std::unexpected(log ? names.error() : log.error());
    for (const std::string& name : *names) {
      const fs::path path = folder / name;
      if (skips(path)) continue;
      if (Result<void> added = is_folder(path) ? add_folder(path) : add_file(path, true); !added) return added;
    }
    if (const std::string absent = *log == nullptr ? "" : (*log)->untaken(); !absent.empty())
      return records::invalid(
          fmt::format("{}: _spark_metadata lists {}, which is not there, so Spark cannot read this folder",
                      folder.string(), absent),
          "if the folder is a copy, copy it again; a pattern such as 'FOLDER/*' reads the committed files that remain");
    return {};
  }

  /// Whether a file or folder that was found is left out because of its name.
  bool skips(const fs::path& path) {
    const std::string name = path.filename().string();
    if (is_hidden(name) && is_bookkeeping(name)) return true;
    std::vector<std::string>* list = is_hidden(name) ? &hidden_ : is_no_data(name) ? &no_data_ : nullptr;
    if (is_in_progress(name) || is_in_open_transaction(path)) list = &in_progress_;
    if (list == nullptr) return false;
    const auto add_skipped = [&](const fs::path& file) {
      const std::optional<uint64_t> size = records::file_size(file.string());
      if (size && seen_.insert(file).second && (list == &in_progress_ || *size > 0))
        leave_out(file, name_of_found(file), *list);
    };
    add_skipped(path);
    std::error_code error;
    for (fs::recursive_directory_iterator entry(path, error), end; !error && entry != end; entry.increment(error))
      if (!is_bookkeeping(entry->path().filename().string())) add_skipped(entry->path());
    return true;
  }

  std::string name_of_found(const fs::path& path) const {
    return path.lexically_relative(base_.empty() ? "." : base_).string();
  }
  std::string shown(const std::string& name) const { return redact_ ? without_folder_values(name) : name; }

  Result<void> add_file(const fs::path& path, bool found) {
    if (!seen_.insert(path).second) return {};
    const std::string name = found ? name_of_found(path) : path.filename().string();
    if (is_hidden(name) && is_in_progress(name)) return leave_out(path, name, in_progress_), Result<void>();
    const Result<bool> committed = is_committed(path, found);
    if (!committed) return std::unexpected(committed.error());
    if (!*committed) return leave_out(path, name, uncommitted_), Result<void>();
    Part& part =
        listing_.parts.emplace_back(Part{*address_, shown(name), columns_in(fs::path(name).parent_path()), found});
    part.address.location = path.string();
    return {};
  }

  void leave_out(const fs::path& path, const std::string& name, std::vector<std::string>& names) {
    listing_.consulted.push_back(path.string());
    names.push_back(shown(name));
  }

  /// The sink's folder is the first above the file that is no partition folder.
  Result<bool> is_committed(const fs::path& path, bool found) {
    std::error_code ignored;
    fs::path sink = fs::absolute(path, ignored).lexically_normal().parent_path();
    for (fs::path relative = path.filename();; sink = sink.parent_path()) {
      if (found || is_folder(sink / SparkLog::kFolder)) {
        const Result<SparkLog*> log = log_of(sink);
        if (!log) return std::unexpected(log.error());
        if (*log != nullptr) return (*log)->take(relative);
      }
      if (sink.filename().string().find('=') == std::string::npos) return true;
      relative = sink.filename() / relative;
    }
  }

  /// nullptr if `folder` has no log of Spark's. Fails if it has that of a table format.
  Result<SparkLog*> log_of(const fs::path& folder) {
    std::error_code ignored;
    const auto [entry, fresh] = logs_.try_emplace(fs::weakly_canonical(folder, ignored));
    if (const std::string_view format = fresh ? table_format_of(folder) : ""; !format.empty())
      return records::invalid(
          fmt::format("{}: the format is not recognised: the folder looks like a table of {}", folder.string(), format),
          "only its log tells which files count; export the table as Parquet, CSV or JSON lines");
    if (fresh && is_folder(folder / SparkLog::kFolder)) {
      Result<SparkLog> log = SparkLog::read(folder);
      if (!log) return std::unexpected(log.error());
      listing_.consulted.insert(listing_.consulted.end(), log->batch_files().begin(), log->batch_files().end());
      entry->second = std::make_unique<SparkLog>(std::move(*log));
    }
    return entry->second.get();
  }

  bool redact_;
  Listing listing_;
  std::map<fs::path, std::unique_ptr<SparkLog>> logs_;
  std::vector<std::string> uncommitted_;
  std::vector<std::string> in_progress_;
  std::vector<std::string> hidden_;
  std::vector<std::string> no_data_;
  // Of the current address:
  const Address* address_ = nullptr;
  fs::path base_;  // the folder, or the part of the pattern before its first wildcard
  std::set<fs::path> seen_;
};

}  // namespace

bool is_pattern(const std::string& location) {
  std::error_code ignored;
  return has_wildcard(location) && location.find("://") == std::string::npos && !location.starts_with("sqlite:") &&
         !fs::exists(location, ignored);
}

std::string short_name(const std::string& location) {
  if (location == "-") return "standard input";
  if (location.starts_with("/dev/") || is_pattern(location)) return location;
  std::string name = secrets::without_password(location);
  while (name.size() > 1 && name.ends_with('/')) name.pop_back();
  return name.substr(name.rfind('/') + 1);
}

Result<Listing> list_parts(const Dataset& dataset, bool redact) {
  Lister lister(redact);
  for (const Address& address : dataset.addresses)
    if (const Result<void> added = lister.add(address); !added) return std::unexpected(added.error());
  return lister.finish();
}

}  // namespace wavetank::verify

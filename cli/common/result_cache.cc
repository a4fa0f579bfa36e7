// The default folder follows the XDG Base Directory Specification.
#include "cli/common/result_cache.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <cstdio>
#include <cstdlib>
#include <string>
#include <utility>

#include "base/escape.h"
#include "base/ranges.h"
#include "cli/common/output.h"
#include "cli/common/program.h"
#include "wavetank/option.h"

namespace wavetank::cli {
namespace {

std::string cache_variable(const char* name) {
  const char* const value = std::getenv(name);
  return value != nullptr ? value : "";
}

/// "" without a home folder.
std::string default_cache_folder() {
  if (const std::string caches = cache_variable("XDG_CACHE_HOME"); caches.starts_with('/'))
    return caches + "/wavetank/runs";
  const std::string home = cache_variable("HOME");
  return home.starts_with('/') ? home + "/.cache/wavetank/runs" : "";
}

bool has_cacheable_system() { return ranges::any_of(program().systems, &SystemKind::cacheable); }

}  // namespace

void add_cache_option(CLI::App& command, ProcessOptions& processes) {
  if (!has_cacheable_system()) return;
  command.add_flag_callback(
      "--no-cache", [&processes] { processes.cache = false; },
      "Simulate every run, and neither read nor write the cache");
}

std::unique_ptr<harness::RunCache> default_run_cache(const ProcessOptions& processes) {
  const std::string chosen = cache_variable("WAVETANK_CACHE");
  harness::RunCacheOptions options{.folder = chosen.empty() ? default_cache_folder() : chosen};
  // With --no-fork, a debugger must see the runs.
  if (!processes.cache || !processes.fork || chosen == "off" || options.folder.empty() || !has_cacheable_system())
    return {};
  if (const std::string text = cache_variable("WAVETANK_CACHE_SIZE"); !text.empty()) {
    ByteSize size;
    if (const Result<void> read = parse_option(text, size); !read) {
      print_error("results are not cached; WAVETANK_CACHE_SIZE: {}", escape::terminal(read.error().message));
      return {};
    }
    options.max_bytes = size.bytes;
  }
  Result<std::unique_ptr<harness::RunCache>> cache = harness::RunCache::open(std::move(options));
  if (cache) return std::move(*cache);
  if (!chosen.empty())
    print_error("results are not cached; WAVETANK_CACHE: {}", escape::terminal(cache.error().message));
  return {};
}

void print_cache_hits(const ViewOptions& view, const harness::RunCache* cache) {
  if (view.verbose && cache != nullptr && cache->hits() > 0)
    fmt::print(stderr, "{} came from the cache in {}\n", reports::counted(cache->hits(), "result"),
               escape::terminal(cache->folder()));
}

}  // namespace wavetank::cli

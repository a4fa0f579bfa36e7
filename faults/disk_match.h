// DiskMatch: which disk operations a fault means: the nodes, the operations, the files, a share of them.
#pragma once

#include <array>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "faults/kind.h"
#include "wavetank/cluster.h"
#include "wavetank/option.h"

namespace wavetank::faults {

/// In the order of DiskRequest::Kind.
constexpr std::array<std::string_view, 7> kDiskOperations = {"append", "read",   "sync", "truncate",
                                                             "rename", "remove", "list"};
std::string_view name_of(DiskRequest::Kind operation);

/// The settings that every fault of disks has; a kind's own settings derive from it.
struct DiskMatch : NodeMatch {
  std::vector<std::string> operation;  ///< append, read, sync, truncate, rename, remove, list. Empty: all
  std::string file;                    ///< only files whose name starts so
  Probability share = Probability::always();

  /// Names the nodes and refuses unknown operations.
  void check(SettingsCheck& check) const;
};

/// The keys of DiskMatch, for the table of settings S, followed by the kind's own.
template <class S>
std::vector<Option> disk_options(std::vector<Option> own) {
  std::vector<Option> options;
  options.push_back(nodes_option<S>("The nodes whose disks are affected."));
  options.push_back(option<S, std::vector<std::string>>(
      "operation", &S::operation, "Affect only these operations: append, read, sync, truncate, rename, remove, list."));
  options.push_back(option<S, std::string>("file", &S::file, "Affect only files whose name starts with this prefix."));
  options.push_back(option<S, Probability>("share", &S::share, "Fraction of the matching operations to affect."));
  for (Option& more : own) options.push_back(std::move(more));
  return options;
}

/// What to do with an operation that is hit; `draw` is uniform over 64 bits and belongs to that operation.
using DiskDecision = std::function<DiskAction(uint64_t draw)>;

/// Installs a rule that counts what it hits.
void install_disk(Injection& injection, const DiskMatch& match, DiskDecision decide);

}  // namespace wavetank::faults

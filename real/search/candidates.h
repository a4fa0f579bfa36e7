// Candidates: the trials that have failed in a search, and the runs that confirm and shrink them.
#pragma once

#include <list>
#include <map>
#include <memory>
#include <optional>

#include "real/record/spool.h"
#include "real/search/agenda.h"
#include "real/search/confirmation.h"
#include "real/search/search.h"
#include "scenarios/suite/pool.h"

namespace wavetank::real {

/// What the parts of one search share.
struct SearchContext {
  SearchSubject subject;
  const SearchSettings& settings;
  RealOptions options;
  Spool spool;  ///< has the record of a candidate under the number of its trial
  Agenda agenda;
  SearchResult result = {};

  Duration elapsed() const { return scenarios::wall_clock() - settings.began; }
  /// A line of progress, with the time.
  void tell(const std::string& text) const;
};

class Candidates {
 public:
  /// `context` must outlive it.
  explicit Candidates(SearchContext& context) : context_(context) {}

  void add(size_t trial) { entries_.push_back({trial}); }
  /// Starts runs and takes their results. With `may_begin`, also for a candidate that has had none.
  void poll(bool may_begin);
  /// Ends all runs, and enters what is known by now into the result.
  void finish();

  bool empty() const { return entries_.empty(); }
  bool has_begun() const;
  /// Whether a failure is likely enough for the search to stand back.
  bool needs_cores() const;
  bool has_enough() const { return confirmed_ >= context_.settings.max_fail; }

 private:
  struct Entry {
    size_t trial;
    std::unique_ptr<Confirmation> confirmation = {};
    std::unique_ptr<scenarios::ProcessPool> runs = {};
    std::map<uint64_t, Confirmation::Attempt> attempts = {};  // by token

    bool is_confirmed() const { return confirmation && confirmation->failed_plan() != nullptr; }
    bool is_likely() const { return confirmation && !confirmation->is_doubtful(); }
  };

  void begin(Entry& entry);
  void start_attempts(Entry& entry);
  void take_attempt(Entry& entry, const scenarios::ChildEnding& ending);
  void end(Entry& entry);
  void keep_failure(const Entry& entry, const Confirmation::Plan& plan);

  SearchContext& context_;
  std::list<Entry> entries_;
  uint64_t next_token_ = uint64_t{1} << 32;  // above the numbers of trials, with which it shares the spool
  uint64_t confirmed_ = 0;
};

}  // namespace wavetank::real

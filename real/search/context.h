// What the parts of one search share. The process of a run has a copy, as of its start.
#pragma once

#include <fmt/format.h>

#include "real/record/spool.h"
#include "real/search/agenda.h"
#include "real/search/board.h"
#include "real/search/search.h"
#include "scenarios/suite/pool.h"

namespace wavetank::real {

struct SearchContext {
  SearchSubject subject;
  const SearchSettings& settings;
  RealOptions options;
  Spool spool;  ///< has the record of a candidate under the number of its trial
  TrialBoard board;
  Agenda agenda;
  SearchResult result = {};

  Duration elapsed() const { return scenarios::wall_clock() - settings.began; }
  /// A line of progress, with the time.
  void tell(const std::string& text) const {
    settings.tell(fmt::format("{:3}:{:02}  {}", elapsed() / 60_s, elapsed() / 1_s % 60, text));
  }
};

}  // namespace wavetank::real

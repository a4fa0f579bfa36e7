// How much the answer about one scenario leaves to --verbose and the page.
#pragma once

#include <cstdint>

namespace wavetank::reports {

/// Each level also leaves out all that the earlier ones do.
enum class Brevity : uint8_t {
  kNone,
  kNoSeeds,    ///< no seed or phase, except those that a failure needs
  kKeysOnly,   ///< the other checks that hold are not counted, and several assumptions have only their keys
  kPlainPass,  ///< a pass names the phases of the recovery without their causes
  kFewFaults,  ///< the table has fewer rows
  kNoMargin,   ///< not the scenario's summary, the margin, the assumptions or the number of further remedies
  kNoTable,    ///< a sentence names the faults in place of their table
};

}  // namespace wavetank::reports

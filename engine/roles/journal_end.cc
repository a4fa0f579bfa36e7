// Telling a torn end from a misread one and from damage.
#include "engine/roles/journal_end.h"

#include <utility>

#include "engine/events/events.h"

namespace wavetank::engine {

bool JournalEnd::may_be_cut(Env& env, const Bytes& file, uint64_t good_bytes) {
  if (good_bytes == file.size()) return true;
  if (!end_.confirmed(file.slice(good_bytes, file.size() - good_bytes))) return false;
  if (!sound_frame_behind(file, good_bytes)) return true;
  if (!std::exchange(damage_told_, true))
    env.report(make_event(events::JournalDamaged{static_cast<int64_t>(good_bytes), static_cast<int64_t>(file.size())}));
  return false;
}

}  // namespace wavetank::engine

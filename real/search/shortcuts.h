// Shortcuts: skips the waiting of a trial in which nothing can happen. They only serve to find candidates.
#pragma once

#include <map>
#include <string>

#include "real/run/site.h"
#include "real/search/profile.h"

namespace wavetank::real {

class Shortcuts {
 public:
  /// Both must outlive it.
  Shortcuts(Site& site, const Profile& profile) : site_(site), profile_(profile) {}

  /// A task of the loop. It keeps track of the members even while it is not `enabled`.
  void poll(bool enabled);
  /// The waiting that was saved since the last call.
  Duration take_saved() { return std::exchange(saved_, {}); }
  bool any_taken() const { return any_taken_; }

 private:
  struct Member {
    Exchange seen;  ///< its latest exchange with its coordinator
    uint32_t incarnation = 0;
    Time heard;
    Time silent_since = Time::never();
  };

  void note(const Exchange& exchange);
  Time eviction_time(const Member& member) const;
  void evict(const Member& member);
  void skip(Duration time);

  Site& site_;
  const Profile& profile_;
  size_t noted_ = 0;                       // exchanges
  std::map<std::string, Member> members_;  // by id
  std::map<NodeId, uint32_t> joined_;      // the latest incarnation that has asked to join
  Duration saved_;
  bool any_taken_ = false;
};

}  // namespace wavetank::real

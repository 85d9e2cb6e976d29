// When a member may stand for election, and whether it may stand in the way of others (PROTOCOL.md §4). It is told what
// happened, and owns the rules that follow from that; how an election goes is the Election's business.
#pragma once

#include <map>

#include "common/base/ids.hpp"
#include "common/base/random.hpp"
#include "common/order/alarm.hpp"
#include "common/order/options.hpp"

namespace gavel::order {

class Candidacy {
 public:
  Candidacy(const Options& options, Random& random, Alarms& alarms, TimePoint now);

  // ---- what happened
  /// It founds the group: `first` stands at once, the others leave it the time for two beats that may be lost.
  void founds(TimePoint now, bool first);
  /// Somebody has promised something: this founder comes late, and is as cautious as anybody.
  void group_lives(TimePoint now);
  /// A leader was heard. `delay`: how long to leave others the chance to stand first, should it fall silent.
  void leader_heard(TimePoint now, Duration delay) { not_before(now + options_.suspicion + delay); }
  /// The leader is known to be gone, or counts for nothing.
  void leader_gone(TimePoint now, Duration delay) { not_before(now + delay); }
  /// It stands for election, or has given its vote to another.
  void took_part(TimePoint now);
  void lost(TimePoint now);
  void stepped_down(TimePoint now);
  /// Others follow a leader that this member does not hear: they go first.
  void stands_outside(TimePoint now);
  /// It has seen a leader that serves: what it lost or overruled before is forgiven.
  void leader_serves() { lost_ = overruled_ = false; }
  /// Resets the backoff after failed elections.
  void leader_commits() {
    failures_ = 0;
    votes_.clear();
  }
  void voted_for(Uid candidate) { ++votes_[candidate]; }
  /// It has swallowed a higher uid's token.
  void overrules() { overruled_ = true; }
  /// It may not stand yet, and looks again before long. Or there is nothing to look for.
  void look_again(TimePoint now) { alarm_.set(std::max(not_before_, now + options_.heartbeat / 5)); }
  void rest() { alarm_.clear(); }

  // ---- what follows
  TimePoint not_before() const { return not_before_; }
  /// Of a new group, for the suspicion time at most: it beats often, and does not wait to be told that it is heard.
  bool founding(TimePoint now) const { return now < founding_until_; }
  /// It has lost an election since it last saw a leader: it lets the tokens of others pass.
  bool has_lost() const { return lost_; }
  /// It has overruled a higher uid since it last saw a leader: once is enough.
  bool has_overruled() const { return overruled_; }
  /// How often it has voted for that candidate since a leader last committed.
  int votes_for(Uid candidate) const { return votes_.contains(candidate) ? votes_.at(candidate) : 0; }

 private:
  void not_before(TimePoint at) {
    not_before_ = at;
    alarm_.set(at);
  }

  /// Counts a failure, and returns a random wait whose range doubles with each one.
  Duration back_off();

  const Options& options_;
  Random& random_;
  Alarm alarm_;
  TimePoint not_before_;
  TimePoint founding_until_ = kLongAgo;
  std::uint64_t failures_ = 0;
  std::map<Uid, int> votes_;
  bool lost_ = false;
  bool overruled_ = false;
};

}  // namespace gavel::order

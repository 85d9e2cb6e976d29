// One time for all members of a cluster or a group, which no single system clock can move. It advances with the steady
// clock. A member that starts asks the others for it, followers track the keeper, and a new keeper continues with the
// time that it had. System clocks only correct it gradually, to what a majority of the voters agree on. If no running
// member knows the time, as after a full outage, a majority's system clocks set it.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "common/base/time.hpp"
#include "common/wire/discovery_messages.hpp"
#include "common/wire/order_types.hpp"

namespace gavel::hosting {

class MajorityClock {
 public:
  struct Setup {
    std::string name;  ///< The cluster's or the group's, for envelopes.
    wire::Member self;
    WallTime served = {};         ///< When this member last served, if that is known.
    bool founds = false;          ///< This member's system clock sets the time.
    bool always_hurries = false;  ///< While the time is unknown, asks often even if too few voters respond.
  };
  struct Peer {
    Uid uid;
    bool tells_time = false;
    bool uses_own_clock = false;  ///< Its release stamps entries with its system clock.
    TimePoint heard;
  };
  /// Sorted by ID.
  using Peers = std::vector<Peer>;

  /// A time that rests on system clocks alone, because no running node knows the cluster's time.
  struct Estimate {
    WallTime time;
    WallTime machine;     ///< This machine's clock at the same moment.
    Duration downtime{};  ///< How long this node was down if `time` is right.
  };
  /// The time stays unknown for as long as this returns false.
  using Approval = std::function<bool(TimePoint now, const Estimate& estimate)>;

  /// Without `approves`, the clock takes every estimate.
  MajorityClock(Setup setup, Now machine, Approval approves = {});

  /// What the parts of the node are told instead of what the machine's clock says.
  Now tell(Now machine);
  Now at(TimePoint now) const { return {now, WallTime{(now.time_since_epoch() + time_).count()}, known_}; }
  bool known() const { return known_; }
  /// Adds time that the steady clock has not counted.
  void skip(Duration time) {
    time_ += time;
    assumed_ += time;
    heard_.clear();  // it is of the time before, and so may be the answers that are on their way
    void_until_ = ran_at_;
  }

  /// A stamp of an earlier life: the time is not before it.
  void begin_after(WallTime stamp);
  /// Who keeps the time, and whether anything depends on it.
  struct Keepers {
    Uid keeper;               ///< The leader, or 0 if none is heard.
    std::vector<Uid> voters;  ///< Sorted. Empty while they are unknown.
    bool open = false;        ///< Corrections are very slow, so that auctions keep their length.
    /// Of the other groups that this node votes in; needed until the time is known.
    std::vector<std::vector<Uid>> other_voters = {};
  };
  /// Corrects the time, and returns the peers to which to send question(). Call it several times a second.
  std::vector<Uid> run(TimePoint now, const Keepers& keepers, Peers peers);

  /// These two return a frame for a peer.
  Bytes question(TimePoint now) const;
  Bytes answer(TimePoint now, const wire::AskTime& ask) const;
  void on(TimePoint now, Uid from, const wire::TellTime& told);

  /// Corrects the time to a majority's system clocks, even while auctions are open. It jumps forwards. It never jumps
  /// back, because log entries are stamped with it, and runs at half speed instead. Returns false unless this node is
  /// the keeper.
  bool synchronize(TimePoint now);

  /// A node that starts alone takes its downtime from its own clock. If that clock steps back soon afterwards, this
  /// returns the step, at most that downtime. Each step is returned once.
  Duration take_false_downtime(TimePoint now);

  /// How far the machine's clock is ahead of the time; nothing while that is not known.
  std::optional<Duration> error_of_machine() const;
  /// The same as in "5 s ahead of" or "5 s behind". It is empty for up to a second.
  std::string error_in_words() const;

 private:
  /// What a clock says, less what this node's steady clock says.
  using Offset = Duration;
  struct Heard {
    TimePoint asked = kLongAgo;
    TimePoint at = kLongAgo;  ///< when it told the rest
    Duration error{};
    Offset machine{};
    bool knows = false;  ///< the cluster's time
    Offset time{};
  };
  /// The machines' clocks of some voters, this node's own among them.
  struct Clocks {
    struct One {
      Offset offset;
      Duration error;
    };
    std::vector<One> heard;
    std::size_t count = 0;  ///< of voters that could tell

    bool is_majority(std::size_t some) const { return 2 * some > count; }
    std::optional<std::pair<Offset, Offset>> agreement() const;
  };

  /// What is compared of the voters: their machines' clocks, or what they have for the cluster's time.
  enum class Of { machines, times };

  static Offset offset(WallTime time, TimePoint at) { return Duration(time.micros) - at.time_since_epoch(); }
  std::vector<Uid> ask(TimePoint now, const Keepers& keepers);
  const Peer* find_peer(Uid uid) const;
  bool will_be_known(TimePoint now, const Keepers& keepers) const;
  void find_out(TimePoint now, const Keepers& keepers);
  bool lives_among_released(TimePoint now, const Keepers& keepers) const;
  bool find_out_from(TimePoint now, Clocks clocks);
  bool take_estimate(TimePoint now, Offset time);
  void take(Offset time);
  void take_own();
  void leave_own(TimePoint now, const Keepers& keepers);
  void note_keeper(Uid keeper);
  void draw(const Keepers& keepers, Duration elapsed);
  void draw_as_keeper(const Keepers& keepers, Duration elapsed);
  Clocks clocks_of(TimePoint now, const std::vector<Uid>& voters, Of what) const;
  const Heard* heard_lately(TimePoint now, Uid uid) const;

  const Setup setup_;
  const Approval approves_;
  const TimePoint started_;
  Peers peers_;
  std::map<Uid, Heard> heard_;
  Offset machine_;
  Offset least_;      ///< it is not earlier than that
  Offset time_;       ///< while it is not known: a guess that is never too late
  Offset assumed_{};  ///< The time that a lone node took from its clock, less the steps since.
  Duration assumed_downtime_{};
  bool known_ = false;
  bool own_ = false;      ///< it is that of this machine alone, since nobody could tell: passed on to nobody
  bool was_own_ = false;  ///< and may still be far from the others'
  Uid keeper_;
  TimePoint keeper_since_ = kLongAgo;
  TimePoint correct_until_ = kLongAgo;  ///< See synchronize().
  TimePoint ran_at_;
  TimePoint void_until_;  ///< what was asked until then, by a former life or before a skip, is not heeded
};

}  // namespace gavel::hosting

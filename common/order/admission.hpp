// Whether a node that starts again from what it kept may take part (PROTOCOL.md §4, "Coming back"). Its data may be an
// old copy, and lack what it promised and acknowledged since: it asks the others, and until enough of them have
// answered its replicas hold still (Setup::held). Here is what is asked, what is answered, and what follows from it;
// who carries the messages also writes down, before the first replica takes part, which life that is.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "common/order/replica.hpp"
#include "common/wire/return_messages.hpp"

namespace gavel::order {

/// Adds to an answer what this replica, of a node that was asked, knows of the one that asks.
void remember(const wire::Member& asking, const wire::Returning& question, GroupId group, const Replica& replica,
              wire::Remembered& answer);

class Admission {
 public:
  /// `peer`: where answers are to go. `patience`: how long one may take.
  Admission(wire::Member self, Lives lives, std::string peer, Duration patience);

  /// This replica holds still, and starts from that.
  void hold(GroupId group, const Replica& replica);
  /// A recovery has replaced the replica. If it still waits, it now waits for the voters of its new configuration.
  void replace(GroupId group, const Replica& replica);

  const wire::Returning& question() const { return question_; }
  /// What those who have answered are to be asked now, if anything. Words of another life may reach one of them only
  /// after its answer. So a node that takes part asks again, for lives alone, each time after twice as long.
  std::optional<wire::Returning> follow_up(TimePoint now);
  /// An answer to that counts only if it names a higher life, and comes from somebody who hears a leader.
  bool answers_follow_up(Uid from, const wire::Remembered& answer) const;
  bool has_answered(Uid uid) const { return answered_.contains(uid); }
  /// What a node remembers. It may come late, when this one takes part already. Returns what it knows that these data
  /// do not, so that they are an old copy: "knows ...", "heard it ..."; empty: nothing.
  std::string hear(TimePoint now, const wire::Member& from, const wire::Remembered& answer);
  /// Somebody objected who hears a leader: this node is to end. Who hears none may be the one whose data are not
  /// wanted, and only keeps this node out of the groups that it waits for.
  bool is_overtaken() const { return overtaken_; }
  /// Who objects, and what it knows. Once this node waits for nothing, only those who are still there.
  std::map<Uid, std::string> objections(TimePoint now) const;
  /// Those who are there and answer from old copies themselves: these data know a life of theirs that they lack. They
  /// may have gone another way since, so their word lets nobody in, and one that serves keeps this node out.
  std::set<Uid> copies(TimePoint now) const;

  /// The groups in which this node may take part from now on.
  std::vector<GroupId> admitted(TimePoint now);
  bool waits() const { return !held_.empty(); }
  bool waits_for(GroupId group) const;
  /// When to ask again for who is admitted, if no answer comes.
  TimePoint next_deadline() const;

 private:
  struct Held {
    wire::KeptGroup kept;
    wire::Term last_term;  ///< of the newest log that anybody told of
    Slot last;
    wire::Config config;              ///< by that log
    TimePoint enough_since = kNever;  ///< a majority has answered
  };

  struct Objection {
    Incarnation life;  ///< of the one who objects
    std::string why;
    TimePoint heard;
  };

  struct Copy {
    Incarnation life;
    bool serves = false;  ///< it has heard a leader in that life
    TimePoint heard;
  };

  bool note_if_copy(TimePoint now, const wire::Member& from, const wire::Remembered& answer);
  bool is_barred() const;
  std::string earlier_objection(const wire::Member& of) const;
  std::string objection(const wire::Remembered& answer);
  static std::string contradiction(const wire::KeptGroup& kept, const wire::KnownGroup& known);
  bool may_take_part(Held& held, TimePoint now) const;

  const wire::Member self_;
  const Duration patience_;
  wire::Returning question_;
  std::vector<Held> held_;
  std::map<Uid, Incarnation> latest_;  ///< life of each voter, by these data
  std::map<Uid, Copy> copies_;
  std::set<Uid> answered_;
  std::map<Uid, Objection> objections_;  ///< while there is one, this node takes part in nothing more
  bool overtaken_ = false;
  TimePoint twin_heard_ = kLongAgo;
  TimePoint first_admitted_ = kNever;
  TimePoint follow_up_at_ = kNever;
};

}  // namespace gavel::order

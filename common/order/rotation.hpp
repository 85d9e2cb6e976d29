// Whose turn it is, in a group whose members fill the slots in turn (PROTOCOL.md §5): the leader says in its view who
// has one, asks for its own when only it can order what is due, and begins a new view when an owner has died, restarted
// or stalled, or one that could have a turn has none. In other groups the leader alone fills slots, and nothing of this
// happens.
#pragma once

#include <vector>

#include "common/order/core.hpp"
#include "common/order/election.hpp"

namespace gavel::order {

class Rotation {
 public:
  explicit Rotation(Core& core) : core_(core) {}

  /// Who fills the slots after a new leader's view.
  std::vector<wire::Member> owners(const Victory& victory) const;
  /// Whether others have a turn, too.
  bool is_shared() const { return core_.log.derived().view.rotation.size() > 1; }
  /// The owners of the slots before the leader's next fill theirs, with nothing if there is nothing.
  void ask_for_turn();
  /// The leader looks whether another view is due.
  bool is_to_change(Reign& reign);

 private:
  /// An owner is dead, has started again, or is no voter any more.
  bool lacks_an_owner() const;
  /// It leaves the slot empty although it could fill it.
  bool stalls(Reign& reign);
  /// Somebody could have a turn, for some time already, and has none.
  bool could_have_more();
  bool may_own(Uid voter) const;
  Duration next_backoff(Uid owner);

  Core& core_;
  /// The term that ended because an owner failed, and the owners that remain. The next view has no others, so that
  /// faulty voters cannot replace each other forever.
  wire::Term shrunk_;
  std::vector<Uid> remaining_;
};

}  // namespace gavel::order

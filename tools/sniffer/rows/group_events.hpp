// Makes a row for each new leader and each change of a group's members.
#pragma once

#include <map>

#include "tools/sniffer/rows/row.hpp"

namespace gavel::sniffer {

class GroupEvents {
 public:
  explicit GroupEvents(RowConsumer consumer) : consumer_(std::move(consumer)) {}

  void take(const Seen& seen);
  void tick(WallTime now);

 private:
  struct Group {
    wire::Term term;  ///< That of the latest leader.
    Slot commit;
    std::uint64_t election_round = 0;
    WallTime election_began;
    wire::Term transferred;  ///< The latest term that a leadership transfer began.
    wire::Config members;    ///< Empty until a token or a log entry lists them.
    bool knows_learners = false;
    std::pair<wire::Term, Slot> last_change;
    SharedRow uncommitted;  ///< A group changes its members one entry at a time.
  };

  void on_term(Group& group, const Seen& seen, const wire::Term& term, bool is_first_entry);
  void on_entry(Group& group, const Seen& seen, const wire::Entry& entry, Slot index);
  void on_commit(Group& group, const Seen& seen, const wire::Term& term, Slot commit);
  void give_up_on_change(Group& group);

  RowConsumer consumer_;
  std::map<GroupId, Group> groups_;
};

}  // namespace gavel::sniffer

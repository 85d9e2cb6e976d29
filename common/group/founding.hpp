// Whether a group is to be founded. The first member on the list founds it, and must not if it lives already: this
// member may have lost its disk. So it asks the others, and founds only when all of them have said that they hold
// nothing. Every member without data asks, because a new address can make any of them the first.
#pragma once

#include <set>
#include <string>

#include "common/group/seats.hpp"
#include "common/wire/return_messages.hpp"

namespace gavel::group {

class Founding {
 public:
  /// `lives`: in which this member took part.
  Founding(const wire::Member& self, Lives lives, std::string peer)
      : self_(self), question_{std::move(lives), std::move(peer), {}} {
    question_.groups.push_back({});  // whichever there is
  }

  const wire::Returning& question() const { return question_; }
  /// False: this member took part before, so its data are an old copy, made before there were any.
  bool hear(Uid from, const wire::Remembered& answer) {
    if (answer.life != self_.incarnation) return true;
    if (answer.another) return false;
    for (const auto& known : answer.groups)
      if (known.promised || known.durable) return false;
    if (answer.groups.empty())
      hold_nothing_.insert(from);
    else
      lives_ = true;
    return true;
  }

  /// Somebody holds it: this member joins.
  bool lives() const { return lives_; }
  /// All members are there, with the same list, and hold nothing.
  bool is_due(const Seats& seats) const {
    const auto everybody = seats.everybody();
    if (!everybody || !seats.missing().empty()) return false;
    for (const Uid uid : everybody->voters)
      if (uid != self_.uid && !hold_nothing_.contains(uid)) return false;
    return true;
  }

 private:
  const wire::Member self_;
  wire::Returning question_;
  std::set<Uid> hold_nothing_;
  bool lives_ = false;
};

}  // namespace gavel::group

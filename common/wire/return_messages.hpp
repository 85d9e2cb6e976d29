// What a node says that starts again from what it kept, and what the others answer: whether they know more of its past
// than it does (common/order/PROTOCOL.md §4, "Coming back"). They travel by unicast, in group 0.
#pragma once

#include <string>
#include <vector>

#include "common/base/lives.hpp"
#include "common/wire/order_types.hpp"

namespace gavel::wire {

/// What a returning node still has of a group.
struct KeptGroup {
  GroupId group;
  Term promised;
  Term last_term;  ///< of the last entry in its log
  Slot last;

  GAVEL_FIELDS(group, promised, last_term, last);
};
/// From a node that starts again: does anybody know better?
struct Returning {
  static constexpr std::uint64_t kKind = 54;
  static constexpr Level kSince = 2;
  Lives lives;       ///< before this one
  std::string peer;  ///< endpoint of its ROUTER for nodes: where it wants the answer
  std::vector<KeptGroup> groups;
  GAVEL_FIELDS(lives, peer, groups);
};

/// What the answering node knows of a group that was asked about.
struct KnownGroup {
  GroupId group;
  Term promised;   ///< the highest term that the returning node is known to have promised
  Slot durable;    ///< up to where it acknowledged in exactly that term
  Term last_term;  ///< of the last entry in the answering node's own log
  Slot last;
  std::vector<Uid> voters;  ///< by that log

  GAVEL_FIELDS(group, promised, durable, last_term, last, voters);
};
/// To Returning.
struct Remembered {
  static constexpr std::uint64_t kKind = 55;
  static constexpr Level kSince = 2;
  Incarnation life;      ///< the one that asked
  Incarnation another;   ///< a life of that node which its data lack; 0: none is known
  bool running = false;  ///< another process under its uid was heard a moment ago: ask again
  std::vector<KnownGroup> groups;
  bool settled = false;  ///< the answering node hears a leader of the directory: the cluster lives with what it knows
  Lives lives{};         ///< of the answering node, before its present one
  GAVEL_FIELDS(life, another, running, groups, settled, lives);
};

}  // namespace gavel::wire

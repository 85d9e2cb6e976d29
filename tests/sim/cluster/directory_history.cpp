#include "tests/sim/cluster/directory_history.hpp"

#include <algorithm>
#include <map>

#include "common/base/features.hpp"
#include "tests/sim/checkers/violation.hpp"
#include "tests/sim/cluster/domain_checks.hpp"
#include "tests/sim/print.hpp"

namespace gavel::sim {
namespace {

bool contains(const std::vector<Uid>& uids, Uid uid) { return std::count(uids.begin(), uids.end(), uid) > 0; }
bool ascends(const std::vector<Uid>& uids) {
  return std::adjacent_find(uids.begin(), uids.end(), [](Uid a, Uid b) { return !(a < b); }) == uids.end();
}

[[noreturn]] void misplaced(const std::string& what) { throw Violation(Invariant::placement, what); }

/// The number of members that a running auction should have in a cluster without labels.
std::size_t auction_size(const DirectoryState& state) {
  return state.placement.replicas == 0 ? directory::kMaxMembers : state.placement.replicas;
}

bool groups_shrink(const DirectoryState& state) {
  return !state.rises.empty() && has(state.rises.back().level, Feature::shrinking_groups);
}

std::size_t lost_among(const std::vector<Uid>& members, const DirectoryState& state) {
  return static_cast<std::size_t>(std::ranges::count_if(members, [&](Uid uid) {
    return !state.nodes.contains(uid) || state.nodes.at(uid).life == directory::Life::lost;
  }));
}

void check_no_lost_fourth(const DirectoryState& state, const std::string& id, const std::vector<Uid>& members) {
  const auto up = std::ranges::count_if(
      members, [&](Uid uid) { return state.nodes.contains(uid) && state.nodes.at(uid).life == directory::Life::up; });
  if (groups_shrink(state) && members.size() == 4 && up == 3 && lost_among(members, state) == 1)
    misplaced(id + " keeps a lost member among " + show(members) + ", so it survives no further failure");
}

void check_seats(const DirectoryState& state) {
  std::map<Uid, std::uint32_t> seats;
  for (const auto& [id, auction] : state.auctions) {
    // An auction that has ended keeps the members that it had. With labels, check_domains() judges the number.
    const bool any_size = auction.outcome || !state.placement.domains.empty();
    const std::size_t most = any_size ? directory::kMaxVoters : auction_size(state);
    if (auction.members.empty() || auction.members.size() > most || !ascends(auction.members))
      misplaced("the members of " + id + " are " + show(auction.members));
    if (auction.outcome) continue;
    for (const auto uid : auction.members) ++seats[uid];
  }
  for (const auto& [uid, node] : state.nodes) {
    if (node.used != seats[uid])
      misplaced(show(uid) + " has " + std::to_string(seats[uid]) + " seats, and uses " + std::to_string(node.used) +
                " slots");
    if (node.used > node.slots && node.slots != 0)  // without slots it keeps what nobody takes
      misplaced(show(uid) + " uses " + std::to_string(node.used) + " of " + std::to_string(node.slots) + " slots");
  }
}

/// A fit node with a slot free that serves the auction not yet; nobody if there is none.
Uid candidate(const DirectoryState& state, const directory::Auction& auction) {
  for (const auto& [uid, node] : state.nodes)
    if (node.is_fit() && node.used < node.slots && !contains(auction.members, uid)) return uid;
  return {};
}

void check_staff(const DirectoryState& state) {
  if (!state.placement.domains.empty()) return check_domains(state);
  for (const auto& [id, sale] : state.sales)
    if (!sale.archived) check_no_lost_fourth(state, id, sale.members);
  for (const auto& [id, auction] : state.auctions) {
    if (auction.outcome) continue;
    check_no_lost_fourth(state, id, auction.members);
    const auto free = candidate(state, auction);
    if (!free) continue;
    if (auction.members.size() < auction_size(state))
      misplaced(id + " has only " + show(auction.members) + ", and " + show(free) + " has a slot free");
    for (const auto uid : auction.members) {
      const auto node = state.nodes.find(uid);
      const bool unfit =
          node == state.nodes.end() || node->second.life == directory::Life::lost || node->second.is_leaving();
      if (unfit) misplaced(show(uid) + " is unfit and keeps its seat in " + id + ", and " + show(free) + " is free");
    }
  }
}

void check_items(const DirectoryState& state) {
  std::set<GroupId> groups;
  std::map<std::string, std::uint32_t> runs;
  std::map<std::string, int> taken;  // it runs, or it is sold
  std::set<std::string> running;
  for (const auto& [name, standing] : state.standing)
    if (!groups.insert(standing.group).second)
      throw Violation(Invariant::exactly_once, "two services live in group " + print(standing.group));
  for (const auto& [id, auction] : state.auctions) {
    const auto& item = auction.terms.item;
    if (!groups.insert(auction.group).second)
      throw Violation(Invariant::exactly_once, "two auctions live in group " + print(auction.group));
    ++runs[item];
    if (!auction.outcome) running.insert(item);
    if ((!auction.outcome || auction.outcome->winner) && ++taken[item] > 1)
      throw Violation(Invariant::exactly_once, "the item " + item + " is sold twice");
  }
  for (const auto& [id, item] : state.items) {
    if (item.runs != runs[id])
      throw Violation(Invariant::exactly_once, "the item " + id + " ran " + std::to_string(item.runs) + " times, in " +
                                                   std::to_string(runs[id]) + " auctions");
    const auto right = running.contains(id) ? directory::ItemState::running
                       : taken[id] > 0      ? directory::ItemState::sold
                       : runs[id] > 0       ? directory::ItemState::unsold
                                            : directory::ItemState::on_offer;
    if (item.state != right)
      throw Violation(Invariant::exactly_once, "the item " + id + " is " + std::string(words_for(item.state)) +
                                                   ", and should be " + std::string(words_for(right)));
  }
}
}  // namespace

void DirectoryHistory::check(const DirectoryState& state) {
  check_items(state);
  check_seats(state);
  check_staff(state);
}

void DirectoryHistory::follow(Slot slot, const DirectoryState& state) {
  check(state);
  check_step(state);
  check_no_flapping(newest_, state);
  newest_ = state;
  slot_ = slot;
}

void DirectoryHistory::check_step(const DirectoryState& next) {
  for (const auto& [id, item] : newest_.items)
    if (!next.items.contains(id)) throw Violation(Invariant::durability, "the item " + id + " is forgotten");
  for (const auto& [uid, newcomer] : next.nodes)
    for (const auto& [other, before] : newest_.nodes)
      if (!newest_.nodes.contains(uid) && !newcomer.endpoints.client.empty() && next.nodes.contains(other) &&
          next.nodes.at(other).endpoints == newcomer.endpoints && next.nodes.at(other).life != directory::Life::lost)
        misplaced(show(uid) + " has come to the address of " + show(other) + ", which is not lost");
  for (const auto& [name, before] : newest_.standing) {
    const auto at = next.standing.find(name);
    if (at == next.standing.end() || at->second.fields() != before.fields())
      throw Violation(Invariant::durability, "the " + name + " is forgotten, or has become another one");
  }
  for (const auto& [id, before] : newest_.auctions) {
    const auto at = next.auctions.find(id);
    if (at == next.auctions.end()) throw Violation(Invariant::durability, "the auction " + id + " is forgotten");
    const auto& after = at->second;
    if (after.group != before.group || after.genesis != before.genesis || after.terms.fields() != before.terms.fields())
      throw Violation(Invariant::durability, "the auction " + id + " has become another one");
    if (before.outcome && (!after.outcome || after.outcome->fields() != before.outcome->fields()))
      throw Violation(Invariant::durability, "the outcome of " + id + " has become another one");
    check_members(before, after, next);
  }
}

void DirectoryHistory::check_members(const directory::Auction& before, const directory::Auction& after,
                                     const DirectoryState& next) {
  if (before.members == after.members) return;
  if (before.outcome) misplaced("the members of " + before.id + " change after its end");
  for (const auto uid : after.members) {
    if (contains(before.members, uid)) continue;
    ++seats_moved_;
    const auto node = next.nodes.find(uid);
    if (node == next.nodes.end() || !node->second.is_fit())
      misplaced(show(uid) + " is given a seat in " + before.id + ", and is not fit");
  }
  const bool allowed = std::any_of(before.members.begin(), before.members.end(),
                                   [&](Uid uid) { return !contains(after.members, uid) && shrinkable_.contains(uid); });
  const bool by_placement = !next.placement.domains.empty() ||
                            (before.members.size() > auction_size(next) && after.members.size() == auction_size(next));
  const bool drops_lost = groups_shrink(next) && after.members.size() == 3 &&
                          lost_among(after.members, next) < lost_among(before.members, next);
  if (after.members.size() < before.members.size() && !allowed && !by_placement && !drops_lost)
    misplaced(before.id + " shrinks from " + show(before.members) + " to " + show(after.members));
}

}  // namespace gavel::sim

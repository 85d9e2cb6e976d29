#include "node/directory/directory_staff.hpp"

#include <algorithm>
#include <functional>
#include <iterator>
#include <optional>
#include <set>
#include <tuple>

#include "common/base/check.hpp"
#include "common/base/features.hpp"
#include "node/directory/domain_plan.hpp"
#include "node/services/mistakes.hpp"

namespace gavel {
namespace {

using cluster::broken;
using cluster::Mistake;
using directory::kMaxMembers;
using directory::NodeRecord;

void insert(std::vector<Uid>& uids, Uid uid) {
  const auto at = std::lower_bound(uids.begin(), uids.end(), uid);
  if (at == uids.end() || *at != uid) uids.insert(at, uid);
}

bool contains(const std::vector<Uid>& uids, Uid uid) { return std::binary_search(uids.begin(), uids.end(), uid); }

enum class Served : std::uint8_t { auctions, sales };

Seats seats_in(const DirectoryState& state, Served served) {
  Seats seats;
  if (served == Served::auctions) {
    for (const auto& id : state.running) seats.emplace_hint(seats.end(), id, state.auctions.at(id).members);
  } else {
    for (const auto& [id, sale] : state.sales)
      if (!sale.archived) seats.emplace_hint(seats.end(), id, sale.members);
  }
  return seats;
}

std::map<Uid, NodeLoad> loads_in(const DirectoryState& state, Served served) {
  std::map<Uid, NodeLoad> loads;
  for (const auto& [uid, node] : state.nodes)
    loads[uid] = served == Served::sales ? NodeLoad{0, directory::kMaxSales} : NodeLoad{node.used, node.slots};
  if (served == Served::sales)
    for (const auto& [id, members] : seats_in(state, served))
      for (const Uid uid : members)
        if (const auto load = loads.find(uid); load != loads.end()) ++load->second.used;
  return loads;
}

std::size_t size_for(std::uint32_t chosen) { return chosen == 0 ? kMaxMembers : chosen; }

/// Fit nodes with a free slot, the one to be taken next first.
class Pool {
 public:
  Pool(const DirectoryState& state, Uid gone, Served served) {
    for (const auto& [uid, load] : loads_in(state, served))
      if (uid != gone && may_serve(state.nodes.at(uid)) && (load.used < load.capacity || broken(Mistake::seats_twice)))
        free_.insert({load.used, uid, load.capacity});
  }

  static bool may_serve(const NodeRecord& node) {
    return node.is_fit() || (broken(Mistake::staffs_draining) && node.life == directory::Life::up);
  }
  bool empty() const { return free_.empty(); }
  /// Takes a slot of the first node that is none of these.
  std::optional<Uid> take(const std::vector<Uid>& members) {
    const auto at = std::find_if(free_.begin(), free_.end(), [&](const Free& f) { return !contains(members, f.uid); });
    if (at == free_.end()) return {};
    Free taken = *at;
    free_.erase(at);
    if (++taken.used < taken.slots) free_.insert(taken);
    return taken.uid;
  }

 private:
  struct Free {
    std::uint32_t used = 0;
    Uid uid;
    std::uint32_t slots = 0;
    bool operator<(const Free& other) const { return used != other.used ? used < other.used : uid > other.uid; }
  };
  std::set<Free> free_;
};

/// A plan of seats: what stands in the state, and what is to be otherwise.
class Plan {
 public:
  Plan(const DirectoryState& state, Uid gone, Served served)
      : state_(state), gone_(gone), present_(seats_in(state, served)), pool_(state, gone, served) {}

  Seats make() {
    replace([this](Uid uid) { return is_lost(uid); });
    replace([this](Uid uid) { return is_draining(uid); });
    fill_up();
    // Removing a node that is not lost yet still needs the operator's consent to a smaller group.
    if (!gone_ && drops_lost_members(state_)) drop_lost_fourth();
    return std::move(due_);
  }

 private:
  bool is_lost(Uid uid) const {
    const auto node = state_.nodes.find(uid);
    return uid == gone_ || node == state_.nodes.end() || node->second.life == directory::Life::lost;
  }
  bool is_draining(Uid uid) const { return !is_lost(uid) && state_.nodes.at(uid).is_leaving(); }

  const std::vector<Uid>& members(const std::string& id) const {
    const auto changed = due_.find(id);
    return changed != due_.end() ? changed->second : present_.at(id);
  }

  void replace(const std::function<bool(Uid)>& unfit) {
    for (const auto& [id, present] : present_) {
      if (pool_.empty() && !broken(Mistake::shrinks_quietly)) return;
      const auto before = members(id);
      for (const Uid uid : before) {
        if (!unfit(uid)) continue;
        // Whoever had the seat is still among the members here, so it cannot be given to anyone twice.
        const auto successor = pool_.take(members(id));
        if (broken(Mistake::shrinks_quietly) && !successor && members(id).size() > 1)
          std::erase(due_[id] = members(id), uid);
        if (!successor) break;
        auto after = members(id);
        std::erase(after, uid);
        insert(after, *successor);
        due_[id] = std::move(after);
      }
    }
  }

  void fill_up() {
    for (const auto& [id, present] : present_) {
      while (members(id).size() < size_for(state_.placement.replicas_of(id))) {
        const auto another = pool_.take(members(id));
        if (!another) break;
        auto after = members(id);
        insert(after, *another);
        due_[id] = std::move(after);
      }
      if (pool_.empty()) return;
    }
  }

  /// Four members tolerate one failure, as three do, so a lost fourth uses up that tolerance. If a second member is
  /// down, the group has no quorum for a change, and needs whichever of the two returns.
  void drop_lost_fourth() {
    const auto is_up = [this](Uid uid) { return state_.nodes.at(uid).life == directory::Life::up; };
    for (const auto& [id, present] : present_) {
      if (members(id).size() != kMaxMembers) continue;
      auto after = members(id);
      if (std::erase_if(after, [this](Uid uid) { return is_lost(uid); }) == 1 && std::ranges::all_of(after, is_up))
        due_[id] = std::move(after);
    }
  }

  const DirectoryState& state_;
  const Uid gone_;
  const Seats present_;
  Pool pool_;
  Seats due_;
};

void change_used(DirectoryState& state, const std::vector<Uid>& from, const std::vector<Uid>& to) {
  for (const Uid uid : from) {
    const auto node = state.nodes.find(uid);
    if (node == state.nodes.end() || contains(to, uid)) continue;
    GAVEL_CHECK(node->second.used > 0, "a member of a running auction uses a slot");
    --node->second.used;
  }
  for (const Uid uid : to)
    if (!contains(from, uid)) ++state.nodes.at(uid).used;
}

bool has_domains(const DirectoryState& state) { return !state.placement.domains.empty(); }

Seats plan_for(const DirectoryState& state, Uid gone, Served served) {
  if (!has_domains(state)) return Plan(state, gone, served).make();
  return DomainPlan(state, loads_in(state, served), gone).changes(seats_in(state, served));
}

/// Returns the groups that have more members than they should, each without the members that are of least use. This
/// follows a lower choice of replicas, or the removal of the last label.
Seats trimmed(const DirectoryState& state, Served served) {
  Seats smaller;
  if (has_domains(state)) return smaller;
  auto loads = loads_in(state, served);
  // A group prefers the leader with the highest uid, so among equals the lowest uid leaves.
  const auto usefulness = [&](Uid uid) {
    const auto node = state.nodes.find(uid);
    const bool listed = node != state.nodes.end();
    const bool alive = listed && node->second.life != directory::Life::lost;
    return std::tuple(listed, alive, alive && !node->second.is_leaving(), alive && node->second.is_fit(),
                      -std::int64_t{loads[uid].used});
  };
  for (auto& [id, members] : seats_in(state, served)) {
    const std::size_t size = size_for(state.placement.replicas_of(id));
    if (members.size() <= size) continue;
    while (members.size() > size) {
      const auto least = std::ranges::min_element(members, {}, usefulness);
      if (state.nodes.contains(*least)) --loads[*least].used;
      members.erase(least);
    }
    smaller.emplace(id, std::move(members));
  }
  return smaller;
}

std::vector<Uid> picked_for(const DirectoryState& state, Served served, std::uint32_t chosen) {
  if (has_domains(state)) return DomainPlan(state, loads_in(state, served), {}).new_group(chosen);
  Pool pool(state, {}, served);
  std::vector<Uid> members;
  while (members.size() < size_for(chosen)) {
    const auto next = pool.take(members);
    if (!next) break;
    insert(members, *next);
  }
  return members;
}

}  // namespace

bool drops_lost_members(const DirectoryState& state) {
  return has(state.level_of_new({state.groups + 1}), Feature::shrinking_groups);
}

std::vector<Uid> pick_members(const DirectoryState& state) {
  return picked_for(state, Served::auctions, state.placement.replicas);
}

std::vector<Uid> pick_members_of_sale(const DirectoryState& state, std::uint32_t replicas) {
  return picked_for(state, Served::sales, replicas != 0 ? replicas : state.placement.replicas);
}

Seats seats_due(const DirectoryState& state, Uid gone) { return plan_for(state, gone, Served::auctions); }

std::vector<std::string> seats_nobody_takes(const DirectoryState& state, Uid leaving) {
  std::vector<std::string> kept;
  for (const Served served : {Served::auctions, Served::sales}) {
    Seats after = plan_for(state, leaving, served);
    after.merge(seats_in(state, served));
    for (const auto& [id, members] : after)
      if (contains(members, leaving)) kept.push_back(id);
  }
  return kept;
}

std::vector<std::string> staff(DirectoryState& state) {
  state.placement.voters = has_domains(state) ? spread_voters(state) : std::vector<Uid>();
  const auto assign_sales = [&](const Seats& seats) {
    for (const auto& [id, members] : seats) state.sales.at(id).members = members;
  };
  assign_sales(trimmed(state, Served::sales));
  assign_sales(plan_for(state, {}, Served::sales));

  std::set<std::string> changed;
  const auto assign_auctions = [&](const Seats& seats) {
    for (const auto& [id, members] : seats) {
      auto& auction = state.auctions.at(id);
      change_used(state, auction.members, members);
      auction.members = members;
      changed.insert(id);
    }
  };
  assign_auctions(trimmed(state, Served::auctions));
  assign_auctions(seats_due(state));
  return {changed.begin(), changed.end()};
}

std::vector<std::string> shrink(DirectoryState& state, Uid gone) {
  for (auto& [id, sale] : state.sales)
    if (!sale.archived && sale.members.size() > 1) std::erase(sale.members, gone);
  std::vector<std::string> changed;
  for (const auto& id : state.running) {
    auto& auction = state.auctions.at(id);
    if (!contains(auction.members, gone) || auction.members.size() == 1) continue;
    std::erase(auction.members, gone);
    changed.push_back(id);
  }
  return changed;
}

void reseat(DirectoryState& state, directory::Sale& sale, Uid founder) {
  state.sale_by_group.erase(sale.group);
  sale.group = GroupId{++state.groups};
  state.sale_by_group.emplace(sale.group, sale.id);
  sale.genesis = sale.members = {founder};
  sale.restored = true;
}

void reseat(DirectoryState& state, const std::string& id, Uid founder) {
  auto& auction = state.auctions.at(id);
  change_used(state, auction.members, {founder});
  state.by_group.erase(auction.group);
  auction.group = GroupId{++state.groups};
  state.by_group.emplace(auction.group, id);
  auction.genesis = auction.members = {founder};
  auction.active = founder;
  auction.active_since = {};
  auction.restored = true;
}

}  // namespace gavel

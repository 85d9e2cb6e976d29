#include "common/order/rotation.hpp"

#include <algorithm>

namespace gavel::order {

bool Rotation::may_own(Uid voter) const {
  const auto* peer = core_.peers.find(voter);
  return peer != nullptr && core_.peers.hears(voter, core_.now.at) && !peer->beat.draining &&
         core_.now.at >= peer->turn_not_before && !core_.reliability.lossy(voter, core_.now.at);
}

// Those whose promises came home, those who had a turn, and those who followed this leader before: a majority of the
// votes is enough for a leader, and who is heard and has not voted yet follows in a moment. The leader's turn comes
// last: until the view is committed it has nothing that only it could order.
std::vector<wire::Member> Rotation::owners(const Victory& victory) const {
  std::vector<wire::Member> owners;
  const auto& before = core_.log.derived().view.rotation;
  // On slow disks, each faulty owner costs a long election, whose winner may give it a turn again. After a view that
  // has ordered none of the waiting requests, the leader therefore starts alone.
  const bool starved = core_.timeouts.sync() > core_.options.election_timeout && !before.empty() &&
                       core_.log.derived().view.slot == core_.log.last() &&
                       core_.streams.orderable(core_.last_ordered()).batches > 0;
  if (core_.policy() == wire::Policy::rotating && !starved)
    for (const auto voter : core_.config().voters) {
      if (voter == core_.self() || !may_own(voter)) continue;
      if (shrunk_ && shrunk_ == core_.log.derived().view.term && std::ranges::count(remaining_, voter) == 0) continue;
      const auto& peer = *core_.peers.find(voter);
      const wire::Member member{voter, peer.incarnation};
      if (std::find(victory.voters.begin(), victory.voters.end(), voter) != victory.voters.end() ||
          std::find(before.begin(), before.end(), member) != before.end() || peer.beat.following.uid == core_.self())
        owners.push_back(member);
    }
  owners.push_back(core_.setup.self);
  return owners;
}

void Rotation::ask_for_turn() {
  auto& reign = *core_.reign();
  if (reign.wanted > core_.log.last()) return;
  const auto& view = core_.log.derived().view;
  auto slot = core_.log.last().next();
  while (*view.owner(slot) != core_.setup.self) ++slot;
  reign.wanted = slot;
  core_.beat_now();
}

bool Rotation::is_to_change(Reign& reign) {
  const auto& view = core_.log.derived().view;
  if (core_.policy() != wire::Policy::rotating || view.term != core_.promised || core_.commit < view.slot) return false;
  if (!lacks_an_owner() && !stalls(reign))
    return core_.now.at - reign.since > core_.options.hold_down && core_.timeouts.has_served(core_.now.at) &&
           could_have_more();
  shrunk_ = view.term;
  remaining_.clear();
  for (const auto& owner : view.rotation)
    if (may_own(owner.uid)) remaining_.push_back(owner.uid);
  return true;
}

bool Rotation::lacks_an_owner() const {
  const auto& owners = core_.log.derived().view.rotation;
  return std::any_of(owners.begin(), owners.end(), [this](const wire::Member& owner) {
    if (owner == core_.setup.self) return false;
    return !core_.peers.hears(owner.uid, core_.now.at) ||
           core_.peers.find(owner.uid)->incarnation != owner.incarnation || !core_.config().is_voter(owner.uid);
  });
}

bool Rotation::stalls(Reign& reign) {
  const auto last = core_.log.last();
  const auto* owner = core_.log.derived().view.owner(last.next());
  const bool could = core_.commit == last && *owner != core_.setup.self &&
                     (reign.wanted > last || core_.streams.orderable(core_.last_ordered()).batches > 0);
  if (!could || reign.awaited != last.next()) {
    reign.awaited = could ? last.next() : Slot{};
    reign.awaited_since = core_.now.at;
    return false;
  }
  const Duration patience = core_.timeouts.stall() + 3 * core_.applier.digest_timer().pause();
  if (core_.now.at - reign.awaited_since <= patience) return false;
  core_.say(NoteKind::stalled, "finds that " + print(owner->uid) + " does not order entries in its turn");
  core_.peers.at(owner->uid).turn_not_before = core_.now.at + next_backoff(owner->uid);
  return true;
}

bool Rotation::could_have_more() {
  const auto& owners = core_.log.derived().view.rotation;
  for (const auto voter : core_.config().voters) {
    const bool owns = std::any_of(owners.begin(), owners.end(), [&](const auto& owner) { return owner.uid == voter; });
    if (owns || !may_own(voter)) continue;
    const auto& peer = *core_.peers.find(voter);
    const bool keeps_up =
        peer.ack.term == core_.promised && core_.log.last().since(peer.ack.durable) <= core_.options.caught_up;
    if (peer.beat.following != core_.promised || !keeps_up || !core_.reliability.steady(voter, core_.now.at)) continue;
    if (core_.now.at < std::max(peer.return_not_before, peer.ranked_since + core_.options.hold_down)) continue;
    core_.peers.at(voter).return_not_before = core_.now.at + next_backoff(voter);
    return true;
  }
  return false;
}

// Each time it waits twice as long; and always for longer than it could hold up the others.
Duration Rotation::next_backoff(Uid owner) {
  auto& backoff = core_.peers.at(owner).turn_backoff;
  return backoff = std::clamp<Duration>(backoff * 2, 4 * core_.options.stall, core_.options.backoff_limit);
}

}  // namespace gavel::order

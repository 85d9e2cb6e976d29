#include "common/order/announcer.hpp"

#include <algorithm>

#include "common/order/carrier.hpp"

namespace gavel::order {

void Announcer::on_time() {
  if (core_.silence.due(core_.now.at)) core_.silence.clear();
  if (core_.rest.allowed() && !core_.idle()) core_.rest.busy(core_.now.at);
  if (core_.observer()) return look_round();
  const bool hears = core_.hears_leader();
  if (heard_leader_ && !hears) {
    core_.beat_now();
    if (core_.leader_term == core_.promised) core_.reliability.leader_failed(core_.leader_term.uid, core_.now.at);
    if (core_.leader_term == core_.promised && !core_.stalled)
      core_.say(NoteKind::suspected, "suspects that its leader has failed: " + print(core_.leader_term.uid));
  }
  if (heard_leader_ != hears) core_.leaderless_since = hears ? kNever : core_.now.at;
  heard_leader_ = hears;
  if (core_.beat.due(core_.now.at)) beat();
}

// An observer tells nobody, unless it misses a leader that may rest.
void Announcer::look_round() {
  if (!core_.beat.due(core_.now.at)) return;
  core_.beat.set(core_.now.at + core_.rest.beat(core_.now.at));
  const bool misses = !core_.hears_leader() || core_.now.at - core_.leader_heard > 2 * core_.options.heartbeat;
  if (misses && core_.rest.allowed()) core_.cast(Lane::beat, wire::Rouse{});
}

void Announcer::beat() {
  const Duration slack = core_.follows() && core_.hears_leader() ? core_.options.beat_slack : Duration{};
  // Of a new group's first beats some are lost: the others have not subscribed yet.
  core_.beat.set(core_.now.at +
                 (core_.founding() ? core_.options.hop_timeout / 3 : core_.rest.beat(core_.now.at) + slack));
  if (pool_.postpone_beat()) return;
  wire::Beat beat;
  beat.promised = core_.promised;
  beat.role = core_.role();
  beat.following = core_.hears_leader() ? core_.promised : wire::Term{};
  beat.last = core_.log.last();
  beat.hears = core_.peers.heard(core_.now.at);
  for (const auto uid : beat.hears)
    if (core_.config().is_member(uid))
      beat.heard_promise = std::max(beat.heard_promise, core_.peers.find(uid)->beat.promised);
  beat.draining = core_.wants_to_leave() || core_.journal.failed();
  beat.eligible = core_.eligible() && !(core_.leads() && core_.reign()->hand_over);
  beat.commit = core_.commit;
  beat.held = core_.streams.complete_marks();
  beat.load = core_.load;
  beat.rank = core_.rank;
  beat.rest = std::max(core_.rest.announced(core_.now.at), core_.applier.digest_timer().pause());
  if (core_.leads() && core_.reign()->wanted > core_.log.last()) beat.wanted = core_.reign()->wanted;
  if (core_.journal.promising()) {  // as before the promise; a later term's commit slot must not go under the old one
    beat.promised = core_.journal.durable_promise();
    beat.role = wire::Role::follower;
    beat.following = {};
    beat.commit = {};
  } else if (!core_.journal.failed() && !core_.log.blank()) {
    beat.ack = core_.own_ack();
  }
  if (may_be_left_out(beat)) {
    core_.beat.set_earlier(spoken_at_ + 2 * core_.options.heartbeat + slack);
    return;
  }
  spoken_at_ = core_.now.at;
  spoken_ = beat;
  pool_.send(std::move(beat));
}

bool Announcer::may_be_left_out(const wire::Beat& beat) const {
  const auto heartbeat = core_.options.heartbeat;
  const bool alone = core_.now.at - spoken_at_ < heartbeat + heartbeat / 2;
  const bool follows = beat.role == wire::Role::follower && beat.following;
  return alone && follows && beat.rest == Duration{} && core_.options.suspicion >= 5 * heartbeat && beat == spoken_ &&
         !first_follower_speaks();
}

bool Announcer::first_follower_speaks() const {
  const auto heartbeat = core_.options.heartbeat;
  for (const auto& [uid, peer] : core_.peers.all()) {
    if (uid >= core_.self()) break;
    const Duration silent = core_.now.at - std::max(peer.heard, core_.now.at - 3 * heartbeat);
    if (peer.beat.role != wire::Role::follower || silent < Duration{} || 2 * silent >= 5 * heartbeat) continue;
    return 2 * silent < heartbeat || 2 * silent >= 3 * heartbeat;
  }
  return false;
}

bool Announcer::others_hold(Slot slot) const {
  const auto holds = [&](Uid voter) {
    const auto* peer = core_.peers.find(voter);
    return peer != nullptr && peer->ack.term == core_.promised && peer->ack.durable >= slot &&
           core_.peers.hears(voter, core_.now.at);
  };
  return is_majority(static_cast<std::size_t>(std::ranges::count_if(core_.config().voters, holds)), core_.config());
}

bool Announcer::may_wait(const wire::Ack& ack) const {
  const Slot slot = ack.durable;
  if (core_.policy() != wire::Policy::sequencer || ack.term != said_.term || slot > core_.commit) return false;
  if (2 * slot.since(said_.durable) > core_.options.caught_up) return false;  // it would seem to lag
  if (others_hold(slot)) return true;
  if (slot != core_.log.last() || slot <= core_.log.base()) return false;
  const auto& batches = core_.log.at(slot).entry.batches;
  return batches.size() == 1 && batches.front().publisher == core_.self() && others_hold(slot.prev()) &&
         core_.streams.orderable(core_.last_ordered()).batches == 0;
}

void Announcer::ack() {
  const TimePoint latest = std::min(waiting_.at(), core_.now.at + core_.options.ack_delay);
  waiting_.clear();
  if (core_.observer() || core_.journal.failed() || core_.journal.promising() || core_.log.blank()) return;
  const auto ack = core_.own_ack();
  if (ack.term == said_.term && ack.durable <= said_.durable) return;
  if (core_.now.at < latest && may_wait(ack)) return waiting_.set(latest);
  said_ = ack;
  core_.carrier->ack(ack);
}

}  // namespace gavel::order

#include "common/order/leadership.hpp"

#include <algorithm>
#include <tuple>

#include "common/order/membership.hpp"
#include "common/order/mistakes.hpp"

namespace gavel::order {

void Leadership::begin(const Victory& victory) {
  GAVEL_CHECK(core_.promised.uid == core_.self(), "I1: a member leads no term but its own");
  GAVEL_CHECK(!core_.journal.promising() || broken(Mistake::promise_early),
              "I1: a promise is durable before it is used");
  core_.role_state.emplace<Reign>(core_.options, core_.now.at, victory.cause == Cause::appointment);
  core_.match = core_.log.last();
  core_.hear_leader(core_.promised);
  core_.say(NoteKind::elected, "leads term " + print(core_.promised) + " from log index " +
                                   print(core_.log.last().next()) + ", " + print(core_.config()));
  wire::Entry view;
  view.kind = wire::EntryKind::view;
  view.rotation = rotation_.owners(victory);
  if (core_.outages.enabled())
    core_.outages.on_elected(victory.served);
  else
    view.outage = outage(victory.served);
  put_(std::move(view));
  core_.beat_now();
}

// Members of the first release could not read it. What is stamped was served, whatever the voters remember.
Duration Leadership::outage(WallTime heard) const {
  const WallTime served = std::max(heard, core_.log.last_stamp());
  if (core_.applier.level() < 2 || served == WallTime{}) return {};  // or there was nothing to serve before
  const Duration unserved = core_.time(core_.now) - served;
  return unserved < least_outage() ? Duration{} : unserved;
}

// Whoever has nothing to do is not stepped between two beats.
Duration Leadership::least_outage() const { return std::max(core_.options.least_outage, core_.options.suspicion); }

void Leadership::step_down(const std::string& why) {
  core_.say(NoteKind::stepped_down, "steps down from term " + print(core_.promised) + ": " + why);
  core_.role_state = Following{};
  core_.barred = core_.promised;
  core_.lose_leader();
  core_.candidacy.stepped_down(core_.now.at);
  core_.beat_now();
}

void Leadership::wake(Duration stood_still) {
  if (stood_still < least_outage()) return;
  core_.woke_at = core_.now.at;
  if (core_.leads()) step_down("its process was paused");
}

void Leadership::on_time() {
  auto* reign = core_.reign();
  if (reign == nullptr) return;
  measure_rounds();
  measure_acks(*reign);
  if (core_.journal.failed()) return step_down("its disk failed");
  if (core_.diverged) return step_down("its state differs from the majority's");
  if (!keeps_majority(*reign)) return step_down("it has lost its quorum");
  if (yields_to_higher_promise(*reign)) return;
  check_probe();
  if (reign->hand_over) return drive_hand_over();
  if (rotation_.is_to_change(*reign)) return lead_anew();
  hand_over_if_due(*reign);
}

// It counts as followers only those whose beats say that they follow it: it may be heard and hear nobody's assent.
bool Leadership::keeps_majority(Reign& reign) {
  std::size_t followers = 0;
  for (const auto voter : core_.config().voters) {
    const bool follows = voter == core_.self() || (core_.peers.hears(voter, core_.now.at) &&
                                                   core_.peers.find(voter)->beat.following == core_.promised);
    if (follows) ++followers;
  }
  const bool followed = is_majority(followers, core_.config());
  if (followed) core_.note_service();
  core_.outages.set_followed(followed);
  // The voters need a round trip, and some also a sync, before their heartbeats can name a new leader.
  const auto age = core_.now.at - reign.since;
  if (followed || age < core_.options.suspicion ||
      (age < core_.timeouts.election(core_.promised.round) && may_be_followed()))
    reign.majority_at = core_.now.at;
  return core_.now.at - reign.majority_at <= core_.options.suspicion;
}

bool Leadership::may_be_followed() const {
  return core_.has_quorum([this](Uid /*voter*/, const wire::Beat& beat) { return beat.promised <= core_.promised; });
}

// A member whose promise ran ahead can never follow this leader again, unless it takes a higher term itself.
bool Leadership::yields_to_higher_promise(Reign& reign) {
  bool higher = false;
  for (const auto& [uid, peer] : core_.peers.all()) {
    if (!core_.peers.hears(uid, core_.now.at)) continue;
    const auto& beat = peer.beat;
    // Of those in no configuration only one that hears this leader counts: it will follow.
    const bool concerned =
        core_.config().is_member(uid) || std::binary_search(beat.hears.begin(), beat.hears.end(), core_.self());
    if (!concerned) continue;
    if (std::max(beat.promised, beat.heard_promise) <= core_.promised) continue;
    const bool lives = beat.following == beat.promised || beat.role == wire::Role::leader;
    if (beat.promised > core_.promised && lives) {
      step_down("another leader has a higher term");
      return true;
    }
    higher = true;
  }
  if (!higher)
    reign.higher_since = kNever;
  else if (reign.higher_since == kNever)
    reign.higher_since = core_.now.at;
  const bool settled = higher && core_.now.at - reign.higher_since > 2 * core_.options.heartbeat;
  if (!settled || reign.hand_over) return false;
  // The clients come first. Two new leaders could otherwise keep taking the voters from each other.
  // A leader that cannot commit its view may need those very voters, so it waits only as long as an election takes.
  const bool commits = core_.commit >= core_.log.derived().view.slot;
  const bool young =
      core_.now.at - reign.since < (commits ? core_.timeouts.longest() : core_.timeouts.election(core_.promised.round));
  if (young && !core_.timeouts.has_served(core_.now.at)) return false;
  lead_anew();
  return true;
}

// In a young group a disk without anything is only a few slots behind, too.
bool Leadership::caught_up(Uid uid) const {
  const auto* peer = core_.peers.find(uid);
  return peer != nullptr && peer->ack.term == core_.promised && peer->ack.durable &&
         core_.log.last().since(peer->ack.durable) <= core_.options.caught_up;
}

// ---- handing over -----------------------------------------------------------------------------------------------

const char* Leadership::unfit(Uid uid, TimePoint at) const {
  if (!core_.config().is_voter(uid) || (!core_.goal.voters.empty() && !core_.goal.is_voter(uid)))
    return "is not a voter";
  if (!core_.peers.hears(uid, at)) return "is unreachable";
  return core_.peers.find(uid)->beat.draining ? "is draining" : nullptr;
}

bool Leadership::can_succeed(Uid uid, TimePoint at) const {
  return unfit(uid, at) == nullptr && caught_up(uid) &&
         (core_.peers.find(uid)->beat.eligible || is_last_resort(uid, at));
}

bool Leadership::is_last_resort(Uid uid, TimePoint at) const {
  const auto& peer = *core_.peers.find(uid);
  // A member that has only just started may not know the time yet.
  if (peer.beat.following != core_.promised || at - peer.ranked_since < core_.options.stall) return false;
  return core_.has_quorum([&](Uid voter, const wire::Beat& beat) {
    return voter == uid ||
           (std::ranges::binary_search(beat.hears, uid) && std::ranges::binary_search(peer.beat.hears, voter));
  });
}

std::string Leadership::objection(Uid to, TimePoint at) const {
  const auto* reign = core_.reign();
  if (reign == nullptr) return print(core_.self()) + " is not the leader";
  if (to == core_.self()) return print(to) + " is already the leader";
  if (reign->hand_over) return "a leadership transfer to " + print(reign->hand_over->to) + " is already in progress";
  const auto* why = unfit(to, at);
  return why == nullptr ? "" : print(to) + " " + why;
}

void Leadership::transfer(Uid to) {
  if (const auto why = objection(to, core_.now.at); !why.empty())
    return core_.say(NoteKind::handing_over, "rejects the requested leadership transfer: " + why);
  auto& reign = *core_.reign();
  reign.appointee = to;
  reign.appointee_until = core_.now.at + core_.options.backoff_limit;
  hand_over_if_due(reign);
}

void Leadership::transfer_if_due(Reign& reign) {
  if (can_succeed(reign.appointee, core_.now.at)) return hand_over_to(reign.appointee, true);
  if (core_.now.at < reign.appointee_until && core_.config().is_voter(reign.appointee)) return;
  core_.say(NoteKind::handing_over,
            "cancels the leadership transfer to " + print(reign.appointee) + ", which is not catching up");
  reign.appointee = {};
}

// A leader that stays yields only to a reliable voter of higher precedence. One that leaves accepts any voter, and
// prefers those that are eligible and quick.
Uid Leadership::successor(Reign& reign) const {
  const auto now = core_.now.at;
  const bool leaves = core_.wants_to_leave();
  if (!leaves && (reign.appointed || now < reign.hand_over_not_before || !core_.timeouts.has_served(now))) return {};
  const auto preference = [&](Uid uid) {
    const auto& acks = reign.ack_times[uid];
    // A probe tests the speed if the leader stays.
    const bool quick = !leaves || std::max(acks.last, acks.waited) <= prompt_ack();
    return std::tuple(core_.peers.find(uid)->beat.eligible, quick, core_.standing(uid));
  };
  Uid chosen;
  for (const auto voter : core_.config().voters) {
    if (voter == core_.self() || !can_succeed(voter, now)) continue;
    const auto* peer = core_.peers.find(voter);
    if (now < peer->hand_over_not_before) continue;
    if (!leaves && core_.standing(voter) < core_.standing(core_.self())) continue;
    if (!leaves && now - std::max(peer->ranked_since, core_.ranked_since) < core_.options.hold_down) continue;
    if (!leaves && (!core_.reliability.fit_to_lead(voter, now) || now < reign.late_probes[voter].until)) continue;
    if (!chosen || preference(chosen) < preference(voter)) chosen = voter;
  }
  return chosen;
}

void Leadership::hand_over_if_due(Reign& reign) {
  if (core_.commit < core_.log.derived().view.slot) return;
  if (reign.appointee) return transfer_if_due(reign);
  const auto chosen = successor(reign);
  if (chosen && core_.wants_to_leave()) return hand_over_to(chosen, false);
  if (chosen && !reign.probe) reign.probe = Reign::Probe{chosen};
}

bool Leadership::put_empty(bool may_fill) {
  if (!may_fill) {
    if (rotation_.is_shared()) rotation_.ask_for_turn();
    return false;
  }
  put_({});
  return true;
}

bool Leadership::put_probe(bool may_fill) {
  if (!put_empty(may_fill)) return false;
  auto& probe = core_.reign()->probe;
  probe->slot = core_.log.last();
  probe->until = core_.now.at + prompt_ack();
  return true;
}

// The leader keeps ordering during a probe, so a slow voter delays no request.
void Leadership::check_probe() {
  auto* reign = core_.reign();
  if (reign == nullptr || !reign->probe || !reign->probe->slot) return;
  const auto probe = *reign->probe;
  const auto& ack = core_.peers.at(probe.to).ack;
  const bool late = core_.now.at > probe.until;
  if (!late && (ack.term != core_.promised || ack.durable < probe.slot)) return;
  reign->probe.reset();
  if (late) {
    auto& backoff = reign->late_probes[probe.to];
    if (backoff.wait == Duration{})
      core_.say(NoteKind::handing_over,
                "remains the leader, because " + print(probe.to) + " acknowledges entries slowly");
    backoff.wait = next_backoff(backoff.wait);
    backoff.until = core_.now.at + backoff.wait;
  } else if (!reign->appointee && successor(*reign) == probe.to) {
    hand_over_to(probe.to, false);
  }
}

Duration Leadership::next_backoff(Duration last) const {
  return std::clamp<Duration>(last * 2, 4 * core_.options.heartbeat, core_.options.backoff_limit);
}

Duration Leadership::prompt_ack() const {
  return core_.options.heartbeat + std::max(core_.options.heartbeat, core_.options.hop_timeout);
}

// A write can wait for a running sync before its own begins.
Duration Leadership::allowance_for(Uid uid) {
  const auto& time = core_.reign()->ack_times[uid];
  return std::min(2 * time.last, core_.timeouts.longest() / 4);
}

void Leadership::measure_acks(Reign& reign) {
  for (const auto voter : core_.config().voters) {
    auto& time = reign.ack_times[voter];
    if (!core_.peers.hears(voter, core_.now.at)) {
      time = {};
      continue;
    }
    const auto& ack = core_.peers.find(voter)->ack;
    const auto acked = ack.term == core_.promised ? ack.durable : Slot{};
    if (acked < time.awaited)
      time.waited = core_.now.at - time.since;
    else if (time.awaited != core_.log.last())
      time = {core_.log.last(), core_.now.at, {}, time.waited};
    else
      time.last = time.waited;
  }
}

void Leadership::hand_over_to(Uid chosen, bool appointed) {
  auto& reign = *core_.reign();
  reign.probe.reset();
  reign.hand_over.emplace(core_.alarms, chosen, appointed, core_.now.at + prompt_ack() + allowance_for(chosen));
  auto& peer = core_.peers.at(chosen);  // assume the worst; a success makes it irrelevant
  peer.hand_over_backoff = next_backoff(peer.hand_over_backoff);
  peer.hand_over_not_before = core_.now.at + peer.hand_over_backoff;
  core_.say(NoteKind::handing_over,
            "transfers the leadership to " + print(chosen) + (appointed ? " at an operator's request" : ""));
  drive_hand_over();
}

void Leadership::drive_hand_over() {
  auto& hand_over = *core_.reign()->hand_over;
  hand_over.look.set(core_.now.at + core_.options.heartbeat / 10);
  if (core_.now.at > hand_over.until || !core_.peers.hears(hand_over.to, core_.now.at)) return give_up_hand_over();
  const auto* peer = core_.peers.find(hand_over.to);
  if (peer->ack.term != core_.promised || peer->ack.durable != core_.log.last()) return;
  if (!hand_over.asked) hand_over.until = core_.now.at + core_.options.election_timeout + allowance_for(hand_over.to);
  hand_over.asked = true;
  core_.send(hand_over.to, wire::HandOver{core_.promised, hand_over.appoints});
}

void Leadership::give_up_hand_over() {
  auto& reign = *core_.reign();
  core_.say(NoteKind::handing_over,
            "cancels the leadership transfer to " + print(reign.hand_over->to) + " and remains the leader");
  if (reign.hand_over->appoints) reign.appointee = {};
  reign.hand_over.reset();
}

// ---- changing the membership ------------------------------------------------------------------------------------

void Leadership::measure_rounds() {
  auto* reign = core_.reign();
  if (reign == nullptr) return;
  reign->rounds.keep(core_.config());
  for (const auto learner : core_.config().learners) {
    const auto* peer = core_.peers.find(learner);
    if (peer == nullptr) continue;
    const auto acked = peer->ack.term == core_.promised ? peer->ack.durable : Slot{};
    reign->rounds.observe({learner, peer->incarnation}, acked, core_.log.last(), core_.now.at);
  }
}

std::optional<wire::Config> Leadership::next_step() const {
  const auto* reign = core_.reign();
  if (reign == nullptr || reign->hand_over || core_.goal.voters.empty() || core_.config() == core_.goal) return {};
  const auto& derived = core_.log.derived();
  if (derived.view.term != core_.promised) return {};
  if (core_.commit < derived.view.slot && !broken(Mistake::config_before_view)) return {};
  if (derived.config_slot > core_.commit && !broken(Mistake::config_two)) return {};
  const MembershipFacts facts{
      core_.self(), [this](Uid uid) { return core_.peers.hears(uid, core_.now.at); },
      [this, reign](Uid uid) { return caught_up(uid) || reign->rounds.keeps_up(uid, core_.now.at); },
      core_.options.most_voters};
  return next_config(core_.config(), core_.goal, facts);
}

bool Leadership::change_membership(bool may_fill) {
  if (!may_fill && !rotation_.is_shared()) return false;
  auto next = next_step();
  if (!next) return false;
  if (!may_fill) return rotation_.ask_for_turn(), false;
  wire::Entry entry;
  entry.kind = wire::EntryKind::config;
  entry.config = std::move(next);
  put_(std::move(entry));
  return true;
}

}  // namespace gavel::order

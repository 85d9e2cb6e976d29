#include "common/order/pool.hpp"

#include <algorithm>
#include <utility>

namespace gavel::order {

void Pool::on_beat(Uid from, wire::Beat& beat) {
  if (!core_.quiet()) {
    // Only a report has this combination: a member of a resting group always has a leader.
    const bool asks = beat.rest > Duration{} && !beat.following && !core_.rest.allowed();
    if (asks && core_.is_voter()) asking_.insert(from);
    return;
  }
  // The receiver adds this time, because the voters get the same heartbeat and must not wait longer for the next one.
  beat.rest = std::max(beat.rest, core_.pool.pace / 2);
  if (beat.role == wire::Role::leader && report_due()) core_.beat_now();  // This saves a wake-up.
}

bool Pool::absorb(const Received& received, TimePoint now) {
  const auto* beat = std::get_if<wire::Beat>(&received.message);
  if (!core_.pooled() || core_.held || !beat || beat->rest <= Duration{}) return false;
  if (!beat->following || !beat->held.empty() || !core_.peers.hears(received.from.uid, now)) return false;
  auto& peer = core_.peers.at(received.from.uid);
  if (peer.incarnation != received.from.incarnation || peer.beat != *beat) return false;
  peer.heard = now + Rest::credit(*beat);
  return true;
}

bool Pool::report_due() const {
  return core_.now.at - shared_at_ >= core_.pool.pace * 3 / 4 || core_.load != shared_.load ||
         (core_.wants_to_leave() || core_.journal.failed()) != shared_.draining;
}

bool Pool::postpone_beat() {
  if (!core_.quiet() || core_.pool.watched) return false;
  const bool due = report_due();
  // The timer is slightly late, so that the leader's heartbeat usually triggers the report.
  core_.beat.set((due ? core_.now.at : shared_at_) + core_.pool.pace + core_.options.heartbeat / 2);
  return !due;
}

void Pool::send(wire::Beat beat) {
  auto audience = Audience::group;
  if (core_.pooled()) {
    // Every node has a stream here. A member that lacks an ordered batch receives it with the entry.
    std::erase_if(beat.held, [&ordered = core_.last_ordered()](const wire::StreamMark& mark) {
      const auto last = ordered.find(mark.publisher);
      return last != ordered.end() && mark <= last->second;
    });
    audience = core_.quiet() ? address_as_learner(beat) : core_.leads() ? address_as_leader(beat) : Audience::voters;
  }
  for (const Uid learner : std::exchange(asking_, {})) core_.send(learner, beat);
  core_.out->multicasts.push_back({Lane::beat, std::move(beat), audience});
}

Audience Pool::address_as_learner(wire::Beat& beat) {
  beat.rest = core_.pool.pace;
  if (core_.diverged || core_.now.at - core_.digest_differed_at < 2 * core_.pool.pace) beat.following = {};
  if (!report_due()) return Audience::partners;
  shared_ = beat;
  shared_at_ = core_.now.at;
  return Audience::voters;
}

Audience Pool::address_as_leader(wire::Beat& beat) {
  beat.roster = roster();
  const bool news = beat.promised != shared_.promised || beat.last != shared_.last || beat.commit != shared_.commit ||
                    beat.load != shared_.load || beat.draining != shared_.draining || beat.roster != shared_.roster;
  if (!news && core_.now.at - shared_at_ < core_.pool.pace - core_.options.heartbeat / 2) return Audience::voters;
  std::erase_if(beat.hears, [&](Uid uid) {
    return core_.config().is_learner(uid) && !std::ranges::binary_search(beat.roster, uid, {}, &wire::RosterEntry::uid);
  });
  shared_ = beat;
  shared_at_ = core_.now.at;
  return Audience::pool;
}

std::vector<wire::RosterEntry> Pool::roster() const {
  std::vector<wire::RosterEntry> entries;
  const auto& config = core_.config();
  for (const auto* members : {&config.voters, &config.learners})
    for (const Uid uid : *members) {
      if (uid == core_.self()) continue;
      if (!core_.peers.hears(uid, core_.now.at))
        entries.push_back({uid, false});
      else if (const auto& beat = core_.peers.find(uid)->beat; beat.draining || beat.load > 0)
        entries.push_back({uid, true, beat.draining, beat.load});
    }
  std::ranges::sort(entries, {}, &wire::RosterEntry::uid);
  return entries;
}

void Pool::complete(wire::GroupStatus& status) const {
  const auto* leader = core_.quiet() ? core_.peers.find(status.leader) : nullptr;
  if (!leader || leader->beat.role != wire::Role::leader) return;
  const auto& entries = leader->beat.roster;
  for (auto& member : status.members) {
    if (member.uid == core_.self() || member.uid == status.leader) continue;
    const auto found = std::ranges::lower_bound(entries, member.uid, {}, &wire::RosterEntry::uid);
    const auto entry = found != entries.end() && found->uid == member.uid ? *found : wire::RosterEntry{member.uid};
    member.heard = entry.heard;
    member.role = wire::Role::follower;
    member.draining = entry.draining;
    member.load = entry.load;
  }
}

}  // namespace gavel::order

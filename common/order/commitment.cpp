#include "common/order/commitment.hpp"

#include <algorithm>
#include <utility>

#include "common/order/mistakes.hpp"

namespace gavel::order {

// The highest slot that the acks of a majority of the voters, in the present term, reach, and whose entry is of that
// term.
Slot Commitment::counted() {
  const auto& config = core_.config();
  auto& acked = acked_;
  acked.clear();
  const auto count = [&](Uid uid) {
    if (uid == core_.self()) {
      // An observer may be a voter already by the log: what it holds is on no disk.
      const bool counts = !core_.observer() && !core_.journal.failed() && !core_.journal.promising();
      return acked.push_back(counts ? core_.ack_slot() : Slot{});
    }
    const auto* peer = core_.peers.find(uid);
    const bool counts = peer != nullptr && (peer->ack.term == core_.promised || broken(Mistake::ack_any_term));
    acked.push_back(counts ? peer->ack.durable : Slot{});
  };
  for (const auto voter : config.voters) count(voter);
  if (broken(Mistake::count_learners))
    for (const auto learner : config.learners) count(learner);
  if (broken(Mistake::count_unlisted))
    for (const auto& [uid, peer] : core_.peers.all())
      if (!config.is_member(uid)) count(uid);
  if (acked.empty()) return {};
  std::sort(acked.rbegin(), acked.rend());
  const auto majority = (config.voters.size() - (broken(Mistake::half) ? 1 : 0)) / 2;
  const auto slot = std::min(acked[majority], core_.match);  // I3: of this term, or it could still be replaced
  if (slot <= core_.commit || !core_.log.knows(slot)) return {};
  if (core_.log.term_at(slot) != core_.promised && !broken(Mistake::old_term)) return {};
  return slot;
}

bool Commitment::advance(Slot hinted) {
  if (core_.log.blank() || core_.diverged) return false;
  const auto upto = std::min(std::max(counted(), std::min(hinted, core_.match)), core_.log.last());
  if (upto <= core_.commit) return lost_file();  // which may fail between two entries, too
  const Level level = core_.applier.level();
  const ServiceVersion version = core_.applier.version();
  while (core_.commit < upto && !core_.diverged) apply(core_.commit.next());
  if (!core_.diverged) core_.applier.settle();
  if (core_.diverged || lost_file()) return true;
  core_.outages.on_commit();
  const auto& view = core_.log.derived().view;
  if (view.term == core_.promised && core_.commit >= view.slot) {
    core_.timeouts.committed(view.term.round, core_.now.at);
    core_.candidacy.leader_commits();
    if (core_.leads()) core_.candidacy.leader_serves();
  }
  // An older program would take what it does not know for nothing. The snapshot is what it refuses.
  if (core_.applier.level() != level || core_.applier.version() != version)
    core_.make_snapshot();
  else
    compact();
  return true;
}

void Commitment::compact() {
  if (!core_.log.blank() && !core_.diverged && (snapshot_due() || core_.snapshot_waits())) core_.make_snapshot();
}

// Only what is committed can go: a long uncommitted tail must not cause a snapshot at every step.
bool Commitment::snapshot_due() const {
  const auto& options = core_.options;
  const auto& log = core_.log;
  const auto committed = core_.commit.since(log.base());
  const auto& voters = core_.config().voters;
  const auto place = static_cast<std::size_t>(std::ranges::find(voters, core_.self()) - voters.begin());
  // Each voter is one 16th earlier than the previous one, so no log exceeds its bound.
  const auto staggered = [&](std::uint64_t bound) {
    return options.stagger_snapshots ? bound - bound / 16 * (place % 8) : bound;
  };
  // With a fixed number of entries, a busy group would drop its log before a new member has loaded a large state.
  constexpr std::uint64_t kLargeState = 8U << 20U;
  const std::uint64_t state = std::max<std::uint64_t>(log.snapshot().size(), kLargeState);
  if (committed * kLargeState / state >= staggered(options.compact_entries)) return true;
  return log.bytes_since_snapshot() >= staggered(core_.log_bound()) && 2 * committed >= log.entries_since_snapshot();
}

void Commitment::apply(Slot slot) {
  const auto& entry = core_.log.at(slot);
  std::optional<GroupView> view;
  if (entry.entry.kind == wire::EntryKind::view || entry.entry.kind == wire::EntryKind::config)
    view = {entry.entry.term.uid, core_.log.derived_at(slot).config.voters, outage_of_view(entry.entry)};
  auto own = core_.applier.apply(slot, entry, core_.setup.self, view ? &*view : nullptr, core_.out->events);
  if (lost_file() || is_outdated(slot)) return;
  core_.commit = slot;
  if (compares_by_time() && begins_period(slot)) core_.applier.mark(slot);
  if (core_.narrates_slots) core_.say(NoteKind::committed, "commits log index " + print(slot));
  for (auto& batch : own) core_.publisher.applied(std::move(batch), core_.now.at, core_.out->answers);
}

// Every replica sees the same timestamps, so all of them choose the same entries.
bool Commitment::begins_period(Slot slot) const {
  const DigestTimer& timer = core_.applier.digest_timer();
  const auto period_of = [&](Slot at) { return core_.log.stamp_at(at).micros / timer.period().count(); };
  if (period_of(slot) == period_of(slot.prev())) return false;
  // A replay would otherwise compute a digest for each second of the log, which no other replica remembers.
  return !timer.enabled() || period_of(core_.log.last()) <= period_of(slot) + 1;
}

bool Commitment::is_outdated(Slot slot) {
  if (!core_.applier.is_too_old() || broken(Mistake::applies_unknown_version)) return false;
  core_.diverged = true;
  core_.say(NoteKind::diverged, "stops at log index " + print(slot) + ", which needs a newer release of the service");
  return true;
}

bool Commitment::lost_file() {
  const auto* const file = core_.applier.file();
  if (file == nullptr || !file->failed()) return false;
  core_.diverged = true;
  const bool alone = core_.config().voters == std::vector{core_.self()};
  const auto corruption = file->corruption();
  const auto problem =
      corruption.empty() ? "cannot read or write its database file" : "has found corruption (" + corruption + ")";
  core_.say(NoteKind::diverged,
            problem + " after log index " + print(core_.commit) + " and has stopped serving" +
                (alone ? ". It is the only voter, so it serves again only after the file is reopened"
                       : " until it has fetched the state from another replica"));
  return true;
}

bool Commitment::compares_by_time() const {
  return core_.options.digest_period > Duration{} &&
         (core_.applier.level() >= 3 || core_.applier.digest_timer().enabled());
}

void Commitment::mark_if_idle() {
  if (!compares_by_time() || core_.log.blank() || core_.diverged || broken(Mistake::idle_uncompared)) return;
  if (std::exchange(idle_at_, core_.commit) != core_.commit) idle_since_ = core_.now.at;
  if (core_.now.at - idle_since_ < core_.applier.digest_timer().period()) return;
  idle_since_ = core_.now.at;
  if (core_.commit) core_.applier.mark(core_.commit);
}

// A copy repeats the corruption of its source, so it must not decide a dispute between the source and another voter.
bool Commitment::copy_may_count() {
  const auto& marks = core_.applier.marks();
  if (marks.empty()) {
    copy_digested_at_.reset();
    return false;
  }
  const Slot latest = marks.rbegin()->first;
  // A voter without a digest is a copy too, or is about to send one. After a restart, that takes until the next digest.
  if (!copy_digested_at_ && copy_doubted_at_ != latest) copy_digested_at_ = core_.now.at;
  const bool has_waited = copy_digested_at_ && core_.now.at - *copy_digested_at_ >= core_.options.suspicion;
  std::size_t agreeing = 0;
  bool unanimous = true;
  for (const auto voter : core_.config().voters) {
    const bool is_source = voter == core_.copied_from;
    const bool is_live = core_.peers.hears(voter, core_.now.at);
    if (voter == core_.self() || (is_source && !is_live)) continue;
    const wire::Ack ack = is_live ? core_.peers.find(voter)->ack : wire::Ack{};
    if (is_live && !ack.digest_slot && has_waited && ack.applied >= latest) continue;
    const auto mine = ack.digest_slot ? marks.find(ack.digest_slot) : marks.end();
    if (mine != marks.end() && mine->second == ack.digest) {
      ++agreeing;
      continue;
    }
    if (mine != marks.end() && is_source) return true;  // It no longer repeats its source.
    unanimous = false;
    if (!is_live || mine != marks.end()) {
      copy_doubted_at_ = latest;
      copy_digested_at_.reset();
    }
  }
  return unanimous || agreeing >= 2;
}

// A voter that seems to be down may only be late, and its digest would show which replica is corrupt.
bool Commitment::awaits_unreachable_voters(Slot digest_slot) {
  constexpr int kSuspicionTimes = 10;
  const auto has_reported = [&](Uid voter) {
    const auto* peer = core_.peers.find(voter);
    return voter == core_.self() || (peer != nullptr && peer->ack.digest_slot == digest_slot);
  };
  if (std::ranges::all_of(core_.config().voters, has_reported)) return false;
  if (!undecided_since_) undecided_since_ = core_.now.at;
  return core_.now.at - *undecided_since_ < kSuspicionTimes * core_.options.suspicion;
}

bool Commitment::compare(const wire::Ack& ack) {
  if (core_.copied_from && copy_may_count()) {
    core_.set_copied_from({});
    copy_digested_at_.reset();
  }
  if (!ack.digest_slot) return false;
  const auto mine = core_.applier.marks().find(ack.digest_slot);
  if (mine == core_.applier.marks().end() || core_.diverged) return false;
  const bool same = mine->second == ack.digest;
  if (same && !core_.disputed && !undecided_since_) return false;

  std::size_t agreeing = core_.is_voter() && !core_.copied_from ? 1 : 0;
  std::size_t against = 0;  // The voters that share the peer's digest.
  std::size_t awaited = 0;  // The live voters that have not sent a digest of this index.
  std::size_t silent = 0;   // Those of them that send no digest at all, such as new copies.
  for (const auto voter : core_.config().voters) {
    const auto* peer = core_.peers.find(voter);
    if (voter == core_.self() || peer == nullptr) continue;
    const bool is_live = core_.peers.hears(voter, core_.now.at);
    if (is_live && !peer->ack.digest_slot) ++silent;
    if (peer->ack.digest_slot != ack.digest_slot)
      awaited += is_live ? 1U : 0U;
    else if (peer->ack.digest == mine->second)
      ++agreeing;
    else if (peer->ack.digest == ack.digest)
      ++against;
  }
  if (is_majority(agreeing, core_.config())) {
    core_.disputed = false;
    undecided_since_.reset();
  }
  if (same) return false;
  core_.digest_differed_at = core_.now.at;
  // While voters are down, two that agree outvote one that stands alone: two replicas do not fail in the same way.
  const bool alone = awaited == silent && agreeing <= 1 && against >= 2;
  if (!is_majority(against, core_.config()) && !alone) {
    if (core_.quiet()) return false;  // Its next report asks for the other voters' digests.
    if (against == 0 || against < agreeing || awaited > 0) return false;
    if (awaits_unreachable_voters(ack.digest_slot) || std::exchange(core_.disputed, true)) return false;
    core_.say(NoteKind::diverged,
              core_.config().voters.size() == 2
                  ? "its state differs from the only other voter's at log index " + print(ack.digest_slot) +
                        ": one of the two replicas is corrupt"
                  : "its state differs from another voter's at log index " + print(ack.digest_slot) +
                        ", and too few replicas agree to tell which is corrupt; start any replica that is down");
    return false;
  }
  if (broken(Mistake::serves_diverged)) return false;
  core_.diverged = true;
  core_.disputed = false;
  undecided_since_.reset();
  if (auto* const file = core_.applier.file()) file->discard();
  core_.say(NoteKind::diverged, "its state differs from the majority's at log index " + print(ack.digest_slot) +
                                    "; it has stopped serving until it has fetched the state from another replica");
  return true;
}

}  // namespace gavel::order

#include "common/order/follower.hpp"

#include <algorithm>

#include "common/order/carrier.hpp"
#include "common/order/election.hpp"
#include "common/order/mistakes.hpp"

namespace gavel::order {

// ---- hearing ----------------------------------------------------------------------------------------------------

void Follower::on_beat(const wire::Member& from, const wire::Beat& beat) {
  const bool heard_before = core_.hears_leader();
  core_.reliability.on_beat(from.uid, beat, core_.now.at);
  if (!core_.peers.beat(from, beat, core_.now.at)) return;
  core_.highest_round = std::max({core_.highest_round, beat.promised.round, beat.heard_promise.round});
  if (beat.promised) core_.candidacy.group_lives(core_.now.at);
  // A leader's word, or that of anybody who follows it, is enough to follow.
  const bool leads = beat.role == wire::Role::leader && beat.promised.uid == from.uid;
  if (leads ? beat.promised > core_.promised : beat.following == beat.promised && beat.following > core_.promised) {
    core_.promise(beat.promised);
    core_.say(NoteKind::followed, "follows term " + print(beat.promised) + ", reported by " + print(from.uid));
  }
  if (leads && beat.promised == core_.promised && !core_.leads()) {
    core_.hear_leader(beat.promised, core_.now.at + Rest::credit(beat));
    core_.note_service();
    core_.outages.on_leader_beat(beat);
    if (!core_.stalled) core_.candidacy.leader_serves();
    core_.candidacy.leader_heard(core_.leader_heard, core_.election->patience(true));
    if (!heard_before && !core_.stalled) {
      core_.stalled_since = core_.now.at;
      core_.beat_now();  // tell at once whom I follow
    }
  } else if (from.uid == core_.leader_term.uid) {
    doubt_leader(core_.now.at);
  }
  heard_commit(beat.promised, beat.commit);
}

void Follower::doubt(Uid member, TimePoint since) {
  auto& heard = core_.peers.at(member).heard;
  heard = std::min(heard, since);
  if (member == core_.leader_term.uid) doubt_leader(since);
}

void Follower::doubt_leader(TimePoint since) {
  if (core_.leader_heard <= since || core_.leader_term != core_.promised) return;
  core_.hear_leader(core_.leader_term, since);
  core_.candidacy.leader_heard(since, core_.election->patience(true));
}

void Follower::excuse_silence(Duration pause) {
  const TimePoint until = core_.now.at + 3 * pause;
  for (const Uid member : core_.peers.heard(core_.now.at))
    core_.peers.at(member).heard = std::max(core_.peers.at(member).heard, until);
  if (!core_.follows() || !core_.hears_leader() || core_.leader_heard >= until) return;
  core_.hear_leader(core_.leader_term, until);
  core_.candidacy.leader_heard(until, core_.election->patience(true));
}

void Follower::heard_commit(const wire::Term& term, Slot commit) {
  if (term != core_.promised) return;
  hinted_ = hinted_term_ == term ? std::max(hinted_, commit) : commit;
  hinted_term_ = term;
}

Slot Follower::hinted() const { return hinted_term_ == core_.promised ? hinted_ : Slot{}; }

// ---- taking -----------------------------------------------------------------------------------------------------

void Follower::hear_term(const wire::Member& from, const wire::Term& term) {
  core_.highest_round = std::max(core_.highest_round, term.round);
  if (term <= core_.promised) return;
  core_.promise(term);
  if (from.uid != term.uid) return;
  core_.hear_leader(term);
  core_.candidacy.leader_heard(core_.now.at, 0us);
  core_.beat_now();
}

void Follower::on_order(const wire::Member& from, wire::Order order) {
  hear_term(from, order.term);
  if (order.term < core_.promised && !broken(Mistake::take_lower)) return;
  if (!core_.takes_orders() && order.term == core_.promised) return;
  const auto term = order.term;
  const auto commit = order.commit;
  park(from, std::move(order));
  take_parked();
  heard_commit(term, commit);
}

void Follower::park(const wire::Member& from, wire::Order order) {
  const auto known = parked_.find(order.previous);
  if (known != parked_.end() && known->second.order.term >= order.term) return;
  if (known == parked_.end() && parked_.size() >= core_.options.orders_parked) return;  // it is fetched later
  parked_.insert_or_assign(order.previous, Parked{from.uid, std::move(order)});
}

// An order that comes before the one of the slot before it means that this one is lost, or, where several have a turn,
// often that it is on its way still: then what beats and acks tell will show (catch_up).
void Follower::take_parked() {
  awaited_.reset();
  while (!parked_.empty()) {
    const auto first = parked_.begin();
    auto& [from, order] = first->second;
    if (order.term < core_.promised && !broken(Mistake::take_lower)) {
      parked_.erase(first);
      continue;
    }
    if (!core_.log.blank() && order.previous > core_.log.last()) {
      if (core_.log.derived().view.rotation.size() <= 1) fetch_from(from);
      return;
    }
    const auto taken = take(from, order, nullptr, true);
    auto done = parked_.extract(first);
    if (taken == Taken::waits_for_batch) {
      done.key() = done.mapped().order.previous;
      parked_.insert(std::move(done));
      return;
    }
    if (taken == Taken::mismatch) fetch_from(done.mapped().from);
  }
}

void Follower::on_entries(const wire::Member& from, wire::Entries entries) {
  if (entries.recovery) {
    if (!core_.election->recovering(entries.term)) return;
  } else {
    hear_term(from, entries.term);
    if (entries.term != core_.promised || !core_.takes_orders()) return;
  }
  const auto before = core_.match;
  const auto agreed = entries.previous + entries.entries.size();
  wire::Order order{entries.term, entries.previous, entries.previous_term, {}, entries.commit};
  const auto taken = take(from.uid, order, &entries.entries, false);
  if (entries.recovery) {
    core_.match = std::max(std::min(before, core_.log.last()), core_.commit);
    if (taken == Taken::all) core_.election->on_recovered(from.uid, agreed);
    return;
  }
  const bool news = core_.match > before;
  if (news) fetches_.answered(core_.now.at);
  heard_commit(entries.term, entries.commit);
  take_parked();
  const bool known_refuted = tail_refuted_ == core_.promised;
  // A hole refutes nothing; and where the leader sends entries by itself, it may mean only that one message is lost.
  const bool hole = core_.carrier->brings_entries() && entries.previous > core_.log.last();
  if (taken == Taken::mismatch && !hole) tail_refuted_ = core_.promised;  // from the point of agreement, then
  if (core_.carrier->brings_entries() && from.uid == core_.promised.uid) {
    if (taken == Taken::all) return;  // the next come by themselves
    if (!hole && !known_refuted) core_.fetch_not_before = core_.now.at;
    return fetch_from(from.uid);
  }
  if (taken == Taken::all ? entries.entries.empty() || !news : known_refuted || core_.log.blank()) return;
  core_.fetch_not_before = core_.now.at;  // there may be more
  if (!ahead().empty()) fetch_from(from.uid);
}

void Follower::on_chunk(const wire::Member& from, const wire::SnapshotChunk& chunk) {
  if (chunk.recovery) {
    if (!core_.election->recovering(chunk.term)) return;
  } else if (chunk.term != core_.promised || !core_.takes_orders()) {
    return;
  }
  // A copy of a file may be older than what was asked for, and no commit is taken back.
  const Slot least = core_.applier.file() != nullptr ? core_.commit : core_.log.base();
  const bool wanted = core_.log.blank() || chunk.slot > core_.commit || (core_.diverged && chunk.slot >= least);
  if (!wanted || core_.now.at < core_.snapshot_not_before) return;
  auto whole = transfer_.on_chunk(from.uid, chunk);
  if (!whole) return;
  const auto before = core_.match;
  // A repaired replica counts at once, because the group needs its digest to repair the next one.
  if (!core_.install(whole->snapshot, whole->encoded, core_.diverged ? std::nullopt : std::optional(from.uid))) return;
  if (core_.diverged) core_.say(NoteKind::repaired, "has replaced its state with a copy from " + print(from.uid));
  core_.diverged = false;
  if (chunk.recovery) {
    core_.match = std::max(std::min(before, core_.log.last()), core_.commit);
    core_.election->on_recovered(from.uid, whole->snapshot.slot);
    return;
  }
  take_parked();
  fetches_.reset();
  core_.fetch_not_before = core_.now.at;
  fetch_from(from.uid);
}

void Follower::forget_former_terms() {
  if (broken(Mistake::take_lower)) return;
  std::erase_if(parked_, [this](const auto& item) { return item.second.order.term < core_.promised; });
}

Follower::Taken Follower::take(Uid from, wire::Order& order, std::vector<wire::FullEntry>* full, bool direct) {
  if (core_.log.blank()) return Taken::mismatch;  // the genesis first
  auto& log = core_.log;
  if (order.previous > log.last()) return Taken::mismatch;
  if (order.previous >= log.base() && log.term_at(order.previous) != order.previous_term &&
      !broken(Mistake::no_previous))
    return Taken::mismatch;

  auto slot = order.previous;
  const auto count = full ? full->size() : order.entries.size();
  for (std::size_t i = 0; i < count; ++i) {
    const auto& entry = full ? (*full)[i].entry : order.entries[i];
    if (broken(Mistake::entry_term) && entry.term < core_.promised) return Taken::mismatch;
    ++slot;
    if (slot <= log.base()) continue;
    if (slot <= log.last()) {
      if (log.term_at(slot) == entry.term) continue;
      core_.cut_to(slot.prev());
    }
    wire::FullEntry whole;
    if (full) {
      if ((*full)[i].payloads.size() != entry.batches.size()) return Taken::mismatch;
      whole = std::move((*full)[i]);
    } else {
      // It comes from the slot's owner: of a view that I know, or the view itself from its leader.
      const auto& view = log.derived().view;
      const auto* owner = view.term == entry.term ? view.owner(slot) : nullptr;
      const bool owned = entry.kind == wire::EntryKind::view
                             ? from == entry.term.uid
                             : owner && (owner->uid == from || broken(Mistake::any_owner));
      if (direct && !owned) {
        matched(slot.prev());
        return Taken::mismatch;
      }
      for (const auto& ref : entry.batches) {
        auto payload = core_.streams.payload(ref);
        if (!payload) {
          awaited_ = ref;
          order.entries.erase(order.entries.begin(), order.entries.begin() + static_cast<std::ptrdiff_t>(i));
          order.previous = slot.prev();
          order.previous_term = log.term_at(order.previous);
          matched(order.previous);
          return Taken::waits_for_batch;
        }
        whole.payloads.push_back(std::move(payload));
      }
      whole.entry = entry;
    }
    core_.append(std::move(whole));
  }
  if (broken(Mistake::cut_always) && direct && slot < log.last() && slot >= core_.commit) core_.cut_to(slot);
  matched(std::min(slot, log.last()));
  return Taken::all;
}

void Follower::matched(Slot slot) {
  if (slot <= core_.match) return;
  core_.match = slot;
  core_.stalled_since = core_.now.at;
}

// ---- catching up ------------------------------------------------------------------------------------------------

// After a restart, or under a new leader, the own tail is often the leader's: the first question is for what follows
// it, so that what is here already does not travel again. If it is refuted, the next is for what follows the match
// index.
void Follower::fetch_from(Uid member) {
  if (core_.now.at < core_.fetch_not_before || transfer_.receiving()) return;
  if (core_.restore_error && core_.now.at < core_.snapshot_not_before) return;
  core_.fetch_not_before = fetches_.sent(core_.now.at);
  auto from = tail_refuted_ == core_.promised ? core_.match.next() : core_.log.last().next();
  if (core_.log.blank()) from = {};
  core_.send(member, wire::Fetch{core_.promised, from, false});
}

const std::vector<Uid>& Follower::ahead() {
  ahead_.clear();
  for (const auto& [uid, peer] : core_.peers.all()) {
    if (!core_.peers.hears(uid, core_.now.at) || peer.beat.promised != core_.promised) continue;
    const bool acked_more = peer.ack.term == core_.promised && peer.ack.durable > core_.match;
    const bool leads_more = peer.beat.role == wire::Role::leader && peer.beat.last > core_.match;
    if (acked_more || leads_more || core_.log.blank() || core_.diverged) ahead_.push_back(uid);
  }
  // A request over a one-way link would only lengthen the retry interval.
  const auto one_way = [this](Uid uid) { return !core_.connected_to(uid); };
  if (!std::ranges::all_of(ahead_, one_way)) std::erase_if(ahead_, one_way);
  return ahead_;
}

// Whoever takes entries all the time is always a little behind: only who stands still asks.
bool Follower::patient() {
  if (core_.log.blank() || core_.diverged) return false;
  if (lagging_since_ == kNever || lagging_at_ != core_.match) {
    lagging_since_ = core_.now.at;
    lagging_at_ = core_.match;
  }
  return core_.now.at - lagging_since_ < core_.options.fetch_interval;
}

void Follower::catch_up() {
  lag_.clear();
  if (!core_.takes_orders() || ahead().empty()) {
    lagging_since_ = kNever;
    fetches_.reset();
    core_.fetch_not_before = std::min(core_.fetch_not_before, core_.now.at + core_.options.fetch_interval);
    return;
  }
  const bool waits = patient();
  if (transfer_.receiving()) return;
  const auto due =
      std::max(waits ? lagging_since_ + core_.options.fetch_interval : core_.now.at, core_.fetch_not_before);
  if (core_.now.at < due) return lag_.set(due);
  if (core_.diverged && core_.now.at < core_.snapshot_not_before) return lag_.set(core_.snapshot_not_before);
  lag_.set(core_.now.at + core_.options.fetch_interval);
  const auto chosen = ahead_[static_cast<std::size_t>(
      core_.random.between(std::int64_t{0}, static_cast<std::int64_t>(ahead_.size()) - 1))];
  if (core_.diverged) {
    core_.fetch_not_before = core_.now.at + core_.options.fetch_interval;
    core_.send(chosen, wire::SnapshotFetch{core_.promised, {}, 0, false});
    return;
  }
  fetch_from(chosen);
}

void Follower::watch_for_stall() {
  const bool waits = !core_.leads() && core_.commit == core_.match && core_.match == core_.log.last() &&
                     core_.streams.orderable(core_.last_ordered()).batches > 0;
  if (!waits || stall_slot_ != core_.log.last()) {
    stall_slot_ = core_.log.last();
    core_.stalled_since = core_.now.at;
    if (!core_.leads()) core_.stalled = false;
    return;
  }
  // In a rotation it may be another's turn: that is for the leader to see first (Leadership::mend_rotation).
  auto patience = core_.timeouts.stall() * (core_.log.derived().view.rotation.size() > 1 ? 3 : 1);
  patience += 3 * core_.applier.digest_timer().pause();
  // A leader is not eligible while it waits for a successor, which may have a slow disk.
  if (const auto* leader = core_.peers.find(core_.promised.uid); leader != nullptr && !leader->beat.eligible)
    patience += core_.timeouts.longest() / 2;
  if (core_.now.at - core_.stalled_since <= patience || core_.stalled || !core_.hears_leader()) return;
  core_.stalled = true;
  core_.beat_now();
  core_.candidacy.leader_gone(core_.now.at, core_.election->patience(false));
  core_.say(NoteKind::stalled, "receives heartbeats from the leader, but no new log entries");
}

}  // namespace gavel::order

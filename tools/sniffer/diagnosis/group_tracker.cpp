#include "tools/sniffer/diagnosis/group_tracker.hpp"

#include <algorithm>

#include "tools/sniffer/message/shown.hpp"

namespace gavel::sniffer {
namespace {

constexpr Duration kForgetReplicaAfter = 3s;
constexpr Duration kElectionOverdueAfter = 2s;
constexpr std::size_t kMostCountedElections = 999;
/// Load delays all replicas, so a slow one must also take this many times as long as the fastest.
constexpr int kSlowFactor = 3;

}  // namespace

bool GroupTracker::Replica::is_fresh(WallTime now) const {
  return now - beat_at < std::max(pace.lives(), 3 * std::clamp<Duration>(beat.rest, 0s, 10s));
}

bool GroupTracker::Replica::hears(Uid peer) const { return std::ranges::count(beat.hears, peer) != 0; }

// No recent pause between its heartbeats was long enough for a peer to suspect it.
bool GroupTracker::Replica::beats_steadily(WallTime now) const {
  constexpr Duration kLongestPause = 200ms;
  return beat.rest == Duration{} && now - beat_at <= kLongestPause && pace.lives() <= 3 * kLongestPause;
}

void GroupTracker::take(const Seen& seen, bool timely) {
  logs_.take(seen);
  if (const auto* ack = seen.as<wire::Ack>()) {
    on_ack(seen, *ack);
  } else if (const auto* beat = seen.as<wire::Beat>()) {
    on_beat(seen, *beat);
  } else if (const auto* order = seen.as<wire::Order>(); order && order->term >= term_) {
    on_term(order->term, seen.at);
    commit_ = std::max(commit_, order->commit);
    for (Slot index = order->previous; const auto& entry : order->entries) on_entry(entry, ++index, seen.at, timely);
  } else if (const auto* sent = seen.as<wire::Entries>(); sent && !sent->recovery && sent->term >= term_) {
    on_term(sent->term, seen.at);
    commit_ = std::max(commit_, sent->commit);
    for (Slot index = sent->previous; const auto& full : sent->entries) on_entry(full.entry, ++index, seen.at, timely);
  } else if (const auto* token = seen.as<wire::Token>()) {
    if (token->hand_over) transferred_ = token->term;
    if (voters_.empty()) voters_ = token->ring;
  } else if (const auto* request = seen.as<wire::AskVote>(); request && request->hand_over) {
    transferred_ = request->term;
  } else if (seen.kind == wire::Fetch::kKind || seen.kind == wire::Missing::kKind) {
    on_repair_request(seen);
  }
}

void GroupTracker::on_beat(const Seen& seen, const wire::Beat& beat) {
  if (replicas_.empty() || beat.following) led_at_ = seen.at;
  Replica& replica = replicas_[seen.from];
  if (replica.beat.following != term_ || !replica.is_fresh(seen.at)) {
    delays_.excuse(seen.from);
    replica.catching_up = true;
  } else if (std::max(beat.last, replica.durable) >= replica.due) {
    replica.catching_up = false;
  }
  replica.due = last_;
  commit_ = std::max(commit_, beat.commit);
  count_heartbeat_gaps(seen, beat);
  replica.beat = beat;
  replica.beat_gap = seen.at - std::exchange(replica.beat_at, seen.at);
  replica.pace.beat(seen.incarnation, seen.at);
  on_term(beat.following, seen.at);
  if (beat.ack) on_ack(seen, *beat.ack);
  if (beat.role != wire::Role::leader || beat.promised != term_) return;
  last_ = std::max(last_, beat.last);
  ordered_ = std::max(ordered_, beat.commit);
  delays_.committed(beat.commit, voters_, seen.at);
}

void GroupTracker::count_heartbeat_gaps(const Seen& seen, const wire::Beat& beat) {
  Replica& replica = replicas_.at(seen.from);
  if (beat.hears == replica.beat.hears || !replica.beats_steadily(seen.at)) return;
  for (const Uid uid : replica.beat.hears) {
    const auto peer = replicas_.find(uid);
    if (std::ranges::count(beat.hears, uid) == 0 && is_voter(uid) && peer != replicas_.end() &&
        peer->second.beats_steadily(seen.at))
      ++replica.reception.heartbeat_gaps;
  }
}

void GroupTracker::on_repair_request(const Seen& seen) {
  constexpr std::size_t kMostPublishers = 64;
  const auto found = replicas_.find(seen.from);
  if (found == replicas_.end()) return;
  Replica& replica = found->second;
  bool is_new = false;
  if (const auto* fetch = seen.as<wire::Fetch>()) {
    is_new = !fetch->recovery && std::exchange(replica.fetched, fetch->from) != fetch->from;
  } else if (const auto* missing = seen.as<wire::Missing>()) {
    if (replica.missed.size() > kMostPublishers) replica.missed.clear();
    is_new = std::exchange(replica.missed[missing->publisher], missing->from) != missing->from;
  }
  if (is_new && !replica.catching_up && replica.is_fresh(seen.at)) ++replica.reception.repairs;
}

void GroupTracker::collect_receptions(Receptions& receptions) {
  for (auto& [uid, replica] : replicas_) {
    const Reception counted = std::exchange(replica.reception, {});
    if (!is_voter(uid)) continue;
    Reception& total = receptions[uid];
    if (!replica.catching_up) total.entries += new_entries_;
    total.repairs += counted.repairs;
    total.heartbeat_gaps += counted.heartbeat_gaps;
  }
  new_entries_ = 0;
}

void GroupTracker::on_ack(const Seen& seen, const wire::Ack& ack) {
  const auto replica = replicas_.find(seen.from);
  if (replica == replicas_.end()) return;
  replica->second.durable = ack.durable;
  commit_ = std::max(commit_, ack.applied);
  if (seen.kind == wire::Ack::kKind) replica->second.sends_acks = true;
  if (!replica->second.is_fresh(seen.at)) delays_.excuse(seen.from);
  if (ack.term == term_) delays_.acknowledged(seen.from, ack.durable, seen.at);
}

void GroupTracker::on_entry(const wire::Entry& entry, Slot index, WallTime at, bool timely) {
  if (index <= ordered_) return;  // A repair repeats old entries.
  ordered_ = index;
  ++new_entries_;
  last_ = std::max(last_, index);
  if (entry.config) {
    voters_ = entry.config->voters;
    voters_from_log_ = true;
  }
  if (!timely || !delays_.ordered(index, at)) return;
  // Each node has its own connection, so an ack can reach the sniffer before the entry does.
  for (const auto& [uid, replica] : replicas_) delays_.acknowledged(uid, replica.durable, at);
}

void GroupTracker::on_term(const wire::Term& term, WallTime at) {
  if (term <= term_) return;
  if (term_ && term != transferred_ && elections_.size() < kMostCountedElections) elections_.push_back(at);
  term_ = term;
  last_ = ordered_ = {};
  delays_.begin_term();
  for (auto& [uid, replica] : replicas_) replica.sends_acks = false;
}

void GroupTracker::distrust(WallTime since) {
  delays_.discard_after(since);
  voters_from_log_ = false;
}

bool GroupTracker::prune(const std::set<Uid>& silent, WallTime now) {
  // The metadata group lists the planned voters, and only a leader can carry out a plan.
  const bool has_leader = std::ranges::any_of(
      replicas_, [now](const auto& item) { return item.second.is_fresh(now) && item.second.beat.following; });
  if (auto listed = names_.voters(id_); listed != listed_voters_ && (has_leader || voters_.empty())) {
    listed_voters_ = std::move(listed);
    if (!voters_from_log_) voters_ = listed_voters_;
  }
  while (!elections_.empty() && now - elections_.front() > kElectionWindow) elections_.pop_front();
  std::erase_if(replicas_, [&](const auto& item) {
    if (item.second.is_fresh(now + -kForgetReplicaAfter) || (silent.contains(item.first) && is_voter(item.first)))
      return false;
    logs_.forget(item.first);
    return true;
  });
  const auto runs = [&silent](Uid node) { return !silent.contains(node); };
  const bool hosted = std::ranges::any_of(replicas_, [&runs](const auto& item) { return runs(item.first); });
  return hosted || (!replicas_.empty() && std::ranges::none_of(voters_, runs));
}

bool GroupTracker::is_voter(Uid node) const { return voters_.empty() || std::ranges::count(voters_, node) != 0; }

// The metadata group never rests, so there a rest marks the report of a quiet learner.
bool GroupTracker::is_quiet(Uid node) const {
  return !is_voter(node) || (id_ == kDirectoryGroup && replicas_.at(node).beat.rest > Duration{});
}

// A gap in a `hears` list is evidence only if the sender's heartbeats are meant for that receiver (PROTOCOL.md §2).
std::optional<bool> GroupTracker::receives(Uid receiver, Uid sender) const {
  const Replica& replica = replicas_.at(receiver);
  if (replica.hears(sender)) return true;
  const wire::Beat& sent = replicas_.at(sender).beat;
  if (is_quiet(receiver))
    return id_ == kDirectoryGroup && sent.role == wire::Role::leader ? std::optional(false) : std::nullopt;
  if (!is_quiet(sender)) return false;
  if (id_ != kDirectoryGroup) return std::nullopt;
  if (replica.beat.role != wire::Role::leader || sent.rest == Duration{}) return false;
  return std::ranges::none_of(replica.beat.roster,
                              [sender](const auto& entry) { return entry.uid == sender && !entry.heard; });
}

void GroupTracker::add_links(Links& links, const std::set<Uid>& silent, WallTime now) const {
  std::vector<Uid> senders;
  for (const auto& [uid, replica] : replicas_)
    if (replica.is_fresh(now) || silent.contains(uid)) senders.push_back(uid);
  for (const Uid receiver : senders) {
    if (silent.contains(receiver)) continue;
    for (const Uid sender : replicas_.at(receiver).beat.hears) links[{receiver, sender}] = true;
    for (const Uid sender : senders)
      if (const auto arrives = receives(receiver, sender); arrives && sender != receiver)
        links[{receiver, sender}] |= *arrives;
  }
}

Quorum GroupTracker::quorum(const std::set<Uid>& silent, WallTime now) const {
  std::map<Uid, const Replica*> visible;
  std::size_t silent_voters = 0;
  for (const Uid voter : voters_) {
    const auto replica = replicas_.find(voter);
    if (silent.contains(voter))
      ++silent_voters;
    else if (replica != replicas_.end() && replica->second.is_fresh(now))
      visible[voter] = &replica->second;
  }
  const auto is_majority = [this](std::size_t count) { return 2 * count > voters_.size(); };
  // A replica that has not seen any of the group's terms is a planned replacement, and cannot vote yet.
  std::vector<Uid> joined = voters_;
  if (std::ranges::any_of(visible, [](const auto& item) { return item.second->beat.promised != wire::Term{}; }))
    std::erase_if(joined, [&visible](Uid uid) { return visible.contains(uid) && !visible.at(uid)->beat.promised; });
  for (const auto& [uid, replica] : visible) {
    auto connected = static_cast<std::size_t>(std::ranges::count(joined, uid));
    for (const Uid peer : joined)
      if (peer != uid && replica->hears(peer) && (!visible.contains(peer) || visible.at(peer)->hears(uid))) ++connected;
    if (is_majority(connected)) return Quorum::present;
  }
  if (is_majority(silent_voters)) return Quorum::out_of_sight;
  return visible.empty() || is_majority(voters_.size() - visible.size()) ? Quorum::unknown : Quorum::lost;
}

void GroupTracker::add_delays(std::map<Uid, ReplicaState>& states, WallTime now) const {
  std::map<Uid, AckDelays::Summary> measured;
  Duration fastest = Duration::max();
  for (const auto& [uid, replica] : replicas_) {
    if (states.at(uid).silent || !replica.is_fresh(now)) continue;
    // The replica's own last heartbeat ends the measurement, so that a node that has just stopped is not slow.
    if (const auto summary = delays_.of(uid, replica.beat_at)) {
      measured[uid] = *summary;
      fastest = std::min(fastest, summary->median);
    }
  }
  for (const auto& [uid, summary] : measured) {
    const Replica& replica = replicas_.at(uid);
    const Duration limit = std::max(AckDelays::kNoticeable, kSlowFactor * fastest);
    ReplicaState& result = states.at(uid);
    result.slow =
        result.voter && summary.sustained > std::max(limit, replica.sends_acks ? 0us : replica.beat_gap + limit / 2);
    if (result.slow || replica.beat.following) result.ack_delay = summary.median;
    if (uid != term_.uid) continue;
    // Heartbeats show only a lower bound of this delay.
    if (const auto commits = delays_.of_commits(now);
        commits && commits->median > limit && commits->sustained > limit / 2)
      result.late_commits = commits->median;
  }
}

GroupState GroupTracker::state(const std::set<Uid>& silent, WallTime now, bool timely) const {
  GroupState group{.id = id_,
                   .name = names_.group(id_),
                   .term = shown_term(term_, names_),
                   .quorum = quorum(silent, now),
                   .elections = elections_.size()};
  std::map<Uid, ReplicaState> states;
  for (const Uid voter : voters_) states[voter] = {};
  for (const auto& [uid, replica] : replicas_) {
    states[uid] = {};
    if (silent.contains(uid)) continue;
    if (timely) states[uid].lag = last_ > replica.durable ? last_.since(replica.durable) : 0;
    if (term_ && replica.beat.following == term_) group.leader = names_.node(term_.uid);
  }
  for (auto& [uid, replica] : states) {
    replica.node = names_.node(uid);
    replica.uid = uid;
    replica.voter = is_voter(uid);
    replica.silent = silent.contains(uid);
  }
  if (timely) add_delays(states, now);
  group.election_overdue = group.leader.empty() && now - led_at_ > kElectionOverdueAfter;
  for (auto& [uid, replica] : states) group.replicas.push_back(std::move(replica));
  std::ranges::sort(group.replicas, NaturalOrder{}, &ReplicaState::node);
  return group;
}

}  // namespace gavel::sniffer

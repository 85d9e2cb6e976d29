#include "tools/sniffer/diagnosis/replica_logs.hpp"

#include <algorithm>
#include <ranges>
#include <utility>

namespace gavel::sniffer {
namespace {

constexpr std::size_t kMostRuns = 32;
constexpr std::size_t kMostSeenRanges = 32;
constexpr std::size_t kMostReplacements = 4;
constexpr std::uint64_t kMostUncommitted = 4096;
constexpr Duration kLeaderIsOutOfSightAfter = 3s;
constexpr Slot kWholeLog{UINT64_MAX};

}  // namespace

void ReplicaLogs::take(const Seen& seen) {
  const auto on_entries = [this](const auto& message, auto term_of) {
    wire::Term previous = message.previous_term;
    on_entry(previous, message.previous, {});
    for (Slot index = message.previous; const auto& entry : message.entries) {
      on_entry(term_of(entry), ++index, previous);
      previous = term_of(entry);
    }
  };
  if (const auto* order = seen.as<wire::Order>()) {
    on_entries(*order, [](const wire::Entry& entry) { return entry.term; });
  } else if (const auto* sent = seen.as<wire::Entries>()) {
    on_entries(*sent, [](const wire::FullEntry& full) { return full.entry.term; });
  } else if (const auto* beat = seen.as<wire::Beat>()) {
    Replica& replica = replicas_[seen.from];
    replica.role = beat->role;
    replica.has_leader = static_cast<bool>(beat->following);
    replica.last = beat->last;
    if (beat->ack) on_ack(seen, replica, *beat->ack, beat->role == wire::Role::leader);
  } else if (const auto* ack = seen.as<wire::Ack>(); ack && replicas_.contains(seen.from)) {
    on_ack(seen, replicas_.at(seen.from), *ack, false);
  }
}

ReplicaLogs::Run& ReplicaLogs::extend(const wire::Term& term, Slot index) {
  if (runs_.size() == kMostRuns && !runs_.contains(term)) runs_.erase(runs_.begin());
  Run& run = runs_.try_emplace(term, Run{{index, index}}).first->second;
  if (!run.previous) run.indexes.first = std::min(run.indexes.first, index);
  run.indexes.last = std::max(run.indexes.last, index);
  return run;
}

void ReplicaLogs::on_entry(const wire::Term& term, Slot index, std::optional<wire::Term> previous) {
  if (!term) return;
  Run& run = extend(term, index);
  if (previous && *previous < term) {
    run.previous = previous;
    run.indexes.first = index;
  }
  for (Slots& range : std::views::reverse(run.seen)) {
    if (index < range.first || index.prev() > range.last) continue;
    range.last = std::max(range.last, index);
    return;
  }
  if (run.seen.size() == kMostSeenRanges) run.seen.erase(run.seen.begin());
  run.seen.push_back({index, index});
}

// An ack names the replica's promise, which it can give long before it has an entry of that term, or without any.
// An ack can also reach the sniffer before the entry does, because each node has its own connection.
void ReplicaLogs::on_ack(const Seen& seen, Replica& replica, const wire::Ack& ack, bool leads) {
  const auto run = runs_.find(ack.term);
  const bool has_entry_of_term = leads || (run != runs_.end() && ack.durable >= run->second.indexes.first);
  const Replica before = replica;
  if (ack.term != replica.source) {
    if (seen.kind == wire::Beat::kKind && !replica.has_leader) {
      replica.commit = std::max(replica.commit, ack.applied);
      replica.explained_at = seen.at;
    }
    const bool matches =
        run == runs_.end() ? seen.at - replica.explained_at > kLeaderIsOutOfSightAfter : ack.durable >= replica.last;
    if (replica.source && !has_entry_of_term && !matches) return;
    replica.source = ack.term;
    replica.matched = replica.stored = {};
    if (seen.kind == wire::Ack::kKind) replica.last = {};  // The last heartbeat may count entries that are gone.
  }
  replica.explained_at = seen.at;
  replica.last = std::max(replica.last, ack.durable);
  replica.stored = std::max(replica.stored, ack.durable);
  replica.commit = std::max(replica.commit, ack.applied);
  replica.matched = has_entry_of_term ? kWholeLog : std::max(replica.matched, ack.durable);
  if (has_entry_of_term) extend(ack.term, replica.last);
  if (before.source != replica.source) note_replacement(seen, before, replica);
}

void ReplicaLogs::note_replacement(const Seen& seen, const Replica& before, const Replica& after) {
  const Slot end = std::min(before.stored, before.commit + kMostUncommitted);
  for (Slot index = before.commit; index < end;) {
    ++index;
    const wire::Term old_term = entry(before, index).term;
    const wire::Term new_term = entry(after, index).term;
    if (!old_term || !new_term || old_term == new_term) continue;
    if (replacements_.size() == kMostReplacements) replacements_.pop_front();
    replacements_.push_back({seen.at, seen.from, {index, before.stored}, old_term, new_term});
    return;
  }
}

Slot ReplicaLogs::commit() const {
  Slot highest;
  for (const auto& [uid, replica] : replicas_) highest = std::max(highest, replica.commit);
  return highest;
}

ReplicaLogs::Entry ReplicaLogs::entry(const Replica& replica, Slot index) const {
  auto found = runs_.find(replica.source);
  while (found != runs_.end() && index < found->second.indexes.first && found->second.previous)
    found = runs_.find(*found->second.previous);
  if (index > replica.matched || found == runs_.end()) return {};
  const auto& [term, run] = *found;
  // No round precedes the first.
  if (index > run.indexes.last || (index < run.indexes.first && term.round > 1)) return {};
  const auto has_index = [index](const Slots& range) { return range.first <= index && index <= range.last; };
  return {.term = term, .was_seen = std::ranges::any_of(run.seen, has_index)};
}

Slot ReplicaLogs::first_conflict(const Replica& replica) const {
  const Slot end = std::min({replica.last, commit(), replica.commit + kMostUncommitted});
  if (is_committed(replica, end)) return {};
  for (Slot index = replica.commit.next(); index <= end; ++index) {
    const wire::Term own = entry(replica, index).term;
    for (const auto& [uid, other] : replicas_)
      if (const wire::Term theirs = entry(other, index).term; index <= other.commit && own && theirs && own != theirs)
        return index;
  }
  return {};
}

bool ReplicaLogs::is_committed(const Replica& replica, Slot index) const {
  if (index <= replica.commit) return true;
  const wire::Term term = entry(replica, index).term;
  return std::ranges::any_of(std::views::values(replicas_), [&](const Replica& other) {
    if (index > other.commit || index > std::min(replica.matched, other.matched)) return false;
    return other.source == replica.source || (term && term == entry(other, index).term);
  });
}

}  // namespace gavel::sniffer

#include "tools/sniffer/rows/commit_tracker.hpp"

#include <algorithm>

#include "common/wire/limits.hpp"

namespace gavel::sniffer {
namespace {

constexpr std::size_t kMostLibraryGroups = 16;
constexpr std::size_t kMostTrackedBatches = 16384;
constexpr std::size_t kMostTrackedEntries = 4096;

/// A commit index, and the term of the leader whose log is committed up to there.
std::optional<std::pair<wire::Term, Slot>> commit_reported_by(const Seen& seen) {
  if (const auto* order = seen.as<wire::Order>()) return std::pair(order->term, order->commit);
  if (const auto* sent = seen.as<wire::Entries>(); sent && !sent->recovery) return std::pair(sent->term, sent->commit);
  if (const auto* ack = seen.as<wire::Ack>()) return std::pair(ack->term, ack->applied);
  if (const auto* beat = seen.as<wire::Beat>()) return std::pair(beat->following, beat->commit);
  return {};
}

}  // namespace

void CommitTracker::take(const Seen& seen) {
  const auto commit = commit_reported_by(seen);
  if (!commit) return;
  if (groups_.size() == kMostLibraryGroups && !groups_.contains(seen.group)) groups_.erase(groups_.begin());
  Group& group = groups_[seen.group];
  if (const auto* order = seen.as<wire::Order>()) on_order(group, *order);
  if (const auto* sent = seen.as<wire::Entries>()) {
    wire::Order order{sent->term, sent->previous, sent->previous_term, {}, sent->commit};
    for (const wire::FullEntry& full : sent->entries) order.entries.push_back(full.entry);
    on_order(group, order);
  }
  group.commit = std::max(group.commit, *commit);
  if (group.commit.first != group.term) return;
  auto& entries = group.uncommitted;
  for (; !entries.empty() && entries.begin()->first <= group.commit.second; entries.erase(entries.begin()))
    for (const wire::BatchRef& ref : entries.begin()->second) {
      Batch& batch = batch_of({seen.group, ref});
      batch.index = entries.begin()->first;
      for (const auto& waiting : std::exchange(batch.rows, {}))
        if (const SharedRow row = waiting.lock()) committed_(row, batch.index, seen.at);
    }
}

void CommitTracker::on_order(Group& group, const wire::Order& order) {
  if (order.term < group.term) return;
  auto& entries = group.uncommitted;
  // A new leader's first entry shows how much of the previous leader's log it has kept.
  if (order.term > group.term)
    entries.erase(order.previous_term == group.term ? entries.upper_bound(order.previous) : entries.begin(),
                  entries.end());
  group.term = order.term;
  for (Slot index = order.previous; const wire::Entry& entry : order.entries) entries[++index] = entry.batches;
  while (entries.size() > kMostTrackedEntries) entries.erase(entries.begin());
}

void CommitTracker::await(const Seen& seen, const wire::BatchRef& batch, const SharedRow& row) {
  Batch& known = batch_of({seen.group, batch});
  if (known.index) return committed_(row, known.index, seen.at);
  // A member repeats a batch until it is committed.
  if (known.rows.size() < wire::kMaxBatchRequests) known.rows.push_back(row);
}

CommitTracker::Batch& CommitTracker::batch_of(const BatchKey& key) {
  if (!batches_.contains(key)) oldest_first_.push_back(key);
  if (oldest_first_.size() > kMostTrackedBatches) {
    batches_.erase(oldest_first_.front());
    oldest_first_.pop_front();
  }
  return batches_[key];
}

}  // namespace gavel::sniffer

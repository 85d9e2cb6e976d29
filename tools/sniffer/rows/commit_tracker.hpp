// Finds out from a group's published entries and commit indexes which batches are committed. A library's group has no
// tap that would report its responses. The messages of different members can arrive in any order.
#pragma once

#include <deque>
#include <map>
#include <utility>
#include <vector>

#include "tools/sniffer/rows/row.hpp"

namespace gavel::sniffer {

class CommitTracker {
 public:
  /// Is called for a row whose batch is committed at that log index.
  using Committed = std::function<void(const SharedRow& row, Slot index, WallTime at)>;

  explicit CommitTracker(Committed committed) : committed_(std::move(committed)) {}

  void take(const Seen& seen);
  /// The row's request is in the batch that `seen` carries.
  void await(const Seen& seen, const wire::BatchRef& batch, const SharedRow& row);

 private:
  using BatchKey = std::pair<GroupId, wire::BatchRef>;
  struct Batch {
    std::vector<std::weak_ptr<RequestRow>> rows;
    Slot index;  ///< Set once it is committed.
  };
  struct Group {
    wire::Term term;  ///< The latest leader's, whose log has `uncommitted`.
    std::map<Slot, std::vector<wire::BatchRef>> uncommitted;
    std::pair<wire::Term, Slot> commit;
  };

  static void on_order(Group& group, const wire::Order& order);
  Batch& batch_of(const BatchKey& key);

  Committed committed_;
  std::map<GroupId, Group> groups_;
  std::map<BatchKey, Batch> batches_;
  std::deque<BatchKey> oldest_first_;
};

}  // namespace gavel::sniffer

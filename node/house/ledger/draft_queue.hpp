// Lets each batch of a billing draft only its own documents. The first batch drafts the whole sale, and the queue
// remembers the group of each draft. A group that has not changed since then still has the same drafts, in the same
// order. So a later batch reads the changed groups and the first unchanged ones, and only counts the rest.
#pragma once

#include <string>
#include <vector>

#include "node/house/ledger/record_groups.hpp"

namespace gavel::ledger {

class DraftQueue {
 public:
  /// `request` must contain everything outside the groups on which the drafts depend.
  bool is_for(const std::string& request) const { return request == request_; }
  /// `drafts` has a name from the group of each draft of the whole sale, in their order.
  void start(std::string request, std::vector<std::string> drafts);
  void mark_changed(const std::string& name);

  /// The groups that have the sale's first `count` drafts, and all groups that have changed.
  GroupNames next_groups(const RecordGroups& groups, std::size_t count);
  /// Records the drafts of the groups that were read. Returns how many drafts the other groups have.
  std::size_t record(const RecordGroups& groups, const GroupNames& read, const std::vector<std::string>& drafts);

 private:
  std::string request_;
  std::vector<std::string> unchanged_;
  GroupNames changed_;  ///< These groups have no place in the order, so each batch reads them until they have no draft.
};

}  // namespace gavel::ledger

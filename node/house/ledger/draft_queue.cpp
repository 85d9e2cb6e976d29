#include "node/house/ledger/draft_queue.hpp"

#include <algorithm>
#include <utility>

namespace gavel::ledger {

void DraftQueue::start(std::string request, std::vector<std::string> drafts) {
  request_ = std::move(request);
  unchanged_ = std::move(drafts);
  changed_.clear();
}

void DraftQueue::mark_changed(const std::string& name) {
  if (!request_.empty()) changed_.insert(name);
}

GroupNames DraftQueue::next_groups(const RecordGroups& groups, std::size_t count) {
  const auto changed = groups.groups_of(changed_);
  std::erase_if(unchanged_, [&](const std::string& name) { return changed.contains(groups.group_of(name)); });
  GroupNames next = changed_;
  for (std::size_t i = 0; i < std::min(count, unchanged_.size()); ++i) next.insert(unchanged_[i]);
  return next;
}

std::size_t DraftQueue::record(const RecordGroups& groups, const GroupNames& read,
                               const std::vector<std::string>& drafts) {
  const auto changed = groups.groups_of(std::exchange(changed_, {}));
  for (const std::string& name : drafts)
    if (changed.contains(groups.group_of(name))) changed_.insert(name);
  const auto known = groups.groups_of(read);
  return static_cast<std::size_t>(std::ranges::count_if(
      unchanged_, [&](const std::string& name) { return !known.contains(groups.group_of(name)); }));
}

}  // namespace gavel::ledger

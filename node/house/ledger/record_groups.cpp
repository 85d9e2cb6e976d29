#include "node/house/ledger/record_groups.hpp"

#include <optional>
#include <utility>

namespace gavel::ledger {

void RecordGroups::add(const GroupNames& names, Record record) {
  std::optional<Group> joined;
  for (const std::string& name : names) {
    const auto [entry, is_new] = by_name_.try_emplace(name, joined.value_or(nodes_.size()));
    if (is_new && !joined) nodes_.push_back({.parent = entry->second});
    const Group group = root_of(entry->second);
    joined = join(joined.value_or(group), group);
  }
  if (!joined) return;
  nodes_[*joined].records.push_back(record);
  ++nodes_[*joined].weight;
}

std::set<RecordGroups::Group> RecordGroups::groups_of(const GroupNames& names) const {
  std::set<Group> groups;
  for (const std::string& name : names)
    if (const auto found = by_name_.find(name); found != by_name_.end()) groups.insert(root_of(found->second));
  return groups;
}

RecordGroups::Group RecordGroups::root_of(Group node) const {
  while (nodes_[node].parent != node) node = nodes_[node].parent;
  return node;
}

RecordGroups::Group RecordGroups::join(Group one, Group other) {
  if (one == other) return one;
  if (nodes_[one].weight < nodes_[other].weight) std::swap(one, other);
  nodes_[other].parent = one;
  nodes_[one].weight += nodes_[other].weight;
  for (const Record& record : std::exchange(nodes_[other].records, {})) nodes_[one].records.push_back(record);
  return one;
}

}  // namespace gavel::ledger

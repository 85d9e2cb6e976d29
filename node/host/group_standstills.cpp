#include "node/host/group_standstills.hpp"

#include <utility>

namespace gavel::host {

void GroupStandstills::look(Now now, const std::map<GroupId, TimePoint>& waiting, NodeEffects& effects) {
  next_ = now.at + kInterval;
  std::map<GroupId, Waited> waited;
  for (const auto& [group, since] : waiting) {
    const auto* hosted = replicas_.find(group);
    if (!hosted) continue;
    const Slot commit = hosted->replica->commit();
    const auto before = waited_.find(group);
    const bool still = before != waited_.end() && before->second.commit == commit;
    auto& state = waited[group] = still ? before->second : Waited{commit, before == waited_.end() ? since : now.at};
    // Reads are served without a commit, so only a request that is still waiting shows a stall.
    state.since = std::max(state.since, since);
    state.told = state.told && now.at - state.since >= patience_;
    if (state.told || now.at - state.since < patience_) continue;
    state.told = true;
    effects.notes.push_back({group, {}, "stalled: requests are waiting, but no entries are being committed"});
  }
  for (const auto& [group, before] : waited_)
    if (before.told && !(waited.contains(group) && waited.at(group).told))
      effects.notes.push_back({group, {}, "no longer stalled, or no requests are waiting"});
  waited_ = std::move(waited);
}

std::vector<GroupId> GroupStandstills::groups() const {
  std::vector<GroupId> out;
  for (const auto& [group, state] : waited_)
    if (state.told) out.push_back(group);
  return out;
}

}  // namespace gavel::host

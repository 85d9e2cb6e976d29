// When a group may raise its service's version (PROTOCOL.md §8, "Service versions").
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "common/base/print.hpp"
#include "common/group/status.hpp"

namespace gavel::group {

/// The newest version that every member implements. It is 0 while a member has never responded.
inline order::ServiceVersion common_version(const HostStatus& status) {
  return std::ranges::min(status.members, {}, &HostStatus::Member::newest_version).newest_version;
}

/// See HostStatus::version_held_back_by. A member that is down counts, because it may return with an older release.
inline std::vector<std::string> holding_back(const HostStatus& status) {
  const auto is_newer = [&](const HostStatus::Member& member) { return member.newest_version > status.version; };
  std::vector<std::string> addresses;
  if (status.version == 0 || std::ranges::none_of(status.members, is_newer)) return addresses;
  for (const auto& member : status.members)
    if (!is_newer(member) || !member.alive || member.role == HostStatus::Role::none)
      addresses.push_back(member.address.empty() ? "member " + print(member.id) : member.address);
  return addresses;
}

}  // namespace gavel::group

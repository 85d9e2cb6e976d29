// How /metrics and /health, which need no login, name a group.
#pragma once

#include <string>

#include "node/host/listed_group.hpp"

namespace gavel::host {

/// Returns `name`, or "group 17" for a draft sale. A group that the metadata does not list yet may be a draft too.
inline std::string public_name(const DirectoryService* metadata, GroupId group, const std::string& name) {
  if (group == kDirectoryGroup || name.contains('/')) return name;  // These are built in.
  const auto listed = metadata ? listed_group(*metadata, group) : std::nullopt;
  if (listed && !metadata->state().drafts.contains(listed->title)) return name;
  return "group " + std::to_string(group.value);
}

}  // namespace gavel::host

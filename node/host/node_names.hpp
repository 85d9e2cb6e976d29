// Puts node names into the texts of the ordering protocol, which knows nodes only by their uids.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "common/base/ids.hpp"

namespace gavel::host {

/// Replaces the uid in each node ("n2a41f") and term ("7.2a41f"). A uid stays if `lookup` returns an empty name.
std::string with_node_names(std::string_view text, const std::function<std::string(Uid)>& lookup);

}  // namespace gavel::host

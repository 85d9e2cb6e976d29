// The texts of version 1.0.0, which replicas must produce below feature level 3 (see common/text/wording.hpp).
// Never edit them: replica digests depend on every byte.
#pragma once

namespace gavel::released {

constexpr auto kRoomPace = ", {0} in a row and then one in {1}";
constexpr auto kRoomRules = "texts of at most {0} bytes{1}; {2} lines are kept; who is silent for {3} has left";

}  // namespace gavel::released

// Creates accounts and logs them in concurrently. Argon2id needs 60 ms of CPU time for each, and takes far longer on a
// busy machine. So each client waits for its gateway instead of failing over, which would restart the hashing.
#pragma once

#include <vector>

#include "tools/bench/cluster/target.hpp"
#include "tools/bench/shop/errands.hpp"

namespace gavel::bench {

/// A visitor with a valid session keeps it. The others log in, after their accounts are created if necessary.
void log_in(Target& target, GroupId customers, const std::vector<Visitor*>& visitors);

}  // namespace gavel::bench

// What happens when a cluster with a key does not let this program in: the first time, its key is shown and asked
// about, as ssh does; a key that is another one than before, or than --key names, is named as that.
#pragma once

#include "client/cli/commands.hpp"

namespace gavel::cli {

/// After a command that failed, and did nothing. True: somebody accepted the cluster's key, and the command can be
/// given again. Otherwise `failure` is what it was, or says what is wrong with the key.
bool has_met(Context& context, Failure& failure);

}  // namespace gavel::cli

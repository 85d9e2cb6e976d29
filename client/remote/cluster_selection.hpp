// Decides which cluster `gavel` and `gavel-sniff` use. Services do not call this, so they ignore the saved choice.
#pragma once

#include <string_view>

#include "client/print/cluster_error.hpp"
#include "client/print/options.hpp"

namespace gavel::cli {

/// Points the settings at the first of these: the cluster that the options name, the saved choice, the loopback
/// cluster, the checkout's cluster, and a network node of this machine. It sends only on loopback. Call it before you
/// read saved logins and keys, because they are stored by cluster.
ClusterResult<void> select_cluster(Settings& settings, const ClusterOptions& options, std::string_view program);

/// Such as "--cluster and GAVEL_NODE are set".
std::string which_are_set(const ClusterOptions& options);

}  // namespace gavel::cli

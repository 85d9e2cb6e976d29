// The cards of the archived sales, which the metadata group lists without loading any sale.
#pragma once

#include <map>
#include <string>

#include "client/remote/cluster.hpp"

namespace gavel::cli {

/// By the sale's ID.
using ArchiveCards = std::map<std::string, directory::ArchiveCard>;

/// `own` is as in directory::AskArchives.
ClusterResult<ArchiveCards> archive_cards(Cluster& cluster, bool own = false);

}  // namespace gavel::cli

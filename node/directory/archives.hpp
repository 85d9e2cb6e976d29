// The metadata group's records of archived sales: where their files are, their cards, and who bid in them.
#pragma once

#include <vector>

#include "node/directory/directory_state.hpp"
#include "node/directory/sale_index.hpp"

namespace gavel {

directory::Reply record_archive(DirectoryState& state, directory::StoredArchive archive, bool from_node);
directory::Archives list_archives(const DirectoryState& state, const SaleIndex& index,
                                  const directory::AskArchives& ask);

/// Null until a node has stored and verified the archive of this group.
const directory::ArchiveSummary* summary_of(const DirectoryState& state, GroupId group);
/// Whether a node has verified the stored copy, and no replica has reported a later revision.
bool has_current_copy(const DirectoryState& state, GroupId group);

/// Makes ArchiveSummary::bidders.
Bytes bidder_filter(const std::vector<PartyKey>& holders);

}  // namespace gavel

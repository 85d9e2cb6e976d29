// What is read from a backup or an archive instead of from the cluster: verify --file and history --file.
#pragma once

#include <string>
#include <vector>

#include "client/cli/backup/archive_file.hpp"
#include "client/cli/commands.hpp"

namespace gavel::cli {

/// "12.3 MB"
std::string in_megabytes(std::uint64_t bytes);
Row row(const UnpackedGroup& group);
Section unpacked_section();

/// Says of each group whether it holds. Throws Failure{internal} if one does not.
void verify_file(Context& context, const std::string& file);
/// Prints what a partial backup lacks or cannot vouch for.
void warn_if_partial(const std::string& file, const wire::Archive& archive);
/// The auction that is called so in the file (auction_ids.hpp); if nothing was typed, the only one. Throws Failure.
UnpackedAuction auction_in(const std::string& file, const std::string& typed);
/// The one of that very id among groups that were read from `place`; the only one, if it is empty. Throws Failure.
const UnpackedGroup& auction_among(const std::vector<UnpackedGroup>& groups, const std::string& place,
                                   const std::string& id);

}  // namespace gavel::cli

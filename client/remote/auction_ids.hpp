// Auction IDs. An item's first auction has the item's ID, lot-7, and later ones are lot-7.2, lot-7.3 and so on. In user
// input, lot-7 means the newest and lot-7.1 the first. These functions apply the directory's rule to a local list, such
// as the auctions in a file.
#pragma once

#include <optional>
#include <set>
#include <string>

namespace gavel::cli {

/// "lot-7.1" means "lot-7".
std::string without_first_run(const std::string& id);
/// The reverse: an ID that cannot come to mean a later auction of the same item.
std::string exact_auction_id(const std::string& id);

/// Resolves user input to one of `ids`.
std::optional<std::string> auction_meant(const std::string& typed, const std::set<std::string>& ids);

}  // namespace gavel::cli

// How auctions are called. An item's first auction has the item's id, lot-7; the next ones are lot-7.2, lot-7.3.
// Whoever says lot-7 means the newest, and lot-7.1 means the first. The directory reads ids like that; this does it
// among those that are at hand: in a file, on the screen.
#pragma once

#include <optional>
#include <set>
#include <string>

namespace gavel::cli {

/// "lot-7.1" means "lot-7".
std::string without_first_run(const std::string& id);
/// The reverse: an ID that cannot come to mean a later auction of the same item.
std::string exact_auction_id(const std::string& id);

/// Which of these auctions is meant.
std::optional<std::string> auction_meant(const std::string& typed, const std::set<std::string>& ids);

}  // namespace gavel::cli

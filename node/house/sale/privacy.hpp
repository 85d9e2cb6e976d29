// What a sale shows to the public. Maximum bids, sealed bids, reserves and the commission stay with the house and the
// bidder concerned, also after a lot has ended. Every answer and event for the public is built from these functions.
#pragma once

#include "node/house/sale/lot.hpp"

namespace gavel::sale {

bool takes_sealed_bids(const Lot& lot);
/// The lot has ended, and its sale has opted in to full disclosure.
bool is_disclosed(const Lot& lot);

/// The price of a second-chance offer is the bidder's own maximum bid, so it is 0 here.
LotView public_view(const Lot& lot, WallTime now);
LotEntry public_entry(const Lot& lot, WallTime now);
Note public_note(Note note);

/// Has neither the reserve nor the keys of the proof. With the keys, anyone could try amounts against the hash chain.
Story public_story(const Lot& lot);

/// Each bid at the price that it produced, from the bid with the ordinal `from` on.
Bids public_history(const Lot& lot, std::uint64_t from, std::uint32_t most);

}  // namespace gavel::sale

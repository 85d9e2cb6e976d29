// The texts of version 1.0.0, which replicas must produce below feature level 3 (see common/text/wording.hpp).
// Never edit them: replica digests depend on every byte.
#pragma once

namespace gavel::released {

constexpr auto kAlreadyJoined = "{0} takes part already";
constexpr auto kJoined = "{0} takes part";
constexpr auto kNeverJoined = "{0} did not take part";
constexpr auto kBidStands = "; the leading bid of {0} stands";
constexpr auto kAuctionBidTooLarge = "{0} is more than a bid may be, at most {1}";
constexpr auto kAuctionFull = "the auction has as many bids as it can hold";
constexpr auto kTooManyParticipants = "the auction has as many participants as it can hold, {0}";
constexpr auto kInvalidParticipant =
    "{0} is no name: 1 to {1} bytes of UTF-8, no control characters, no space at either end";
constexpr auto kExtended = "nobody could bid for {0}: the end is put off by {1}";
constexpr auto kNotTheAuctionRoom = "there is no room {0} here, only the auction's own, {1}";
constexpr auto kPrivateRoomInAuction = "an auction has one room, {0}; private rooms are opened beside the lobby";
constexpr auto kMalformedAuctionCommand = "not a command of an auction: {0}";
constexpr auto kMalformedAuctionChatCommand = "not a command of the chat: {0}";

}  // namespace gavel::released

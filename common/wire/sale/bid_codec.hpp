// The codec for what every replica reads and writes for each bid. The bytes are the same as those of codec.hpp, but
// these functions build no variant and inline the code for every field.
#pragma once

#include "common/wire/sale/messages.hpp"

namespace gavel::sale {

/// Overwrites `bid`, and reuses its memory. If this returns false, decode the bytes as a Command.
bool take_bid(BytesView command, Level level, Bid& bid);
/// The lot that a bid names, without a look at the other fields. Empty for any other command.
BytesView lot_of_bid(BytesView command);

/// If `lot_news` is not null, the reply must have a lot, which is also appended there as a LotNews without a note.
Bytes encode_bid_reply(const BidReply& reply, Bytes* lot_news = nullptr);
void append_offer(Bytes& out, const Offer& offer);

}  // namespace gavel::sale

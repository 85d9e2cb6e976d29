// The proof of a lot: a chain of hashes (BLAKE2b) over each of its bids and all that the house, the clerk and the time
// did to it, in their order. Whoever bids is told the chain up to the own bid, and nobody can take a bid out, change
// one or put one in before it without being found out. The hashes are made with a key, so that nobody can try which
// secret amount leads from one to the next; it is told when the lot has ended, and a new one is taken when it opens
// again.
#pragma once

#include <cstdint>
#include <functional>
#include <string_view>
#include <vector>

#include "common/wire/sale/messages.hpp"

namespace gavel::sale {

Bytes hash_of(BytesView bytes, BytesView key = {});

/// A lot's key while it is open for the n-th time; the sale's secret cannot be told from it.
Bytes proof_key(BytesView secret, std::string_view lot, std::uint32_t round);

Bytes chain_begin(BytesView key, std::string_view lot);
/// BLAKE2b of key, chain and an encoded bid or note, one after the other: one block, for a bid.
Bytes chain_next(BytesView key, BytesView before, BytesView encoded);
/// The same, in place.
void extend_chain(BytesView key, Bytes& chain, BytesView encoded);
Bytes chain_next(BytesView key, BytesView before, const Offer& offer);
/// `note.outcome` is the hash of what the lot had come to (outcome_hash).
Bytes chain_next(BytesView key, BytesView before, const Note& note);
Bytes outcome_hash(BytesView key, const Outcome& outcome);

/// Whether a story's notes and keys, with these bids, lead to its chain. `on_bid` is told the chain up to each bid.
Result<void> walk_chain(const Story& story, const std::vector<Offer>& offers,
                        const std::function<void(const Bytes&)>& on_bid);

/// Walks the whole chain of a lot that has ended, and reckons from the bids who has it at which price. `steps`: of the
/// sale. Error: names the first thing that does not fit.
Result<void> verify_lot(const Story& story, const std::vector<Offer>& offers, const Steps& steps);

}  // namespace gavel::sale

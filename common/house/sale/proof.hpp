// A lot's proof is a BLAKE2b hash chain over its bids and the notes of its audit trail, in order. A bidder receives the
// hash up to their bid, so they can detect if an earlier bid is removed, changed or inserted. The hashes are keyed,
// which prevents guessing a secret amount from two consecutive hashes. The key is published when the lot ends, and a
// reopened lot gets a new one.
#pragma once

#include <cstdint>
#include <functional>
#include <string_view>
#include <vector>

#include "common/wire/sale/messages.hpp"

namespace gavel::sale {

Bytes hash_of(BytesView bytes, BytesView key = {});

/// The key for one opening (`round`) of a lot. It does not reveal the sale's secret.
Bytes proof_key(BytesView secret, std::string_view lot, std::uint32_t round);

Bytes chain_begin(BytesView key, std::string_view lot);
/// Hashes the concatenation of the key, the previous hash and an encoded bid or note. A bid needs one BLAKE2b block.
Bytes chain_next(BytesView key, BytesView before, BytesView encoded);
/// The same, in place.
void extend_chain(BytesView key, Bytes& chain, BytesView encoded);
Bytes chain_next(BytesView key, BytesView before, const Offer& offer);
/// `note.outcome` is the outcome_hash() of the lot's result at that point.
Bytes chain_next(BytesView key, BytesView before, const Note& note);
Bytes outcome_hash(BytesView key, const Outcome& outcome);

/// Verifies that the bids, notes and keys produce `story.chain`. Calls `on_bid` with the hash after each bid.
Result<void> walk_chain(const Story& story, const std::vector<Offer>& offers,
                        const std::function<void(const Bytes&)>& on_bid);

/// Verifies the chain of an ended lot. If bids sold the lot, it also recomputes the winner and the price. `steps` is
/// the sale's increment table. An error describes the first mismatch.
Result<void> verify_lot(const Story& story, const std::vector<Offer>& offers, const Steps& steps);

/// Whether the valid bids of a verified lot produce a winner. Staff can leave a lot unsold although they do.
bool has_winning_bid(const Outcome& outcome, const std::vector<Offer>& offers, const Steps& steps);

}  // namespace gavel::sale

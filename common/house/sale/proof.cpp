#include "common/house/sale/proof.hpp"

#include <sodium.h>

#include <algorithm>
#include <array>
#include <initializer_list>

#include "common/base/check.hpp"
#include "common/house/sale/reckoning.hpp"

namespace gavel::sale {
namespace {

static_assert(kHashBytes >= crypto_generichash_KEYBYTES_MIN && kHashBytes <= crypto_generichash_KEYBYTES_MAX);

/// Hashes the parts without length prefixes, so their boundaries must be unambiguous. `out` may be one of the parts.
void hash_into(Bytes& out, BytesView key, std::initializer_list<BytesView> parts) {
  const auto bytes = [](BytesView part) { return reinterpret_cast<const unsigned char*>(part.data()); };
  [[maybe_unused]] static const int kReady = sodium_init();  // Selects the fastest implementation for this CPU.
  crypto_generichash_state state;
  const bool good = crypto_generichash_init(&state, bytes(key), key.size(), kHashBytes) == 0;
  GAVEL_CHECK(good, "a key of the right length");
  for (const BytesView part : parts) crypto_generichash_update(&state, bytes(part), part.size());
  out.resize(kHashBytes);
  crypto_generichash_final(&state, reinterpret_cast<unsigned char*>(out.data()), out.size());
}

Bytes hash(BytesView key, std::initializer_list<BytesView> parts) {
  Bytes out;
  hash_into(out, key, parts);
  return out;
}

Standing replay_valid_bids(const Outcome& outcome, const std::vector<Offer>& offers, const Steps& steps) {
  const auto reckoning = begin_reckoning(outcome.terms, steps, outcome.opened);
  for (const Offer& offer : offers)
    if (!std::ranges::binary_search(outcome.voided, offer.ordinal)) reckoning->take(offer);
  return reckoning->standing();
}

/// Checks the buyer and the price against the bids. After a second-chance offer, the buyer only needs a valid bid at
/// that price. Unsold lots and results that staff entered are not checked.
Result<void> verify_outcome(const Outcome& outcome, const std::vector<Offer>& offers, const Steps& steps) {
  if (outcome.state != State::sold || outcome.entered) return {};
  if (outcome.offered_on) {
    const bool has_bid = std::ranges::any_of(offers, [&outcome](const Offer& offer) {
      return offer.paddle == outcome.buyer && offer.amount == outcome.price &&
             !std::ranges::binary_search(outcome.voided, offer.ordinal);
    });
    return has_bid ? Result<void>() : fail("the recorded buyer has no valid bid at the recorded price");
  }
  const Standing standing = replay_valid_bids(outcome, offers, steps);
  if (!standing.met || (standing.leader != 0 && standing.leader != outcome.buyer))
    return fail("the recorded buyer is not the winner that the bids produce");
  if (standing.price != outcome.price) return fail("the recorded price is not the price that the bids produce");
  return {};
}

}  // namespace

Bytes hash_of(BytesView bytes, BytesView key) { return hash(key, {bytes}); }

Bytes proof_key(BytesView secret, std::string_view lot, std::uint32_t round) {
  return hash(secret, {std::to_string(round), " ", lot});
}
Bytes chain_begin(BytesView key, std::string_view lot) { return hash(key, {lot}); }
Bytes chain_next(BytesView key, BytesView before, BytesView encoded) { return hash({}, {key, before, encoded}); }
void extend_chain(BytesView key, Bytes& chain, BytesView encoded) { hash_into(chain, {}, {key, chain, encoded}); }
Bytes chain_next(BytesView key, BytesView before, const Offer& offer) {
  return chain_next(key, before, wire::encode(offer));
}
Bytes chain_next(BytesView key, BytesView before, const Note& note) {
  return chain_next(key, before, wire::encode(note));
}
Bytes outcome_hash(BytesView key, const Outcome& outcome) { return hash(key, {wire::encode(outcome)}); }

Result<void> walk_chain(const Story& story, const std::vector<Offer>& offers,
                        const std::function<void(const Bytes&)>& on_bid) {
  const auto is_key = [](const Bytes& key) { return key.size() == kHashBytes; };
  if (story.keys.empty() || !std::all_of(story.keys.begin(), story.keys.end(), is_key))
    return fail("the proof keys are missing; they are published when the lot ends");
  std::uint32_t round = 0;
  std::size_t next = 0;
  Bytes chain = chain_begin(story.keys[0], story.number);
  const auto take_until = [&](std::size_t bids) {
    for (; next < bids; ++next) {
      chain = chain_next(story.keys[round], chain, offers[next]);
      on_bid(chain);
    }
  };
  for (const auto& note : story.notes) {
    if (note.bids < next || note.bids > offers.size() || note.round < round || note.round >= story.keys.size())
      return fail("the note '" + note.what + "' has an invalid position in the audit trail");
    take_until(note.bids);
    round = note.round;
    chain = chain_next(story.keys[round], chain, note);
  }
  take_until(offers.size());
  if (chain != story.chain) return fail("the hash chain is broken: a bid or note was removed, added or changed");
  return {};
}

Result<void> verify_lot(const Story& story, const std::vector<Offer>& offers, const Steps& steps) {
  if (auto held = walk_chain(story, offers, [](const Bytes& /*chain*/) {}); !held) return held;
  if (!story.outcome || story.notes.empty()) return fail("the lot has not ended");
  Terms sale;
  sale.limit = story.outcome->terms.start_price;
  const auto is_bid = [](const Offer& offer) { return offer.amount > 0 && offer.amount <= kMaxAmount; };
  if (!check_steps(steps) || !check_lot(story.outcome->terms, sale) ||
      !std::all_of(offers.begin(), offers.end(), is_bid))
    return fail("the lot's terms or bids are invalid");
  if (story.notes.back().outcome != outcome_hash(story.keys[story.notes.back().round], *story.outcome))
    return fail("the outcome does not match its recorded hash");
  return verify_outcome(*story.outcome, offers, steps);
}

bool has_winning_bid(const Outcome& outcome, const std::vector<Offer>& offers, const Steps& steps) {
  return replay_valid_bids(outcome, offers, steps).met;
}

}  // namespace gavel::sale

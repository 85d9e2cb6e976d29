// Reads and changes the keys of bidders and sellers. Only the sale's own files use this.
#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "node/house/sale/sale_book.hpp"

namespace gavel::sale {

inline constexpr std::size_t kMostFormerKeys = 6;

PartyKey after_merges(const SaleBook& book, PartyKey key);
/// Brings a key from a gateway up to date.
PartyKey current_key(const SaleBook& book, const PartyKey& key);
/// Applies a person's merges and account to their paddles and consignments.
void follow_person(SaleBook& book, const PersonLinks& links);

/// Takes a Bidder or a SaleParty. The first key always stays, because extra lines may still refer to it.
template <class Holder>
void replace_key(Holder& holder, const PartyKey& key) {
  if (holder.key == key) return;
  std::erase(holder.former, key);
  if (holder.former.size() >= kMostFormerKeys) holder.former.erase(holder.former.begin() + 1);
  holder.former.push_back(std::exchange(holder.key, key));
}

// Sellers.

const SaleParty* entered_seller(const SaleBook& book, const std::string& name);
/// Adds the seller as a typed name if there is no entry yet.
SaleParty& seller_entry(SaleBook& book, const std::string& name);
/// The first spelling of each seller of the catalogue, by folded name.
std::map<std::string, std::string> sellers_of_lots(const SaleBook& book);

// Bidders.

bool rests_on_name(const Bidder& bidder);
/// A registration from before level 4 has no key, so its other fields decide.
PartyKey stored_key(const Bidder& bidder);
std::uint64_t person_behind(const SaleBook& book, const Bidder& bidder);
/// For the rules that have covered a person's other paddles since level 6.
bool is_same_bidder(const SaleBook& book, Paddle paddle, Paddle other, Level level);
/// Bidder::person is unique in a sale, so only the first of a person's paddles has it.
void assign_paddle(SaleBook& book, Paddle paddle, const PartyKey& key);
void rename_paddle(SaleBook& book, Paddle paddle, const std::string& name, bool is_account);
/// Names a person's paddle after their ID, so that no login reaches it.
void detach_from_login(SaleBook& book, Paddle paddle);

}  // namespace gavel::sale

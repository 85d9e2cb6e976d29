// Who a sale's bidders and sellers are. Each gets a key on entry, and keeps it until a merge, a link or a confirmation
// by staff changes it. The ledger follows these keys.
#pragma once

#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/wire/sale/messages.hpp"

namespace gavel::sale {

class SaleBook;

/// The paddle is registered.
SaleParty holder_of(const SaleBook& book, Paddle paddle);
/// Not set if the name is empty.
PartyKey seller_key(const SaleBook& book, const std::string& seller);
/// The paddles in their order, and then the sellers.
std::vector<SaleParty> parties_of(const SaleBook& book);
Parties page_of_parties(const SaleBook& book, const AskParties& ask);
/// Whether the bidder is the seller's person, or has the seller's name. A gift is no longer its donor's own.
bool is_own_lot(const SaleBook& book, Paddle paddle, const LotTerms& lot, Level level);

/// Fails if the name stands for a paddle that a sender with this trust may not use.
Result<void> check_trust(const SaleBook& book, const std::string& name, Trust trust);

/// Gives a key to each seller that is new to the sale. Call it before storing the lots.
void enter_sellers(SaleBook& book, const std::vector<LotTerms>& lots, const SellerAccounts& accounts);
/// For a lot that arrives from elsewhere with its consignor's key. Returns the seller's name in this sale, which
/// differs from `name` if that already stands for another party.
std::string adopt_seller(SaleBook& book, const std::string& name, const PartyKey& key, const std::string& from_sale);

/// If any paddle of this paddle's person is blocked, blocks all of them.
void share_block(SaleBook& book, Paddle paddle);

/// How to carry out a registration.
struct Admission {
  std::string name = {};
  std::uint64_t person = 0;  ///< If set, this person's paddle gets the name.
  PartyKey key = {};         ///< If set, the paddle belongs to this party afterwards.
  bool is_new = false;
};
/// Each fails if the command would take a paddle from another party.
Result<Admission> admission_for(SaleBook& book, const Register& registration, Level level);
Result<Admission> admission_for(SaleBook& book, const Enrol& enrolment);
/// Call it once the bidder has the paddle.
void complete_admission(SaleBook& book, Paddle paddle, const Admission& admission);

}  // namespace gavel::sale

// Gives the results, extra lines and agreements of a sale the keys of their parties. All later comparisons use these
// keys, so that neither a namesake nor a merge can change who owes what.
#pragma once

#include <functional>

#include "common/house/ledger/books.hpp"
#include "common/house/sale/parties.hpp"

namespace gavel::ledger {

/// Follows merges, and replaces an account that has details with its person.
using ResolveKey = std::function<PartyKey(const PartyKey&)>;

/// Gives documents the keys that their parties have in the sale now. The ledger learns of a new key after the sale, but
/// before it bills. Without this step, a preview in between would correct all documents of that party.
void follow_new_keys(std::vector<Statement>& statements, const sale::Roster& roster);

/// Sets the keys of the sale's parties in the books. With an empty roster, as below level 4, it only updates the keys
/// that extra lines already have.
void identify(Books& books, const sale::Roster& roster, const ResolveKey& resolve);
/// The same for books that have only the records of these `holders` of paddles.
void identify(Books& books, const std::vector<SaleParty>& holders, const sale::Roster& roster,
              const ResolveKey& resolve);
void identify(LotResult& lot, const sale::Roster& roster, const ResolveKey& resolve);
/// The same for one party that staff entered. `paddle` is 0 for a consignor, and becomes the buyer's current paddle.
/// Returns false if the sale has no such buyer.
bool identify(Party& party, Paddle& paddle, const sale::Roster& roster, const ResolveKey& resolve);

/// The key of a document's recipient. A document from before level 4 may have none, so its fields decide.
PartyKey recipient_of(const Document& document);

}  // namespace gavel::ledger

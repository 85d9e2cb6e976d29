#include "node/house/sale/obligations.hpp"

#include <algorithm>

#include "common/house/sale/charges.hpp"
#include "common/house/sale/parties.hpp"
#include "common/wire/people/person.hpp"
#include "node/house/sale/parties.hpp"
#include "node/house/sale/sale_service.hpp"

namespace gavel::sale {
namespace {

/// A bidder who was outbid counts too, because voiding a bid can make them the high bidder again. Once the ledger has
/// the sale's results, it reports what is not billed, paid or settled.
std::string obligation_of(const SaleBook& book, Paddle paddle) {
  for (const LotIndex index : book.lots_of(paddle)) {
    const Lot& lot = book.lot(index);
    if (!has_ended(lot.state())) return "an open bid on lot " + lot.terms().number;
    if (lot.record().offered_to == paddle) return "the offer of lot " + lot.terms().number;
  }
  if (has_invoices_in_ledger(book)) return {};
  if (!book.billing().due(book, paddle).empty()) return "the invoice for paddle " + std::to_string(paddle);
  for (const Invoice& invoice : book.billing().invoices())
    if (invoice.paddle == paddle && open_of(invoice) != 0)
      return "the payment of invoice " + book.invoice_name(invoice.number);
  return {};
}

}  // namespace

Obligations obligations_in(const SaleBook& book, const AskObligations& ask) {
  std::vector<Paddle> paddles;
  const auto is_person = [&ask](const PartyKey& key) {
    return std::ranges::count(ask.people, key.person) > 0 || key == PartyKey::of_account(ask.account);
  };
  for (Paddle paddle = 1; paddle <= book.bidders(); ++paddle)
    if (book.has_paddle(paddle) && is_person(holder_of(book, paddle).key)) paddles.push_back(paddle);
  if (!book.has_no_account(ask.account)) paddles.push_back(book.paddle_of(ask.account));
  // A seller from before level 4 may be the account, until staff confirm who it is.
  const bool may_sell_by_name = std::ranges::any_of(parties_of(book), [&ask](const SaleParty& party) {
    return party.paddle == 0 && party.unconfirmed && folded_seller(party.name) == folded_seller(ask.account);
  });
  for (const Paddle paddle : paddles)
    if (std::string what = paddle == 0 ? "" : obligation_of(book, paddle); !what.empty()) return {std::move(what)};
  for (const auto& [number, index] : book.by_number()) {
    const Lot& lot = book.lot(index);
    const bool consigns =
        is_person(seller_key(book, lot.terms().seller)) || (may_sell_by_name && is_seller(ask.account, lot.terms()));
    if (consigns && (!has_ended(lot.state()) || lot.record().offered_to != 0))
      return {"the end of consigned lot " + number};
    const auto is_moving = [&lot](const Departure& one) {
      return awaits_target(one.move.state) && one.move.lot == lot.terms().number;
    };
    if (consigns && std::ranges::any_of(book.record().moves.departures, is_moving))
      return {"the move of consigned lot " + number};
    if (consigns && lot.state() == State::sold && !book.billing().link().started)
      return {"the settlement of lot " + number};
  }
  return {};
}

}  // namespace gavel::sale

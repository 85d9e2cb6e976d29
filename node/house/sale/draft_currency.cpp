// Changes the currency of a draft. Every amount keeps its figure, so 100 EUR becomes 100 USD.
#include <utility>

#include "common/wire/family.hpp"
#include "node/house/sale/sale_service.hpp"

namespace gavel::sale {
namespace {

/// Rewrites amounts for a currency that may have another number of decimals.
class Redenomination {
 public:
  Redenomination(Currency from, Currency to) : currency_(to), shift_(to.exponent() - from.exponent()) {}

  bool is_exact() const { return is_exact_; }

  void apply(Amount& amount) {
    for (int i = 0; i < shift_; ++i) amount *= 10;
    for (int i = 0; i > shift_; --i) {
      is_exact_ = is_exact_ && amount % 10 == 0;
      amount /= 10;
    }
    is_exact_ = is_exact_ && amount <= kMaxAmount;
  }

  void apply(Terms& terms) {
    terms.limit.currency = currency_;
    apply(terms.limit.minor);
    apply(terms.steps);
    apply(terms.premium);
    apply(terms.commission);
  }

  void apply(LotTerms& lot) {
    lot.start_price.currency = currency_;
    for (Amount* amount : {&lot.start_price.minor, &lot.reserve, &lot.buy_now, &lot.floor, &lot.fall, &lot.estimate_low,
                           &lot.estimate_high, &lot.fair_value})
      apply(*amount);
    apply(lot.steps);
    if (lot.billing.premium) apply(*lot.billing.premium);
    if (lot.billing.commission) apply(*lot.billing.commission);
  }

 private:
  void apply(Steps& steps) {
    for (Row& row : steps) {
      apply(row.from);
      apply(row.step);
    }
  }

  void apply(Bands& bands) {
    for (Band& band : bands) apply(band.from);
  }

  Currency currency_;
  int shift_;
  bool is_exact_ = true;
};

Result<void> check_currency_is_free(const SaleBook& book) {
  for (LotIndex index = 0; index < book.size(); ++index)
    if (const Lot& lot = book.lot(index); lot.record().offers != 0 || lot.state() == State::sold)
      return fail("currency_fixed"_code, "cannot change the currency: lot " + lot.terms().number +
                                             " has bids or a result. Create a new sale instead");
  const Moves& moves = book.record().moves;
  const auto has_arrived = [](const Arrival& one) { return one.refusal.empty(); };
  if (std::ranges::any_of(moves.arrivals, has_arrived) || !moves.departures.empty())
    return fail("currency_fixed"_code,
                "cannot change the currency: lots have moved to or from this sale. Create a new sale instead");
  return {};
}

}  // namespace

Reply SaleService::on(const Context& context, const SetCurrency& set, Events& events) {
  const auto currency = Currency::parse(set.currency);
  if (!currency) return refused("wrong_currency"_code, "unknown currency. Use a code such as USD");
  if (*currency == book_->terms().limit.currency) return Done{};
  if (const auto allowed = check_currency_is_free(*book_); !allowed) return refused(allowed.error());

  Redenomination change(book_->terms().limit.currency, *currency);
  Terms terms = book_->terms();
  change.apply(terms);
  std::vector<LotTerms> lots;
  for (LotIndex index = 0; index < book_->size(); ++index) change.apply(lots.emplace_back(book_->lot(index).terms()));
  std::vector<Bidder> bidders;
  for (Paddle paddle = 1; paddle <= book_->bidders(); ++paddle) {
    Bidder& bidder = bidders.emplace_back(book_->bidder(paddle));
    change.apply(bidder.limit);
    change.apply(bidder.cover);
  }
  if (!change.is_exact())
    return refused("amount_invalid"_code, "cannot change the currency: a price, increment or limit does not fit " +
                                              std::string(currency->code()) + ". Round it first");

  book_->record().terms = std::move(terms);
  for (LotIndex index = 0; index < lots.size(); ++index)
    book_->change(index, [&](Lot& lot) { lot.correct(std::move(lots[index])); });
  for (Paddle paddle = 1; paddle <= bidders.size(); ++paddle) book_->set_bidder(paddle, std::move(bidders[paddle - 1]));
  ++book_->record().revision;
  ++book_->record().edition;
  book_->billing().link().touch();
  push_note(context, "terms changed", {}, events);
  events.push_back({wire::encode_as<Event>(SaleNews{{context.slot, context.time, "catalogue changed", {}}})});
  return Done{};
}

}  // namespace gavel::sale

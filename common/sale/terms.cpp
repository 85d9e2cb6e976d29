#include "common/sale/terms.hpp"

#include <algorithm>

#include "common/sale/lot_number.hpp"
#include "common/sale/mistakes.hpp"

namespace gavel::sale {
namespace {

constexpr bool is_amount(Amount amount) { return amount >= 0 && amount <= kMaxAmount; }
constexpr bool is_span(Duration span) { return span >= Duration{} && span <= kMaxSpan; }

}  // namespace

Amount step_at(const Steps& steps, Amount price) {
  const auto above = std::find_if(steps.begin(), steps.end(), [price](const Row& row) {
    return broken(Mistake::step_above_row) ? row.from >= price : row.from > price;
  });
  return above == steps.begin() ? above->step : std::prev(above)->step;
}

Result<void> check_steps(const Steps& steps) {
  if (steps.empty()) return fail("an increment table has one row at least");
  if (steps.size() > kMaxRows) return fail("an increment table has " + std::to_string(kMaxRows) + " rows at most");
  for (std::size_t i = 0; i < steps.size(); ++i) {
    const std::string row = "row " + std::to_string(i + 1) + " of the increment table: ";
    if (!is_amount(steps[i].from) || !is_amount(steps[i].step) || steps[i].step == 0)
      return fail(row + "a price from 0 on, and a step of 1 minor unit at least");
    if (i == 0) continue;
    if (steps[i].from <= steps[i - 1].from) return fail(row + "prices rise from row to row");
    if (steps[i].step < steps[i - 1].step) return fail(row + "steps do not fall from row to row");
  }
  return {};
}

Result<void> check_terms(const Terms& terms) {
  if (terms.title.size() > kMaxTitle) return fail("the sale's title is too long");
  if (!is_amount(terms.limit.minor)) return fail("the limit of a bidder is out of bounds");
  if (!is_span(terms.window) || !is_span(terms.cap) || !is_span(terms.patience))
    return fail("a window, cap or patience from 0 to a year");
  if (terms.factor > kMaxFactor) return fail("a factor of " + std::to_string(kMaxFactor) + " at most");
  if (terms.secret.size() != kHashBytes) return fail("a sale has a secret of 32 random bytes");
  return check_steps(terms.steps);
}

Result<void> check_lot(const LotTerms& lot, const Terms& sale) {
  if (!is_lot_number(lot.number))
    return fail("a lot's number has 1 to " + std::to_string(kMaxLotNumber) +
                " letters and digits, with single '.', '-' or '_' between them, e.g. 12A or 7.1");
  const std::string which = "lot " + lot.number + ": ";
  if (lot.title.size() > kMaxTitle || lot.seller.size() > kMaxName) return fail(which + "a title or name too long");
  if (lot.start_price.currency != sale.limit.currency)
    return fail(which + "the sale is in " + std::string(sale.limit.currency.code()) + ", not in " +
                std::string(lot.start_price.currency.code()));
  const Amount start = lot.start_price.minor;
  for (const Amount amount : {start, lot.reserve, lot.buy_now, lot.floor, lot.fall})
    if (!is_amount(amount)) return fail(which + "an amount is out of bounds");
  if (lot.kind != Kind::english && (lot.buy_now != 0 || !lot.steps.empty()))
    return fail(which + "only an English auction has steps up and a price to buy now");
  if (lot.buy_now != 0 && lot.buy_now < std::max({start, lot.reserve, Amount{1}}))
    return fail(which + "the price to buy now is at least the start price and the reserve");
  if (lot.kind == Kind::dutch) {
    if (lot.reserve != 0) return fail(which + "a falling price has a floor, and no reserve");
    if (lot.floor > start || lot.fall < 1 || lot.every <= Duration{} || !is_span(lot.every))
      return fail(which + "the price falls from the start price to a floor, by a step each so much time");
  } else if (lot.floor != 0 || lot.fall != 0 || lot.every != Duration{}) {
    return fail(which + "only the price of a Dutch auction falls");
  }
  return lot.steps.empty() ? Result<void>() : check_steps(lot.steps);
}

Result<void> check_correction(const LotTerms& before, const LotTerms& after) {
  const std::string which = "lot " + before.number + " has bids: ";
  if (after.kind != before.kind || after.start_price != before.start_price || after.steps != before.steps ||
      after.floor != before.floor || after.fall != before.fall || after.every != before.every)
    return fail(which + "its kind, start price, currency and steps are fixed");
  if (after.seller != before.seller) return fail(which + "its seller is fixed");
  if (after.reserve > before.reserve) return fail(which + "its reserve may only fall");
  if (after.buy_now != 0 && (before.buy_now == 0 || after.buy_now < before.buy_now))
    return fail(which + "its price to buy now may only rise, or go");
  return {};
}

}  // namespace gavel::sale

#include "common/sale/terms.hpp"

#include <algorithm>

#include "common/base/plain_text.hpp"
#include "common/sale/lot_number.hpp"
#include "common/sale/mistakes.hpp"

namespace gavel::sale {
namespace {

constexpr bool is_amount(Amount amount) { return amount >= 0 && amount <= kMaxAmount; }
constexpr bool is_span(Duration span) { return span >= Duration{} && span <= kMaxSpan; }

bool are_bands(const Bands& bands) {
  for (std::size_t i = 0; i < bands.size(); ++i)
    if (!is_amount(bands[i].from) || bands[i].rate > kWhole || (i > 0 && bands[i].from <= bands[i - 1].from))
      return false;
  return bands.size() <= kMaxRows;
}

tl::unexpected<Error> no_text(const std::string& what, std::size_t most) {
  return fail(what + " is text of " + std::to_string(most) + " bytes at most, without control characters");
}

Result<void> check_description(const LotTerms& lot, const std::string& which) {
  if (!is_plain_text(lot.title, 0, kMaxTitle)) return no_text(which + "a title", kMaxTitle);
  if (!is_plain_text(lot.seller, 0, kMaxName)) return no_text(which + "a seller's name", kMaxName);
  if (!is_plain_lines(lot.description, kMaxDescription)) return no_text(which + "a description", kMaxDescription);
  if (!is_plain_text(lot.maker, 0, kMaxMaker)) return no_text(which + "a maker", kMaxMaker);
  if (!is_plain_text(lot.category, 0, kMaxCategory)) return no_text(which + "a category", kMaxCategory);
  if (!is_plain_lines(lot.condition, kMaxConditionReport))
    return no_text(which + "a condition report", kMaxConditionReport);
  if (!is_plain_text(lot.marks, 0, kMaxMarks)) return no_text(which + "a mark", kMaxMarks);
  if (!is_plain_text(lot.picture, 0, kMaxAddress)) return no_text(which + "a picture's address", kMaxAddress);
  const bool is_address =
      lot.picture.empty() || lot.picture.starts_with("https://") || lot.picture.starts_with("http://");
  if (lot.picture_hash.empty() ? !is_address : lot.picture_hash.size() != kHashBytes)
    return fail(which + "a picture is a file, or an address that begins with https://");
  if (lot.quantity == 0) return fail(which + "a quantity is 1 or more");
  if (lot.estimate_high != 0 && lot.estimate_high < lot.estimate_low)
    return fail(which + "the high estimate is below the low one");
  return {};
}

/// They are the same but for what describes the lot.
bool is_same_offer(const LotTerms& before, LotTerms after) {
  after.title = before.title;
  after.description = before.description;
  after.estimate_low = before.estimate_low;
  after.estimate_high = before.estimate_high;
  after.picture = before.picture;
  after.picture_hash = before.picture_hash;
  after.maker = before.maker;
  after.category = before.category;
  after.condition = before.condition;
  after.fair_value = before.fair_value;
  after.marks = before.marks;
  return after == before;
}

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
  if (!is_plain_text(terms.title, 0, kMaxTitle)) return no_text("a title", kMaxTitle);
  if (!is_plain_text(terms.zone, 0, kMaxName)) return no_text("a zone's name", kMaxName);
  if (!is_plain_lines(terms.conditions, kMaxConditions)) return no_text("what bidders accept", kMaxConditions);
  if (!is_plain_lines(terms.letterhead, kMaxLetterhead)) return no_text("a letterhead", kMaxLetterhead);
  if (!are_bands(terms.premium) || !are_bands(terms.commission) || terms.tax > kWhole)
    return fail("rates are 0 to 100 %, and prices rise from band to band");
  if (!is_amount(terms.limit.minor)) return fail("the limit of a bidder is out of bounds");
  if (!is_span(terms.window) || !is_span(terms.cap) || !is_span(terms.patience))
    return fail("a window, cap or patience from 0 to a year");
  if (terms.factor > kMaxFactor) return fail("a factor of " + std::to_string(kMaxFactor) + " at most");
  if (terms.secret.size() != kHashBytes) return fail("a sale has a secret of 32 random bytes");
  if (terms.sale.size() > kMaxTitle || terms.endorsement.size() > 2 * kHashBytes)
    return fail("the id or the endorsement of the sale is too long");
  return check_steps(terms.steps);
}

Result<Terms> read_terms(BytesView encoded, Level level) {
  auto terms = wire::decode_at<Terms>(encoded, level);
  if (!terms) return terms;
  if (auto sound = check_terms(*terms); !sound) return fail(sound.error().message);
  return terms;
}

Result<void> check_lot(const LotTerms& lot, const Terms& sale) {
  if (!is_lot_number(lot.number))
    return fail("a lot's number has 1 to " + std::to_string(kMaxLotNumber) +
                " letters and digits, with single '.', '-' or '_' between them, e.g. 12A or 7.1");
  const std::string which = "lot " + lot.number + ": ";
  if (auto sound = check_description(lot, which); !sound) return sound;
  if (lot.start_price.currency != sale.limit.currency)
    return fail(which + "the sale is in " + std::string(sale.limit.currency.code()) + ", not in " +
                std::string(lot.start_price.currency.code()));
  const Amount start = lot.start_price.minor;
  for (const Amount amount :
       {start, lot.reserve, lot.buy_now, lot.floor, lot.fall, lot.estimate_low, lot.estimate_high, lot.fair_value})
    if (!is_amount(amount))
      return fail(which + "an amount is " + format({kMaxAmount, sale.limit.currency}) + " at most");
  if (lot.kind != Kind::english && (lot.buy_now != 0 || !lot.steps.empty()))
    return fail(which + "only an English auction has steps up and a price to buy now");
  if (lot.buy_now != 0 && lot.buy_now < std::max({start, lot.reserve, Amount{1}}))
    return fail(which + "the price to buy now is at least the start price and the reserve");
  if (lot.kind == Kind::dutch) {
    if (lot.reserve != 0) return fail(which + "a falling price has a floor, and no reserve");
    if (lot.floor > start || lot.fall < 1 || lot.every <= Duration{} || !is_span(lot.every))
      return fail(which +
                  "a Dutch lot needs 'fall' (by how much), 'every' (how often), and a 'floor' below its start price");
  } else if (lot.floor != 0 || lot.fall != 0 || lot.every != Duration{}) {
    return fail(which + "only the price of a Dutch auction falls");
  }
  return lot.steps.empty() ? Result<void>() : check_steps(lot.steps);
}

Result<void> check_imported(const LotTerms& before, State state, bool has_bids, const LotTerms& after) {
  if (has_bids && !is_same_offer(before, after))
    return fail("lot " + before.number +
                " has bids: an import changes only its title, description, estimates and picture");
  return check_correction(before, state, has_bids, after);
}

Result<void> check_correction(const LotTerms& before, State state, bool has_bids, const LotTerms& after) {
  if (state != State::planned && after.kind != before.kind)
    return fail("lot " + before.number + " has been opened: its kind is fixed");
  LotTerms retaxed = before;
  retaxed.taxed = after.taxed;
  retaxed.seller = after.seller;
  if ((state == State::sold || state == State::passed) && has_bids && !is_same_offer(retaxed, after))
    return fail("lot " + before.number + " has ended: only what describes it, its seller and its tax can change");
  if (!has_bids) return {};
  const std::string which = "lot " + before.number + " has bids: ";
  if (after.kind != before.kind || after.start_price != before.start_price || after.steps != before.steps ||
      after.floor != before.floor || after.fall != before.fall || after.every != before.every)
    return fail(which + "its kind, start price, currency and steps are fixed");
  if (after.quantity != before.quantity) return fail(which + "its quantity is fixed");
  if (after.reserve > before.reserve) return fail(which + "its reserve may only fall");
  if (after.buy_now != 0 && (before.buy_now == 0 || after.buy_now < before.buy_now))
    return fail(which + "its price to buy now may only rise, or go");
  return {};
}

}  // namespace gavel::sale

// Results that staff enter or correct. The bids stay as they are, and the lot's proof marks the result as entered.
#include <map>
#include <set>

#include "common/house/sale/lot_number.hpp"
#include "common/text/text.hpp"
#include "node/house/sale/participant.hpp"
#include "node/house/sale/parties.hpp"
#include "node/house/sale/privacy.hpp"
#include "node/house/sale/sale_service.hpp"

namespace gavel::sale {
namespace {

constexpr Duration kClerksCorrectionTime = std::chrono::hours(24);

bool has_result(const LotRecord& lot, const EnteredResult& result) {
  if (result.paddle == 0) return result.price == 0 && has_ended(lot.state) && lot.buyer == 0 && lot.offered_to == 0;
  return lot.buyer == result.paddle && lot.price == result.price;
}

std::string words_for_result(const SaleBook& book, Paddle paddle, Amount price) {
  if (paddle == 0) return "not sold";
  return "sold to paddle " + std::to_string(paddle) + " for " + format({price, book.terms().limit.currency});
}

/// Checks the results of one command in their order.
class ResultChecks {
 public:
  ResultChecks(const SaleBook& book, const EnterResults& command, Level level)
      : book_(book), command_(command), level_(level) {}

  Result<void> check(const EnteredResult& result) {
    if (auto same = check_identity(book_, result.lot, result.lot_id); !same) return same;
    const auto index = book_.find(result.lot);
    if (!index) return fail("unknown_lot"_code, "there is no such lot; check its number");
    if (!seen_.insert(*index).second) return fail("result_repeated"_code, "it is listed twice; keep one result");
    const Lot& lot = book_.lot(*index);
    if (has_result(lot.record(), result)) return {};
    if (result.seen &&
        (lot.state() != State::sold || *result.seen != SeenResult{lot.record().buyer, lot.record().price}))
      return fail("edit_conflict"_code, "its result has just changed; check the lot and try again");
    if (auto checked = check_lot_state(lot.record()); !checked) return checked;
    if (auto checked = check_clerk(lot.record(), result); !checked) return checked;
    if (result.paddle == 0 && result.price == 0) return {};
    if (result.price < 1 || result.price > kMaxAmount)
      return fail("amount_invalid"_code, "the price must be above 0 and at most " + money(kMaxAmount));
    if (!book_.has_paddle(result.paddle))
      return fail("unknown_paddle"_code, "paddle " + std::to_string(result.paddle) +
                                             " is not registered; check the number or register the bidder");
    const Participant buyer(book_, result.paddle, level_);
    if (buyer.is_blocked() && !buyer.holds(lot.record().buyer))
      return fail("bidder_blocked"_code, "the buyer is blocked; check the paddle, or ask an admin to unblock it");
    if (buyer.sells(lot.terms(), level_)) return fail("own_item"_code, "the seller cannot buy the lot");
    return command_.force ? Result<void>() : check_price(lot, buyer, result);
  }

 private:
  std::string money(Amount amount) const { return format({amount, book_.terms().limit.currency}); }

  Result<void> check_lot_state(const LotRecord& lot) const {
    if (auto why = why_gone(book_, lot.terms.number); !why.empty()) return fail("lot_moved"_code, std::move(why));
    if (lot.state == State::withdrawn) return fail("withdrawn"_code, "it is withdrawn");
    if (lot.state == State::open || lot.state == State::paused)
      return fail("lot_not_ended"_code, "it is open for bidding; end or pass it first");
    if (lot.offered_to != 0)
      return fail("offer_pending"_code, "it is on offer to a bidder; wait for the response, or decline the offer");
    if (lot.state == State::sold && !command_.replace)
      return fail("lot_already_sold"_code, "it is already " + words_for_result(book_, lot.buyer, lot.price) +
                                               "; check the lot number, or correct its result");
    if (lot.notes.size() >= kMaxNotes) return fail("audit_trail_full"_code, "its audit trail is full");
    return {};
  }

  Result<void> check_clerk(const LotRecord& lot, const EnteredResult& result) const {
    if (!command_.by_clerk) return {};
    if (command_.force) return fail("admin_required"_code, "only an admin can override the checks");
    // The checks of the price would reveal sealed bids.
    if (lot.terms.kind != Kind::english || (lot.state == State::planned && lot.end != WallTime{}))
      return fail("admin_required"_code, "it is scheduled for timed or sealed bidding; ask an admin");
    if (lot.state != State::sold) return {};
    if ((!lot.live && !lot.entered) || book_.record().now > lot.closed + kClerksCorrectionTime)
      return fail("admin_required"_code,
                  "a clerk can correct only live and entered results of the last 24 hours; ask an admin");
    if (result.paddle == 0 && lot.offers > 0)
      return fail("admin_required"_code, "it has bids; ask an admin to cancel its sale");
    return check_clerk_may_change(book_, lot);
  }

  Result<void> check_price(const Lot& lot, const Participant& buyer, const EnteredResult& result) {
    const std::string remedy = "; check the result, or have an admin override this check";
    const LotTerms& terms = lot.terms();
    // An auctioneer may open below the start price. The reserve is what the seller has agreed to.
    const Amount start = terms.reserve > 0 && has(level_, Feature::checked_imports) ? 0 : terms.start_price.minor;
    const Amount least = std::max(terms.reserve, terms.kind == Kind::dutch ? terms.floor : start);
    if (result.price < least && result.price != lot.record().price)
      return fail("reserve_not_met"_code,
                  money(result.price) + " is below the reserve or start price of " + money(least) + remedy);
    const Amount beaten = buyer.holds(lot.record().buyer) ? result.price : result.price - 1;
    for (const Offer& bid : lot.offers())
      if (bid.paddle != 0 && !buyer.holds(bid.paddle) && bid.amount > beaten && !lot.is_voided(bid.ordinal))
        return fail("higher_bid_exists"_code,
                    "paddle " + std::to_string(bid.paddle) + " has bid at least as much" + remedy);
    Amount& added = added_[buyer.paddles().front()];
    if (buyer.exceeds_limit(lot, added + result.price, command_.by_clerk))
      return fail("bidding_limit_exceeded"_code, "the price would exceed the buyer's bidding limit" + remedy);
    added += result.price - buyer.claim(lot);
    return {};
  }

  const SaleBook& book_;
  const EnterResults& command_;
  Level level_;
  std::set<LotIndex> seen_;
  std::map<Paddle, Amount> added_;  ///< What the earlier results add to each buyer's total.
};

/// For a result that has passed its checks. The sale's factor applies to the price, and 0 turns that check off.
void add_result_doubts(const SaleBook& book, const EnterResults& command, const EnteredResult& result, Level level,
                       wire::Doubts& doubts) {
  const Lot& lot = book.lot(book.find(result.lot).value());
  const std::string& number = lot.terms().number;
  const bool corrects = lot.state() == State::sold;
  const auto is_this = [&number](const std::string& one) { return compare_lot_numbers(one, number) == 0; };
  if (corrects && std::ranges::any_of(command.handed_over, is_this) &&
      !Participant(book, lot.record().buyer, level).holds(result.paddle))
    doubts.push_back(wire::make_doubt(
        "already_handed_over"_code, phrase("lot {0} has already been collected or shipped, and its buyer is paddle {1}",
                                           number, lot.record().buyer)));
  const LotView view = public_view(lot, book.now());
  const Amount usual =
      corrects ? lot.record().price : std::max({lot.terms().start_price.minor, view.price.minor, view.enough});
  const Amount factor = book.terms().factor;
  if (factor == 0 || usual <= 0 || result.price <= 0 || result.price == usual) return;
  const std::string price = format({result.price, book.terms().limit.currency});
  const std::string before = format({usual, book.terms().limit.currency});
  const Amount times = result.price / usual;
  if (corrects ? times >= factor : (result.price - 1) / usual >= factor && result.price > lot.terms().estimate_high)
    doubts.push_back(wire::make_doubt(
        "unusual_amount"_code, phrase("lot {0}: {1} is {2} times as much as {3}", number, price, times, before)));
  else if (corrects && result.price <= usual / factor)
    doubts.push_back(
        wire::make_doubt("unusual_amount"_code, phrase("lot {0}: {1} is far below {2}", number, price, before)));
}

}  // namespace

Reply SaleService::on(const Context& context, const EnterResults& enter, Events& events) {
  if (!is_reason(enter.reason)) return refused("reason_required"_code, reason_required());
  if (enter.results.empty() || enter.results.size() > kMaxResults)
    return refused("malformed"_code, "send between 1 and " + std::to_string(kMaxResults) + " results at a time");
  if (!knows_its_moves(*book_))
    return refused("move_pending"_code, "the restored sale is still checking which lots have moved; try again");
  ResultChecks checks(*book_, enter, context.level);
  for (const EnteredResult& result : enter.results)
    if (const auto checked = checks.check(result); !checked)
      return refused(checked.error().refusal, "cannot record the result of lot " +
                                                  (is_lot_number(result.lot) ? result.lot : gavel::quoted(result.lot)) +
                                                  ": " + checked.error().message);
  wire::Doubts doubts;
  if (has(context.level, Feature::doubts))
    for (const EnteredResult& result : enter.results) add_result_doubts(*book_, enter, result, context.level, doubts);
  if (const auto sure = wire::check_answered(doubts, enter.despite); !sure || enter.check_only) {
    Done reply = enter.check_only ? Done{} : refused(sure.error());
    reply.doubts = std::move(doubts);
    return reply;
  }

  LotIndex index = 0;
  for (const EnteredResult& result : enter.results) {
    index = book_->find(result.lot).value();
    const LotRecord& lot = book_->lot(index).record();
    if (has_result(lot, result)) continue;
    std::string what = "entered by staff: " + words_for_result(*book_, result.paddle, result.price);
    if (lot.state == State::sold) what += " (was " + words_for_result(*book_, lot.buyer, lot.price) + ")";
    book_->change(index, [&](Lot& one) {
      result.paddle == 0 ? one.pass(context.time) : one.enter_result(context.time, result.paddle, result.price);
    });
    tell(context, index, events, Note{context.slot, context.time, std::move(what), enter.reason});
  }
  return Done{Verdict::accepted, {}, public_view(book_->lot(index), book_->now()), 0};
}

}  // namespace gavel::sale

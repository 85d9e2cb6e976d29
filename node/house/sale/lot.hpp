// One lot of a sale: its terms, bids, state, times and result. common/house/sale/reckoning.hpp calculates the price and
// the high bidder from the valid bids. A Lot does not check whether a change is allowed. SaleService must do that
// first.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "common/base/rope.hpp"
#include "common/house/sale/reckoning.hpp"
#include "common/wire/sale/messages.hpp"
#include "node/house/sale/bid_history.hpp"
#include "node/services/outages.hpp"
#include "node/services/records.hpp"

namespace gavel::sale {

/// The most bids that one lot can have.
inline constexpr std::size_t kMaxOffers = 1'000'000;
/// Staff cannot add to the audit trail of a lot or a sale once it has this many notes.
inline constexpr std::size_t kMaxNotes = 1'000;

/// The note of a second-chance offer begins with the first of these. The second stands before the offer's price.
inline constexpr std::string_view kOfferedOn = "offered to the next bidder";
inline constexpr std::string_view kOfferPrice = ", for ";

/// What others learned from one bid. A voided or sealed bid has the default.
struct BidEffect {
  Amount price = 0;     ///< The lot's price after the bid.
  bool shows = true;    ///< False if the leading bidder only raised their own maximum bid.
  bool outbid = false;  ///< An earlier maximum bid beat it at once.
};

/// How far outages have moved a lot's closing time from the one that was announced.
struct OutageDelay {
  WallTime outage = {};  ///< The start of the outage that caused `added`.
  Duration added = {};
  WallTime postponed_from = {};  ///< The closing time before a long outage postponed it. 0 if none has.
  GAVEL_FIELDS(outage, added, postponed_from);
  bool operator==(const OutageDelay&) const = default;

  Duration added_by(WallTime began) const { return outage == began ? added : Duration{}; }
};

/// A lot's state in snapshots, without its bids.
struct LotRecord {
  LotTerms terms;
  State state = State::planned;
  /// The lot was opened without a closing time, so the clerk ends it.
  bool live = false;
  /// Both are 0 until they are scheduled. Pauses and outages move the times of a lot that has not ended.
  WallTime start;
  WallTime end;
  /// Soft close cannot extend the lot beyond this time. 0 means no limit.
  WallTime latest;
  WallTime paused;  ///< When the current pause began.
  WallTime closed;
  /// Both are 0 unless the lot is sold, except that `price` also holds the price of a pending second-chance offer.
  Paddle buyer = 0;
  Amount price = 0;
  /// The paddle that the clerk entered at the hammer, and the number of the bid that it belongs to.
  Paddle floor = 0;
  std::uint64_t floor_bid = 0;
  /// Staff ended the lot unsold, so its bids cannot win it.
  bool unsold = false;
  /// A second-chance offer was made, so the buyer no longer follows from the bids alone.
  bool offered_on = false;
  /// The recipient and the deadline of the pending offer, and the paddles that get no further offer.
  Paddle offered_to = 0;
  WallTime until;
  std::vector<Paddle> out;
  Amount ask = 0;  ///< The clerk's asking price. If it is 0, the bid increments apply.
  std::uint32_t calls = 0;
  std::vector<std::uint64_t> voided;  ///< Bid numbers in ascending order.
  std::vector<Note> notes;
  std::uint64_t offers = 0;
  std::uint32_t round = 0;     ///< How often the lot has been reopened.
  Bytes chain;                 ///< The current value of the hash chain (common/house/sale/proof.hpp).
  bool entered = false;        ///< As in Outcome.
  bool billed = false;         ///< Its buyer was invoiced after this live or entered result.
  std::uint64_t identity = 0;  ///< Survives edits and renumbering. While it is 0, the number identifies the lot.
  ShortOutages short_outages;  ///< Those that have extended its closing.
  ShortOutages early_outages;  ///< Those that have moved a Dutch lot or an offer before its grace period.
  OutageDelay delay;
  bool awaits_invoice = false;  ///< It was sold by the clock, and its buyer has not been billed since.
  bool unreleased = false;      ///< It may have lost bids in a restore or a recovery, so it pauses instead of closing.
  GAVEL_FIELDS(terms, state, live, start, end, latest, paused, closed, buyer, price, floor, floor_bid, unsold,
               offered_on, offered_to, until, out, ask, calls, voided, notes, offers, round, chain, entered, billed,
               identity, short_outages, early_outages, delay, awaits_invoice, unreleased);
  static constexpr std::size_t fields_at(Level level) {
    if (has(level, Feature::released_lots)) return 32;
    if (has(level, Feature::site_outages)) return 31;
    return has(level, Feature::stall_outages) ? 29 : has(level, Feature::sale_day) ? 27 : 24;
  }
};

class Lot {
 public:
  /// Both arguments must be valid, and `sale` must outlive the lot.
  Lot(LotTerms terms, const Terms& sale);

  const LotRecord& record() const { return record_; }
  const LotTerms& terms() const { return record_.terms; }
  const Terms& sale() const { return *sale_; }
  State state() const { return record_.state; }
  /// Decodes the bids. To count them, use record().offers.
  const std::vector<Offer>& offers() const { return history_.decoded(); }
  /// Decodes only `count` bids, which must exist, from the bid with the number `ordinal`.
  std::vector<Offer> offers_from(std::uint64_t ordinal, std::uint64_t count) const {
    return history_.read(ordinal - 1, count);
  }
  /// The hash chain after this bid, which must exist.
  Bytes chain_at(std::uint64_t ordinal) const;
  BidEffect effect_of(std::uint64_t ordinal) const;
  /// Every paddle that has bid on the lot, even if its bids are void, in ascending order.
  const std::vector<Paddle>& paddles() const { return paddles_; }
  bool is_voided(std::uint64_t ordinal) const;
  /// The number of bids that are not void.
  std::size_t size() const { return history_.size() - record_.voided.size(); }
  Standing standing() const { return reckoning_->standing(); }
  bool is_sealed() const { return reckoning_->is_sealed() && !has_ended(state()); }
  bool is_knocked_down() const { return record_.calls == kKnockedDown; }
  bool has_closing_time() const { return !has_ended(state()) && record_.end != WallTime{}; }
  /// A restore or a recovery may have lost the response to this second-chance offer, so the offer does not expire.
  bool is_offer_held() const { return record_.unreleased && record_.offered_to != 0; }
  bool awaits_release() const { return is_offer_held() || (record_.unreleased && has_closing_time()); }
  /// False if the house withdrew it, or ended the sale before it opened. The prices of its bids may never have shown.
  bool shows_prices() const { return !record_.unsold || record_.live; }

  /// The minimum bid at `now`.
  Amount enough(WallTime now) const;
  Judgement judge(const Offer& offer) const;
  /// The lot's next deadline: its opening, its closing, or the expiry of an offer.
  std::optional<WallTime> due() const;
  /// The most that the bidder may have to pay for this lot. It counts against their bidding limit.
  Amount claim(Paddle paddle) const;
  std::vector<std::pair<Paddle, Amount>> claims() const;
  /// The bidder's highest valid bid, or their last one in a sealed auction. 0 if there is none.
  Amount highest_of(Paddle paddle) const;
  Fate fate_of(Paddle paddle) const;
  /// Who is next to be offered the lot, and that bidder's highest bid. It skips the paddles in `out`.
  std::optional<std::pair<Paddle, Amount>> next_bidder(std::span<const Paddle> out) const;
  LotView view(WallTime now) const;
  Outcome outcome() const;
  /// The audit trail for staff. Once the lot has ended, it includes the reserve and the keys of the proof.
  Story story() const;

  /// These load what a bid needs into the CPU's cache: first the lot itself, and a little later what it points to.
  void prefetch() const;
  void prefetch_parts() const;

  void correct(LotTerms terms);
  /// The lot must be planned.
  void schedule(WallTime start, WallTime end);
  /// Opens or reopens the lot until `end`. If `end` is 0, the clerk sells it live.
  void open(WallTime now, WallTime end);
  /// Changes the closing time of a timed lot that has not ended. The cap of its soft close moves with it.
  void set_end(WallTime end);
  void back_to_planned();
  /// Numbers and records a bid that judge() has accepted.
  void take(Offer offer);
  void void_offer(std::uint64_t ordinal);
  /// Sells the lot to the high bidder if the reserve is met, or else passes it. `paddle` identifies a floor bidder.
  void close(WallTime now, Paddle paddle = 0);
  void pass(WallTime now);
  /// Also voids all bids.
  void withdraw(WallTime now);
  /// The lot must be sold. It becomes passed, and the buyer's bids become void so that they cannot win it again.
  void cancel_sale(std::span<const Paddle> buyers_paddles);
  void mark_billed() { touch().billed = true; }
  void set_awaits_invoice(bool awaits) { touch().awaits_invoice = awaits; }
  void set_unreleased(bool unreleased) { touch().unreleased = unreleased; }
  void set_delay(const OutageDelay& delay) { touch().delay = delay; }
  void set_identity(std::uint64_t identity) { touch().identity = identity; }
  /// Sells a lot that is planned, sold or passed, whatever its bids are.
  void enter_result(WallTime now, Paddle buyer, Amount price);
  /// Pauses the lot until it ends or resumes.
  void knock_down(WallTime now);
  void pause(WallTime now);
  void resume(WallTime now);
  /// Delays all of the lot's remaining deadlines.
  void shift(Duration by);
  void count(const BiddingOutage& outage, Duration extension, bool closing) {
    (closing ? touch().short_outages : touch().early_outages).add(outage, extension);
  }
  /// The buyer, or the bidder who had the previous offer, gets no further offer.
  void offer_to(Paddle next, Amount price, WallTime until);
  void answer(bool takes);
  void ask(Amount amount);
  void set_calls(std::uint32_t calls);
  /// Appends the note to the audit trail and the hash chain. Returns it with the fields of the proof filled in.
  const Note& add(Note note);

  void append_to(RopeBuilder& snapshot) const;
  /// Fails if the record is malformed, does not fit the sale's terms, or has a paddle above `bidders`.
  static Result<std::unique_ptr<Lot>> read_from(RecordReader& reader, const Terms& sale, std::size_t bidders);

 private:
  Story proof() const;
  /// Stores the bid and returns its encoding, which is valid until the next bid.
  BytesView keep(const Offer& offer);
  void reckon();
  bool count(const Offer& offer);
  void settle();
  void close_if_bought(WallTime now);
  LotRecord& touch();
  Result<void> check(std::size_t bidders) const;

  LotRecord record_;
  const Terms* sale_;
  BidHistory history_;
  Bytes links_;  ///< The chain up to the first bid, and up to every 32nd after it. chain_at() computes the others.
  /// The effects of the first bids, and the reckoning that has taken those bids. Queries extend both, so bids do not
  /// pay for it.
  mutable std::vector<BidEffect> effects_;
  mutable std::unique_ptr<Reckoning> replay_;
  /// highest_of() for the first `highest_from_` bids, sorted by paddle. Queries extend it in the same way.
  mutable std::vector<std::pair<Paddle, Amount>> highest_;
  mutable std::size_t highest_from_ = 0;
  std::vector<Paddle> paddles_;
  /// Each paddle's maximum bid before the lot opens. All count against limits, or a limit would reveal the high bidder.
  std::map<Paddle, Amount> left_;
  std::unique_ptr<Reckoning> reckoning_;
  std::uint64_t shown_ = 0;            ///< The number of valid bids that the public can see.
  Bytes key_;                          ///< The key of the hash chain in the current round.
  mutable std::optional<Rope> piece_;  ///< Caches the lot's part of a snapshot. touch() clears it.
};

}  // namespace gavel::sale

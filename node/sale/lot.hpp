// One lot of a sale: its terms, its bids, when it is open, and how it ended. How it stands is reckoned from the bids
// that count (common/sale/reckoning.hpp); here are its states and times. It does what it is told: whether a command may
// be is for the service to say.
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
#include "common/sale/reckoning.hpp"
#include "common/wire/sale/messages.hpp"
#include "node/sale/bid_history.hpp"
#include "node/services/outages.hpp"
#include "node/services/records.hpp"

namespace gavel::sale {

/// Bids of one lot.
inline constexpr std::size_t kMaxOffers = 1'000'000;
/// Notes of one lot, and of a sale, after which the house and the clerk can add none.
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
  WallTime outage = {};  ///< When the outage began that has added `added`.
  Duration added = {};
  WallTime postponed_from = {};  ///< The closing time before a long outage postponed it. 0 if none has.
  GAVEL_FIELDS(outage, added, postponed_from);
  bool operator==(const OutageDelay&) const = default;

  Duration added_by(WallTime began) const { return outage == began ? added : Duration{}; }
};

/// What a lot is besides its bids, as it stands in snapshots.
struct LotRecord {
  LotTerms terms;
  State state = State::planned;
  /// It was opened by the clerk, and ends by the hammer.
  bool live = false;
  /// 0: not fixed yet. Pauses and outages move the times of a lot that has not ended.
  WallTime start;
  WallTime end;
  /// Bids put the end off until then at most; 0: without a bound.
  WallTime latest;
  WallTime paused;  ///< since when
  WallTime closed;
  /// Who has bought it, for how much; 0 and 0: nobody.
  Paddle buyer = 0;
  Amount price = 0;
  /// Of a leader on the floor, as told at the hammer, and the bid that it was told for.
  Paddle floor = 0;
  std::uint64_t floor_bid = 0;
  /// The clerk passed it, whatever was bid.
  bool unsold = false;
  /// It was offered to the next bidder after it had ended: bids alone no longer say whose it is.
  bool offered_on = false;
  /// To whom it is offered, until when, and who is no longer asked.
  Paddle offered_to = 0;
  WallTime until;
  std::vector<Paddle> out;
  Amount ask = 0;  ///< what the clerk asks for next; 0: what the steps say
  std::uint32_t calls = 0;
  std::vector<std::uint64_t> voided;  ///< ascending
  std::vector<Note> notes;
  std::uint64_t offers = 0;
  std::uint32_t round = 0;     ///< how often it was opened again after it had ended
  Bytes chain;                 ///< the proof so far (common/sale/proof.hpp)
  bool entered = false;        ///< As in Outcome.
  bool billed = false;         ///< Its buyer was invoiced after this live or entered result.
  std::uint64_t identity = 0;  ///< Survives edits and renumbering. While it is 0, the number identifies the lot.
  ShortOutages short_outages;  ///< Those that have extended its closing.
  ShortOutages early_outages;  ///< Those that have moved a Dutch lot or an offer before its grace period.
  OutageDelay delay;
  bool awaits_invoice = false;  ///< It was sold by the clock, and its buyer has not been billed since.
  GAVEL_FIELDS(terms, state, live, start, end, latest, paused, closed, buyer, price, floor, floor_bid, unsold,
               offered_on, offered_to, until, out, ask, calls, voided, notes, offers, round, chain, entered, billed,
               identity, short_outages, early_outages, delay, awaits_invoice);
  static constexpr std::size_t fields_at(Level level) {
    if (has(level, Feature::site_outages)) return 31;
    return has(level, Feature::stall_outages) ? 29 : has(level, Feature::sale_day) ? 27 : 24;
  }
};

class Lot {
 public:
  /// Both were checked; the sale's terms live longer.
  Lot(LotTerms terms, const Terms& sale);

  const LotRecord& record() const { return record_; }
  const LotTerms& terms() const { return record_.terms; }
  const Terms& sale() const { return *sale_; }
  State state() const { return record_.state; }
  /// Decodes the bids. To count them, use record().offers.
  const std::vector<Offer>& offers() const { return history_.decoded(); }
  /// The proof up to that bid, which is one of them.
  Bytes chain_at(std::uint64_t ordinal) const;
  BidEffect effect_of(std::uint64_t ordinal) const;
  /// Who has ever bid for it, ascending.
  const std::vector<Paddle>& paddles() const { return paddles_; }
  bool is_voided(std::uint64_t ordinal) const;
  /// Bids that count.
  std::size_t size() const { return history_.size() - record_.voided.size(); }
  Standing standing() const { return reckoning_->standing(); }
  bool is_sealed() const { return reckoning_->is_sealed() && !has_ended(state()); }
  bool is_knocked_down() const { return record_.calls == kKnockedDown; }
  /// False if the house withdrew it, or ended the sale before it opened. The prices of its bids may never have shown.
  bool shows_prices() const { return !record_.unsold || record_.live; }

  /// The least amount that it takes at `now`.
  Amount enough(WallTime now) const;
  Judgement judge(const Offer& offer) const;
  /// When something happens to it by itself.
  std::optional<WallTime> due() const;
  /// What a bidder has to pay for it, or may have to.
  Amount claim(Paddle paddle) const;
  std::vector<std::pair<Paddle, Amount>> claims() const;
  /// The bidder's highest bid that counts, of sealed ones the last; 0: none.
  Amount highest_of(Paddle paddle) const;
  Fate fate_of(Paddle paddle) const;
  /// Who is next to be offered the lot, and that bidder's highest bid. It skips the paddles in `out`.
  std::optional<std::pair<Paddle, Amount>> next_bidder(std::span<const Paddle> out) const;
  LotView view(WallTime now) const;
  Outcome outcome() const;
  /// For the house: with the reserve and the keys of the proof, once it has ended.
  Story story() const;

  /// These load what a bid needs into the CPU's cache: first the lot itself, and a little later what it points to.
  void prefetch() const;
  void prefetch_parts() const;

  void correct(LotTerms terms);
  /// It is planned.
  void schedule(WallTime start, WallTime end);
  /// It opens, once more perhaps, and ends at `end`; 0: by the hammer.
  void open(WallTime now, WallTime end);
  /// Changes the closing time of a timed lot that has not ended. The cap of its soft close moves with it.
  void set_end(WallTime end);
  void back_to_planned();
  /// Judged good, or a maximum before it opens. It gets its ordinal.
  void take(Offer offer);
  void void_offer(std::uint64_t ordinal);
  /// Sold to who leads, if the rules say so; `paddle`: of a leader on the floor.
  void close(WallTime now, Paddle paddle = 0);
  void pass(WallTime now);
  /// All bids lapse.
  void withdraw(WallTime now);
  /// The lot must be sold. It becomes passed, and the buyer's bids become void so that they cannot win it again.
  void cancel_sale(std::span<const Paddle> buyers_paddles);
  void mark_billed() { touch().billed = true; }
  void set_awaits_invoice(bool awaits) { touch().awaits_invoice = awaits; }
  void set_delay(const OutageDelay& delay) { touch().delay = delay; }
  void set_identity(std::uint64_t identity) { touch().identity = identity; }
  /// Sells a lot that is planned, sold or passed, whatever its bids are.
  void enter_result(WallTime now, Paddle buyer, Amount price);
  /// Pauses the lot until it ends or resumes.
  void knock_down(WallTime now);
  void pause(WallTime now);
  void resume(WallTime now);
  /// All that is still to come happens so much later.
  void shift(Duration by);
  void count(const BiddingOutage& outage, Duration extension, bool closing) {
    (closing ? touch().short_outages : touch().early_outages).add(outage, extension);
  }
  /// The buyer, or the bidder who had the previous offer, gets no further offer.
  void offer_to(Paddle next, Amount price, WallTime until);
  void answer(bool takes);
  void ask(Amount amount);
  void set_calls(std::uint32_t calls);
  /// Takes down what has happened to it since the last note; returns it as it stands in the proof.
  const Note& add(Note note);

  void append_to(RopeBuilder& snapshot) const;
  /// Error: malformed, or no lot of this sale with so many bidders.
  static Result<std::unique_ptr<Lot>> read_from(RecordReader& reader, const Terms& sale, std::size_t bidders);

 private:
  Story proof() const;
  /// Returns it as it stands in snapshots, until the next one comes.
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
  /// Until it opens: the maximum that each has left. All count against their limits, which else would tell who leads.
  std::map<Paddle, Amount> left_;
  std::unique_ptr<Reckoning> reckoning_;
  std::uint64_t shown_ = 0;            ///< bids that count and that others learn of
  Bytes key_;                          ///< of the proof, in this round
  mutable std::optional<Rope> piece_;  ///< of the lot in snapshots, as long as nothing changes
};

}  // namespace gavel::sale

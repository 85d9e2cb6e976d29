// The sale against its reference on paper, from seeds; and each deliberate mistake, which the same comparison finds.
#include <catch2/catch.hpp>
#include <string>

#include "common/base/random.hpp"
#include "common/house/sale/mistakes.hpp"
#include "common/house/sale/proof.hpp"
#include "node/house/sale/sale_service.hpp"
#include "tests/property/sale_paper.hpp"
#include "tests/property/seeded_runs.hpp"

namespace gavel::sale {
namespace {

using std::chrono::seconds;

Money eur(Amount cents) { return {cents, {}}; }

const std::vector<std::string> kEverybody{"", "ann", "bob", "cleo", "dan", "sam"};
constexpr Amount kLimit = 1'400;

Terms winter() {
  Terms terms;
  terms.sale = "winter";
  terms.limit = eur(0);
  terms.steps = {{0, 5}, {150, 10}, {300, 25}};
  terms.window = seconds(10);
  terms.cap = seconds(8);
  terms.factor = 10;
  terms.secret = Bytes(kHashBytes, 's');
  return terms;
}

std::vector<LotTerms> catalogue() {
  std::vector<LotTerms> lots(7);
  for (std::size_t i = 0; i < lots.size(); ++i) {
    lots[i].number = std::to_string(i + 1);
    lots[i].seller = "sam";
    lots[i].start_price = eur(100);
  }
  lots[1].reserve = 200;
  lots[2].buy_now = 400;
  lots[3].kind = Kind::dutch;
  lots[3].start_price = eur(500);
  lots[3].floor = 120;
  lots[3].fall = 75;
  lots[3].every = seconds(11);
  lots[4].kind = Kind::sealed;
  lots[5].kind = Kind::vickrey;
  lots[5].reserve = 180;
  return lots;
}

class World {
 public:
  explicit World(std::uint64_t seed) : random_(seed) {
    for (std::size_t i = 1; i < kEverybody.size(); ++i) send(Register{kEverybody[i], i < 3 ? kLimit : 0});
    for (const auto& terms : catalogue()) {
      send(PutLot{terms, {}});
      lots_.emplace_back().terms = terms;
    }
    // In the long sales, an outage at the opening leaves a little more or less than an hour.
    const WallTime first_end = now_ + seconds(seed % 8 == 0 ? 3'645 : 90);
    send(Schedule{now_ + seconds(30), first_end, seconds(8)});
    for (std::size_t i = 0; i < lots_.size(); ++i) {
      lots_[i].start = now_ + seconds(30);
      lots_[i].end = first_end + seconds(8 * static_cast<std::int64_t>(i));
    }
  }

  void play() {
    for (int i = 0; i < 150; ++i) {
      if (!random_.chance(0.3)) now_ = now_ + seconds(random_.between(0, 6));
      for (auto& lot : lots_) pass_time(lot);
      if (random_.chance(0.02)) {
        miss(seconds(random_.between(1, 40)));
        compare();
        continue;
      }
      auto& lot = lots_[static_cast<std::size_t>(random_.between(0, static_cast<std::int64_t>(lots_.size()) - 1))];
      if (random_.chance(0.8))
        bid(lot);
      else if (lot.state != State::planned && random_.chance(0.15))
        enter_result(lot);
      else
        step_in(lot);
      compare();
      if (random_.chance(0.05)) restore();
    }
    for (const auto& lot : lots_)
      if (has_ended(lot.state)) verify(lot.terms.number);
    sell_live();
  }

 private:
  const Steps& steps() const { return terms_.steps; }
  PaperLead lead(const PaperLot& lot) const { return lead_on_paper(lot, steps()); }

  // ---- time ------------------------------------------------------------------------------------------------------

  void pass_time(PaperLot& lot) {
    if (paused_ != WallTime{}) return;
    if (lot.offered_to != 0 && now_ >= lot.until) decline(lot);
    if (lot.state == State::planned && now_ >= lot.start) open(lot, lot.start, lot.end);
    if (lot.state == State::open && now_ >= lot.end) end(lot);
  }
  void open(PaperLot& lot, WallTime start, WallTime end) {
    lot.state = State::open;
    lot.start = start;
    lot.end = end;
    lot.latest = end + terms_.cap;
    lot.stood_still = {};
    lot.out.clear();
    lot.offered_on = lot.entered = false;
    lot.offered_to = lot.buyer = 0;
    if (lead(lot).ends) this->end(lot);
  }
  void end(PaperLot& lot) {
    const auto last = lead(lot);
    lot.state = last.sells ? State::sold : State::passed;
    lot.buyer = last.sells ? last.bidder : 0;
    lot.price = last.sells ? last.price : 0;
  }
  void decline(PaperLot& lot) { lot.out.push_back(std::exchange(lot.offered_to, 0)); }
  void go_on_after(PaperLot& lot, Duration pause) {
    lot.end = lot.end + pause;
    lot.latest = lot.latest + pause;
    lot.stood_still += pause;
  }

  /// Nobody serves the sale for so long.
  void miss(Duration outage) {
    send(Tick{});
    now_ = now_ + outage;
    Events events;
    sale_.on_view({++slot_, now_, {}, {}}, {Uid{1}, {Uid{1}}, outage}, events);
    if (paused_ != WallTime{}) return;
    Duration later{};
    for (const auto& lot : lots_) {
      if (lot.state != State::open || lot.terms.kind == Kind::dutch) continue;
      const Duration grace = std::min<Duration>(seconds(30), (lot.end - lot.start) / 4);
      if (lot.end < now_ + grace) later = std::max(later, outage + grace);
    }
    const bool leaves_an_hour = std::ranges::none_of(lots_, [this](const PaperLot& lot) {
      return lot.state == State::planned && lot.terms.kind != Kind::dutch && lot.end < now_ + seconds(3'600);
    });
    for (auto& lot : lots_) {
      if (lot.state == State::open) go_on_after(lot, lot.terms.kind == Kind::dutch ? outage : later);
      lot.until = lot.until + outage;
      if (lot.state != State::planned || lot.start >= now_) continue;
      if (leaves_an_hour && lot.terms.kind != Kind::dutch) continue;
      lot.end = lot.end + (now_ - lot.start);
      lot.start = now_;
    }
  }

  // ---- bids ------------------------------------------------------------------------------------------------------

  Amount least(const PaperLot& lot) const {
    if (lot.state == State::planned) return lot.terms.start_price.minor;
    if (lot.terms.kind == Kind::dutch) return fallen_on_paper(lot, now_);
    if (lot.terms.kind != Kind::english || lot.that_count().empty()) return lot.terms.start_price.minor;
    return lead(lot).price + step_on_paper(steps(), lead(lot).price);
  }

  Verdict expected(const PaperLot& lot, const Bid& bid, Paddle bidder) const {
    const bool is_english = lot.terms.kind == Kind::english;
    const auto now = lead(lot);
    if (lot.state == State::withdrawn) return Verdict::withdrawn;
    if (has_ended(lot.state)) return Verdict::closed;
    if (lot.state == State::paused) return Verdict::paused;
    if (lot.state == State::planned && !(is_english && bid.maximum)) return Verdict::not_open;
    if (lot.state == State::open && paused_ != WallTime{}) return Verdict::paused;
    if (lot.terms.kind == Kind::sealed && bid.maximum) return Verdict::refused;
    if (bid.bidder == "sam") return Verdict::own_item;
    if (bid.amount.minor > kMaxAmount) return Verdict::limit_exceeded;
    if (lot.state == State::planned && bid.amount.minor <= left_on_paper(lot, bidder)) return Verdict::too_low;
    if (lot.state == State::open && is_english && bid.maximum && now.bidder == bidder) {
      if (bid.amount.minor <= now.highest) return Verdict::too_low;
    } else if (bid.amount.minor < least(lot)) {
      const bool above = is_english && now.bidder != 0 && bid.amount.minor > now.price && lot.state == State::open;
      return above ? Verdict::below_increment : Verdict::too_low;
    }
    if (!bid.meant && lot.terms.kind != Kind::dutch && bid.amount.minor > 10 * least(lot)) return Verdict::far_above;
    Amount most = bid.amount.minor;
    if (lot.terms.kind == Kind::dutch) most = least(lot);
    if (lot.terms.buy_now != 0) most = std::min(most, lot.terms.buy_now);
    if (is_english) most = std::max(most, claim_on_paper(lot, steps(), bidder));
    for (const auto& other : lots_)
      if (&other != &lot) most += claim_on_paper(other, steps(), bidder);
    return bidder < 3 && most > kLimit ? Verdict::limit_exceeded : Verdict::accepted;
  }

  void bid(PaperLot& lot) {
    const auto bidder = static_cast<Paddle>(random_.between(1, random_.chance(0.1) ? 5 : 4));
    Amount amount = least(lot) + 5 * random_.between(-2, random_.chance(0.3) ? 40 : 8);
    if (random_.chance(0.03)) amount = random_.between(1'000, 2 * kMaxAmount);
    const Bid bid{lot.terms.number, kEverybody[bidder], eur(amount), random_.chance(0.5), random_.chance(0.2)};
    Verdict verdict = expected(lot, bid, bidder);
    const auto reply = std::get<BidReply>(send(bid));
    if (verdict == Verdict::accepted) {
      const bool raises_own = bid.maximum && lead(lot).bidder == bidder;
      lot.bids.push_back({bidder, amount, bid.maximum, lot.state == State::open ? least(lot) : 0, true});
      if (lot.state == State::open) {
        if (lot.terms.kind == Kind::english && !raises_own)
          lot.end = std::max(lot.end, std::min(now_ + terms_.window, lot.latest));
        const bool is_sealed = lot.terms.kind == Kind::sealed || lot.terms.kind == Kind::vickrey;
        if (!is_sealed && lead(lot).bidder != bidder) verdict = Verdict::outbid;
        if (lead(lot).ends) end(lot);
      }
    }
    check("the verdict on " + std::to_string(amount), words_for(verdict), words_for(reply.verdict));
  }

  // ---- the house -------------------------------------------------------------------------------------------------

  void step_in(PaperLot& lot) {
    const std::string& number = lot.terms.number;
    const bool stands = paused_ != WallTime{};
    const bool ended = has_ended(lot.state);
    switch (random_.between(0, 9)) {
      case 0:
      case 1: {
        const auto ordinal =
            static_cast<std::size_t>(random_.between(1, static_cast<std::int64_t>(lot.bids.size()) + 1));
        const bool can = ordinal <= lot.bids.size() && lot.bids[ordinal - 1].counts && !lot.offered_on;
        house(can, VoidBid{number, ordinal, "a slip"});
        if (!can) return;
        lot.bids[ordinal - 1].counts = false;
        if (ended && !lot.entered) end(lot);
        return;
      }
      case 2: {
        if (lot.terms.kind == Kind::dutch) return pass();
        LotTerms after = lot.terms;
        after.reserve = random_.between(0, 250);
        const bool can =
            after == lot.terms || lot.that_count().empty() || (!ended && after.reserve <= lot.terms.reserve);
        const bool sound = after.buy_now == 0 || after.buy_now >= after.reserve;
        house(can && sound, PutLot{after, "the seller agrees"});
        if (can && sound) lot.terms = after;
        return;
      }
      case 3: {
        house(lot.state == State::open && !stands, Intervene{number, Action::pause, {}, "a question"});
        if (lot.state != State::open || stands) return;
        lot.state = State::paused;
        lot.paused = now_;
        return;
      }
      case 4:
      case 5: {
        house(lot.state == State::paused && !stands, Intervene{number, Action::resume, {}, "answered"});
        if (lot.state != State::paused || stands) return;
        lot.state = State::open;
        go_on_after(lot, now_ - lot.paused);
        return;
      }
      case 6:
        pause_or_resume_sale();
        return;
      case 7: {
        const bool can = ended && !stands && !lead(lot).ends;
        const WallTime until = now_ + seconds(random_.between(5, 60));
        house(can, Intervene{number, Action::reopen, until, "too early"});
        if (can) open(lot, now_, until);
        return;
      }
      case 8:
        offer_on(lot);
        return;
      default: {
        if (random_.chance(0.7)) return pass();
        house(lot.state != State::withdrawn, Intervene{number, Action::withdraw, {}, "not genuine"});
        for (auto& bid : lot.bids) bid.counts = false;
        lot.state = State::withdrawn;
        lot.entered = false;
        lot.buyer = lot.offered_to = 0;
        return;
      }
    }
  }

  void enter_result(PaperLot& lot) {
    const auto buyer = static_cast<Paddle>(random_.between(1, 6));
    const Amount price = 5 * random_.between(10, 160);
    EnterResults enter{{{lot.terms.number, buyer, price}}, "on paper", random_.chance(0.7), random_.chance(0.4)};
    enter.despite = {"unusual_amount"};
    const bool sold = lot.state == State::sold;
    if (sold && lot.buyer == buyer && lot.price == price) return house(true, enter);
    const Amount start = lot.terms.kind == Kind::dutch ? lot.terms.floor
                         : lot.terms.reserve > 0       ? 0
                                                       : lot.terms.start_price.minor;
    bool is_plausible = price >= std::max(start, lot.terms.reserve) || (sold && price == lot.price);
    for (const PaperBid& other : without(lot.that_count(), buyer))
      if (other.amount > price || (other.amount == price && buyer != lot.buyer)) is_plausible = false;
    Amount all = price;
    for (const auto& other : lots_)
      if (&other != &lot) all += claim_on_paper(other, steps(), buyer);
    const bool can = (sold ? enter.replace : lot.state == State::passed && lot.offered_to == 0) && buyer < 5 &&
                     (enter.force || (is_plausible && (buyer >= 3 || all <= kLimit)));
    house(can, enter);
    if (!can) return;
    lot.state = State::sold;
    lot.buyer = buyer;
    lot.price = price;
    lot.entered = true;
  }

  /// At the end, the clerk sells one more lot. It accepts a bid exactly when the hammer is up.
  void sell_live() {
    house(true, Intervene{{}, Action::end, {}, "the live part begins"});
    LotTerms terms = catalogue().front();
    terms.number = "99";
    house(true, PutLot{terms, {}});
    house(true, Schedule{});
    house(true, Desk{Call::next, "99"});
    Amount price = 0;
    bool is_down = false;
    for (int i = 0; i < 12; ++i) {
      if (random_.chance(0.5)) {
        const auto reply = std::get<BidReply>(send(Bid{"99", random_.chance(0.5) ? "dan" : "", eur(price + 100)}));
        check("a live bid", is_down ? "closed" : "accepted", words_for(reply.verdict));
        if (!is_down) price += 100;
      } else {
        house(price > 0, is_down ? Command(Desk{Call::undo, {}}) : KnockDown{"99"});
        is_down = !is_down && price > 0;
      }
    }
    restore();
    house(price > 0, Desk{Call::hammer, "99", 0, 4});
    if (price == 0) return;
    check("the hammer price", std::to_string(price), std::to_string(ask<Story>(AskStory{"99"}).lot.view.price.minor));
    verify("99");
  }

  /// Nobody does anything, and the leader proposes what is due.
  void pass() { send(Tick{}); }

  void pause_or_resume_sale() {
    if (paused_ == WallTime{}) {
      house(true, Intervene{{}, Action::pause, {}, "the power is out"});
      paused_ = now_;
      return;
    }
    house(true, Intervene{{}, Action::resume, {}, "it is back"});
    const Duration pause = now_ - std::exchange(paused_, {});
    for (auto& lot : lots_) {
      if (lot.state == State::open || lot.state == State::planned) go_on_after(lot, pause);
      if (lot.state == State::planned) lot.start = lot.start + pause;
      lot.until = lot.until + pause;
    }
  }

  /// The buyer does not pay, so the next one is asked, and answers at some time.
  void offer_on(PaperLot& lot) {
    if (lot.offered_to != 0 && random_.chance(0.7)) {
      const Paddle bidder = lot.offered_to;
      Amount all = lot.price;
      for (const auto& each : lots_) all += claim_on_paper(each, steps(), bidder);
      const bool takes = random_.chance(0.6);
      const bool can = !takes || bidder >= 3 || all <= kLimit;
      house(can, Respond{lot.terms.number, kEverybody[bidder], takes});
      if (!can) return;
      if (!takes) return decline(lot);
      lot.buyer = std::exchange(lot.offered_to, 0);
      lot.state = State::sold;
      return;
    }
    auto others = lot.that_count();
    for (const Paddle gone : lot.out) others = without(others, gone);
    others = without(without(others, lot.buyer), lot.offered_to);
    const bool is_sealed = lot.terms.kind == Kind::sealed || lot.terms.kind == Kind::vickrey;
    if (is_sealed) others = last_ones(others);
    const bool can =
        paused_ == WallTime{} && (lot.state == State::sold || lot.state == State::passed) && !others.empty();
    const WallTime until = now_ + seconds(40);
    house(can, Intervene{lot.terms.number, Action::offer_next, until, "the buyer does not pay"});
    if (!can) return;
    for (const Paddle gone : {lot.buyer, lot.offered_to})
      if (gone != 0) lot.out.push_back(gone);
    lot.buyer = 0;
    lot.state = State::passed;
    lot.offered_on = true;
    lot.entered = false;
    lot.offered_to = highest(others).bidder;
    lot.price = highest(others).amount;
    lot.until = until;
  }

  // ---- the other side --------------------------------------------------------------------------------------------

  Reply send(const Command& command) {
    Events events;
    ++slot_;
    return wire::decode_any<Reply>(
               sale_.apply({slot_, now_, SessionId{7}, RequestNumber{slot_.value}}, wire::encode_any(command), events))
        .value();
  }
  void house(bool can, const Command& command) {
    const auto done = std::get<Done>(send(command));
    check("what the house may do (" + done.message + ")", can ? "yes" : "no",
          done.verdict == Verdict::accepted ? "yes" : "no");
  }
  void restore() {
    auto again = SaleService::read(*sale_.snapshot().joined());
    if (!again) throw seeded::Violation("no snapshot: " + again.error().message);
    check("the snapshot of a restored sale", "the same",
          again->snapshot() == sale_.snapshot() ? "the same" : "another");
    sale_ = *std::move(again);
  }

  template <class Expected>
  Expected ask(const Question& question, bool house = true) const {
    const Question query = Query{wire::encode_any(question), kLevel, house};
    return std::get<Expected>(wire::decode_any<Answer>(sale_.query(wire::encode_any(query))).value());
  }
  /// The public history has no amount above the public price, and the public story has no secret.
  void check_privacy(const std::string& lot) const {
    const auto story = ask<Story>(AskStory{lot}, false);
    const bool has_secret =
        !story.keys.empty() || story.lot.terms.reserve != 0 || (story.outcome && story.outcome->terms.reserve != 0);
    check("the public story of lot " + lot, "no secret", has_secret ? "a secret" : "no secret");
    const Lot& whole = sale_.book().lot(sale_.book().find(lot).value());
    const Amount price =
        whole.record().offered_on || whole.record().entered ? whole.standing().price : story.lot.view.price.minor;
    for (const Offer& bid : ask<Bids>(AskBids{lot}, false).bids)
      check("bid " + std::to_string(bid.ordinal) + " in the public history of lot " + lot, "a price",
            bid.amount > price || bid.maximum ? "a maximum bid" : "a price");
  }
  /// By the proof, as the house can.
  void verify(const std::string& lot) const {
    const auto held = verify_lot(ask<Story>(AskStory{lot}), ask<Bids>(AskBids{lot}).bids, steps());
    check("the proof of lot " + lot, "holds", held ? "holds" : held.error().message);
  }

  void compare() {
    const auto views = ask<Lots>(AskLots{}).lots;
    for (std::size_t i = 0; i < lots_.size(); ++i) {
      const auto& lot = lots_[i];
      const auto& view = views[i].view;
      const std::string which = "lot " + lot.terms.number + ": ";
      const bool is_sealed = lot.terms.kind == Kind::sealed || lot.terms.kind == Kind::vickrey;
      const bool hidden = lot.state == State::planned || (is_sealed && !has_ended(lot.state));
      const auto now = lead(lot);
      Amount price = hidden ? lot.terms.start_price.minor : now.price;
      if (lot.state == State::sold || lot.offered_to != 0) price = lot.price;
      if (lot.terms.kind == Kind::dutch && lot.state == State::open)
        price = fallen_on_paper(lot, paused_ == WallTime{} ? now_ : paused_);
      if (lot.terms.kind == Kind::dutch && lot.state == State::paused) price = fallen_on_paper(lot, lot.paused);
      check_privacy(lot.terms.number);
      check(which + "state", std::to_string(static_cast<int>(lot.state)), std::to_string(static_cast<int>(view.state)));
      check(which + "price", std::to_string(price), std::to_string(view.price.minor));
      check(which + "leader",
            std::to_string(hidden                     ? 0
                           : lot.state == State::sold ? lot.buyer
                                                      : now.bidder),
            std::to_string(view.leader));
      check(which + "reserve met", !hidden && !lot.entered && lot.terms.reserve != 0 && now.sells ? "yes" : "no",
            view.reserve == Reserve::met ? "yes" : "no");
      if (!has_ended(lot.state)) check(which + "end", std::to_string(lot.end.micros), std::to_string(view.end.micros));
    }
  }

  void check(const std::string& what, std::string_view on_paper, std::string_view here) const {
    if (on_paper != here)
      throw seeded::Violation("slot " + std::to_string(slot_.value) + ", " + what + ": " + std::string(on_paper) +
                              " on paper, " + std::string(here) + " here");
  }

  Random random_;
  Terms terms_ = winter();
  SaleService sale_{winter()};
  std::vector<PaperLot> lots_;
  WallTime now_{1'000'000'000};
  WallTime paused_;
  Slot slot_;
};

}  // namespace

TEST_CASE("whatever people bid and the house puts right, a sale does as its rules on paper say") {
  seeded::require_no_violation<World>(400);
}

TEST_CASE("the comparison finds each deliberate mistake in a sale") {
  // The search for a rare bug starts at a seed that is known to find it.
  const auto first_seed = [](Mistake mistake) { return mistake == Mistake::limit_by_price ? 271U : 1U; };
#define X(name, text) seeded::check_finds<World>(Mistake::name, text, 400, first_seed(Mistake::name));
  GAVEL_SALE_MISTAKES(X)
#undef X
}

}  // namespace gavel::sale

// Whatever anybody sends to a sale, in whatever order: what it keeps beside the lots is what a fresh look at them
// finds, and the proof of every lot that has ended holds.
#include <catch2/catch.hpp>
#include <optional>
#include <set>
#include <string>

#include "common/base/random.hpp"
#include "common/house/sale/proof.hpp"
#include "common/wire/ledger/handover.hpp"
#include "common/wire/services/refusals.hpp"
#include "node/house/sale/sale_service.hpp"
#include "tests/property/unplayed_commands.hpp"

namespace gavel::sale {
namespace {

class Play {
 public:
  explicit Play(std::uint64_t seed) : random_(seed) {}

  void step() {
    now_ = now_ + Duration(random_.between(0, 4'000'000));
    ++slot_;
    Events events;
    if (random_.chance(0.02)) {
      const Duration outage(random_.between(0, 20'000'000));
      now_ = now_ + outage;
      sale.on_view({slot_, now_, {}, {}}, {Uid{1}, {Uid{1}}, outage}, events);
      if (restored_) restored_->on_view({slot_, now_, {}, {}}, {Uid{1}, {Uid{1}}, outage}, events);
      return;
    }
    Bytes bytes = wire::encode_any(command());
    if (random_.chance(0.02)) bytes[pick(bytes.size())] = static_cast<char>(random_.between(-128, 127));
    const Context context{slot_, now_, SessionId{7}, RequestNumber{slot_.value}};
    const auto reply = sale.apply(context, bytes, events);
    REQUIRE(wire::decode_any<Reply>(reply).has_value());
    if (restored_) REQUIRE(bool(restored_->apply(context, bytes, events) == reply));
    if (wire::refusal_code_in(reply).empty()) accepted.insert(wire::claimed_kind(bytes).value_or(0));
  }

  /// One that knows the lots alone agrees in all that was kept in step with them.
  /// It then gets the same commands, which shows whether the snapshot lacks something.
  void compare_with_restored() {
    if (restored_) CHECK(restored_->snapshot() == sale.snapshot());
    auto again = SaleService::read(*sale.snapshot().joined());
    if (!again) FAIL(again.error().message);
    CHECK(again->snapshot() == sale.snapshot());
    CHECK(again->next_deadline() == sale.next_deadline());
    for (Paddle paddle = 1; paddle <= sale.book().bidders(); ++paddle) {
      CHECK(again->book().committed(paddle) == sale.book().committed(paddle));
      CHECK(sale.book().committed(paddle) >= 0);
    }
    for (LotIndex i = 0; i < sale.book().size(); ++i)
      CHECK(again->book().lot(i).view(now_) == sale.book().lot(i).view(now_));
    restored_.emplace(*std::move(again));
  }

  void verify() const {
    for (LotIndex i = 0; i < sale.book().size(); ++i) {
      const Lot& lot = sale.book().lot(i);
      if (!has_ended(lot.state())) continue;
      const auto held = verify_lot(lot.story(), lot.offers(), sale.book().terms().steps);
      INFO("lot " << lot.terms().number << ": " << (held ? "" : held.error().message));
      CHECK(held.has_value());
    }
  }

  SaleService sale{terms()};
  std::set<std::uint64_t> accepted;

 private:
  static Terms terms() {
    Terms terms;
    terms.sale = "winter";
    terms.limit.minor = 3'000;
    terms.steps = {{0, 5}, {150, 10}};
    terms.window = std::chrono::seconds(10);
    terms.patience = std::chrono::seconds(30);
    terms.secret = Bytes(kHashBytes, 's');
    return terms;
  }

  std::size_t pick(std::size_t count) {
    return static_cast<std::size_t>(random_.between(0, static_cast<std::int64_t>(count) - 1));
  }
  std::string number() { return std::to_string(random_.between(1, 7)); }
  std::string bidder() {
    static const std::vector<std::string> kNames{"ann", "bob", "cleo", "sam", "", "eve\n"};
    return kNames[random_.chance(0.1) ? pick(kNames.size()) : pick(3)];
  }
  std::string reason() { return random_.chance(0.05) ? "" : "a slip"; }
  WallTime later() { return now_ + Duration(random_.between(-1'000'000, 60'000'000)); }

  LotTerms lot() {
    LotTerms lot;
    lot.number = number();
    lot.seller = random_.chance(0.8) ? "sam" : "";
    lot.start_price.minor = 10 * random_.between(0, 12);
    lot.kind = static_cast<Kind>(random_.chance(0.6) ? 0 : random_.between(0, 3));
    if (lot.kind == Kind::dutch) {
      lot.fall = random_.between(1, 40);
      lot.every = std::chrono::seconds(random_.between(1, 9));
    } else if (random_.chance(0.5)) {
      lot.reserve = random_.between(0, 200);
    }
    if (lot.kind == Kind::english && random_.chance(0.2))
      lot.buy_now = std::max(lot.reserve, lot.start_price.minor) + random_.between(1, 150);
    return lot;
  }

  Command command() {
    const auto lot_number = number();
    switch (random_.between(0, 19)) {
      case 0:
        if (random_.chance(0.1)) return RecordOwner{.lot = lot_number, .ownership = Ownership::own};
        return PutLot{lot(), reason()};
      case 1:
        if (random_.chance(0.2)) return RegisterBidders{{Register{bidder()}, Register{bidder()}}};
        return Register{bidder(), random_.chance(0.5) ? 0 : random_.between(0, 2'000)};
      case 2: {
        const bool by_hand = random_.chance(0.5);
        return Schedule{later(), by_hand ? WallTime{} : later(), std::chrono::seconds(3)};
      }
      case 3:
      case 4: {
        const auto action = static_cast<Action>(random_.between(0, 5));
        const bool whole = random_.chance(0.2);
        return Intervene{whole ? "" : lot_number, action, random_.chance(0.3) ? WallTime{} : later(), reason()};
      }
      case 5:
        return VoidBid{lot_number, static_cast<std::uint64_t>(random_.between(0, 12)), reason()};
      case 6:
        return Respond{lot_number, bidder(), random_.chance(0.5)};
      case 7:
      case 8:
      case 9:
      case 10:
      case 11: {
        const auto call = random_.chance(0.4) ? Call::next : static_cast<Call>(random_.between(0, 6));
        return Desk{call, random_.chance(0.9) ? "" : lot_number, random_.between(0, 400),
                    static_cast<Paddle>(random_.between(0, 4))};
      }
      default: {
        const auto found = sale.book().find(lot_number);
        const Amount price = found ? sale.book().lot(*found).enough(now_) : 100;
        return Bid{lot_number,
                   random_.chance(0.2) ? "" : bidder(),
                   {price + random_.between(-10, 90), {}},
                   random_.chance(0.4),
                   random_.chance(0.5)};
      }
    }
  }

  std::optional<SaleService> restored_;
  Random random_;
  WallTime now_{1'000'000'000};
  Slot slot_;
};

}  // namespace

TEST_CASE("whatever is sent to a sale, what it keeps beside its lots fits them, and the proofs hold") {
  std::size_t sold = 0;
  std::set<std::uint64_t> accepted;
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    INFO("seed " << seed);
    Play play(seed);
    for (int i = 0; i < 300; ++i) {
      play.step();
      if (i % 20 == 0) play.compare_with_restored();
    }
    play.verify();
    accepted.merge(play.accepted);
    for (LotIndex i = 0; i < play.sale.book().size(); ++i)
      sold += play.sale.book().lot(i).state() == State::sold ? 1 : 0;
  }
  CHECK(sold > 100);
  // The restores of the house's model and the released samples cover the commands of earlier levels.
  constexpr Level kFirstCheckedLevel = 10;
  INFO("no play has an accepted command of these kinds; generate them in Play::command");
  CHECK_THAT(unplayed_commands<Command>(accepted, kFirstCheckedLevel) +
                 unplayed_commands<handover::Command>(accepted, kFirstCheckedLevel),
             Catch::Equals(""));
}

}  // namespace gavel::sale

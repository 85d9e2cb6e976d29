// Two clerks run one live sale from screens that lag, beside a record on paper of what each step should do.
#include <algorithm>
#include <optional>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "common/base/random.hpp"
#include "common/house/sale/proof.hpp"
#include "tests/random_cases.hpp"
#include "tests/unit/node/sale/sale_driver.hpp"

namespace gavel::sale::desk_model {
namespace {

constexpr Amount kStart = 10'000;
constexpr Amount kIncrement = 1'000;
constexpr Amount kReserve = 13'000;
constexpr std::size_t kLots = 4;

/// Every bid and step has a serial number that is never reused.
struct NotedBid {
  int serial = 0;
  Paddle paddle = 0;
  Amount amount = 0;
};
struct NotedStep {
  int serial = 0;
  StepKind kind = StepKind::opening;
  std::size_t lot = 0;
  Amount before = 0;  ///< The asking price or the reserve.
  /// The asking price that this step has ended, and the steps that had set it.
  Amount ended_ask = 0;
  std::vector<NotedStep> ended_steps = {};
  bool is_spent = false;  ///< An online bid has ended it, so undoing it changes nothing.
};
struct NotedLot {
  State state = State::planned;
  std::vector<NotedBid> bids;
  Amount reserve = kReserve;
  Amount ask = 0;
  std::uint32_t calls = 0;

  NotedBid top() const { return bids.empty() ? NotedBid{.amount = kStart} : bids.back(); }
  Amount enough() const { return ask != 0 ? ask : bids.empty() ? kStart : top().amount + kIncrement; }
};

struct Screen {
  DeskView view;
  int step = 0;
  int bid = 0;
  int clerks_actions = 0;
};

class TwoClerks {
 public:
  explicit TwoClerks(std::uint64_t seed) : random_(seed) {
    if (seed % 3 != 2) room_.level = level_of(Feature::named_steps) - (seed % 3 == 0 ? 1 : 0);
    for (std::size_t lot = 0; lot < kLots; ++lot) {
      LotTerms terms = lot_from(number(lot), kStart / 100);
      terms.reserve = kReserve;
      room_.done(PutLot{terms, {}});
    }
  }

  int stale_undos = 0;
  int swapped_bids = 0;

  void play() {
    // The sale forgets its oldest steps, so the play ends at that limit.
    for (int turn = 0; turn < 100 && room_.sale.book().record().steps.size() < kMaxUndo; ++turn) {
      if (turn == 25) room_.level = kLevel;
      Screen& screen = screens_[random_.chance(0.5) ? 1 : 0];
      if (!names_steps() || random_.chance(0.5)) look(screen);
      const auto choice = random_.between(0, 11);
      if (choice < 3)
        undo(screen);
      else if (!live_)
        open_next();
      else if (choice < 7)
        bid();
      else if (choice == 7)
        random_.chance(0.5) ? ask() : call();
      else if (choice == 8)
        swap_high_bid();
      else if (screen.view.lot)
        end_lot(screen);
      if (random_.chance(0.05)) REQUIRE(room_.sale.restore(*room_.sale.snapshot().joined()));
      compare();
    }
    for (std::size_t lot = 0; lot < kLots; ++lot)
      if (has_ended(lots_[lot].state))
        CHECK(verify_lot(room_.question<Story>(AskStory{number(lot)}), room_.question<Bids>(AskBids{number(lot)}).bids,
                         winter_sale().steps));
  }

 private:
  static std::string number(std::size_t lot) { return std::to_string(lot + 1); }
  bool names_steps() const { return has(room_.level, Feature::named_steps); }
  bool steps_last() const { return has(room_.level, Feature::lasting_steps); }
  NotedLot& live() { return lots_[live_.value()]; }
  int latest() const { return steps_.empty() ? 0 : steps_.back().serial; }

  void look(Screen& screen) {
    screen = {room_.question<DeskView>(AskDesk{}), latest(), live_ ? live().top().serial : 0, clerks_actions_};
  }
  void note(StepKind kind, Amount before = 0) {
    if (kind != StepKind::knock_down) std::erase_if(steps_, [](const NotedStep& step) { return step.is_spent; });
    steps_.push_back({++serial_, kind, *live_, before});
    ++clerks_actions_;
  }
  /// These steps have no effect left that could be undone.
  void strike(StepKind kind) {
    std::erase_if(steps_, [kind](const NotedStep& step) { return step.kind == kind && !step.is_spent; });
  }
  /// Returns what an Undo of the current step brings back.
  std::pair<Amount, std::vector<NotedStep>> reset_calls_and_ask() {
    std::vector<NotedStep> asks = steps_;
    std::erase_if(asks, [](const NotedStep& step) { return step.kind != StepKind::asking_price || step.is_spent; });
    live().calls = 0;
    strike(StepKind::going);
    strike(StepKind::asking_price);
    return {std::exchange(live().ask, 0), std::move(asks)};
  }

  void open_next() {
    const auto next = std::ranges::find(lots_, State::planned, &NotedLot::state);
    if (next == lots_.end()) return;
    room_.done(clerk(Call::next));
    live_ = static_cast<std::size_t>(next - lots_.begin());
    live().state = State::open;
    note(StepKind::opening);
  }

  void bid(std::optional<Via> chosen = {}) {
    if (live().state != State::open) return;
    const Via via = chosen.value_or(random_.chance(0.3) ? Via::online : Via::floor);
    const Amount amount = live().enough();
    const Bid bid{number(*live_), via == Via::online ? "ann" : "", {amount, {}}, false, true, via};
    REQUIRE(std::get<BidReply>(room_.apply(bid)).verdict == Verdict::accepted);
    if (via == Via::online && steps_last() && !steps_.empty())
      steps_.back().is_spent = steps_.back().kind == StepKind::going || steps_.back().kind == StepKind::asking_price;
    const auto ended = reset_calls_and_ask();
    via == Via::online ? void(++serial_) : note(via == Via::floor ? StepKind::floor_bid : StepKind::telephone_bid);
    if (via != Via::online) std::tie(steps_.back().ended_ask, steps_.back().ended_steps) = ended;
    live().bids.push_back({serial_, via == Via::online ? 1U : 0U, amount});
  }

  /// The lot then shows the same number of bids and the same price.
  void swap_high_bid() {
    if (live().bids.empty() || latest() != live().top().serial) return;
    Screen fresh;
    look(fresh);
    undo(fresh);
    bid(Via::telephone);
  }

  void ask() {
    if (live().state != State::open || !names_steps()) return;
    const Amount amount = live().top().amount + kIncrement * random_.between(1, 2);
    room_.done(clerk(Call::ask, {}, amount));
    note(StepKind::asking_price, std::exchange(live().ask, amount));
  }

  void call() {
    if (live().state != State::open || live().calls == 2) return;
    room_.done(clerk(Call::going));
    ++live().calls;
    note(StepKind::going);
  }

  void end_lot(const Screen& screen) {
    const LotView& seen = *screen.view.lot;
    Desk desk{.call = Call::hammer, .lot = seen.number, .amount = seen.price.minor, .bids = seen.bids};
    if (names_steps()) desk.leading = screen.view.leading;
    const NotedBid top = live().top();
    const bool looks_same =
        seen.number == number(*live_) && seen.bids == live().bids.size() && desk.amount == top.amount;
    bool can = looks_same && screen.bid == top.serial;
    if (looks_same && !can) ++swapped_bids;
    if (random_.chance(0.4)) {
      can = can && !live().bids.empty();
      if (!expect(can, KnockDown{desk.lot, desk.amount, desk.bids, desk.leading}) || live().state == State::paused)
        return;
      live().state = State::paused;
      strike(StepKind::going);
      return note(StepKind::knock_down);
    }
    const bool passes = random_.chance(0.2);
    const bool is_wrong_paddle = random_.chance(0.2);
    desk.call = passes ? Call::pass : Call::hammer;
    desk.paddle = is_wrong_paddle ? 9 : 1;
    if (names_steps() && random_.chance(0.6)) desk.below_reserve = "the seller agrees";
    const bool may_sell = top.amount >= live().reserve || !desk.below_reserve.empty();
    if (!expect(can && (passes || (!live().bids.empty() && may_sell && !is_wrong_paddle)), desk)) return;
    strike(StepKind::knock_down);
    const auto ended = reset_calls_and_ask();
    note(passes ? StepKind::pass : StepKind::sale, live().reserve);
    std::tie(steps_.back().ended_ask, steps_.back().ended_steps) = ended;
    live().state = passes ? State::passed : State::sold;
    if (!passes && top.amount < live().reserve) live().reserve = top.amount > kStart ? top.amount : 0;
    live_.reset();
  }

  void undo(const Screen& screen) {
    if (!screen.view.step) return;
    const Done reply =
        room_.ask(Desk{.call = Call::undo, .lot = {}, .step = names_steps() ? screen.view.step->id : ""});
    if (screen.step != latest()) {
      ++stale_undos;
      REQUIRE(reply.code == "undo_outdated");
      return;
    }
    const NotedStep step = steps_.back();
    NotedLot& lot = lots_[step.lot];
    // The sale may refuse if a colleague has taken a step and undone it, but never because of online bids.
    if (reply.code == "undo_outdated" && screen.clerks_actions != clerks_actions_) return;
    REQUIRE(reply.code == (step.kind == StepKind::opening && !lot.bids.empty() && !steps_last() ? "lot_has_bids" : ""));
    if (!reply.code.empty()) return;
    steps_.pop_back();
    ++clerks_actions_;
    if (step.is_spent) return;
    live_ = step.lot;
    lot.state = State::open;
    if (step.ended_ask != 0 && lot.top().serial <= step.serial) {
      lot.ask = step.ended_ask;
      steps_.insert(steps_.end(), step.ended_steps.begin(), step.ended_steps.end());
    }
    if (step.kind == StepKind::opening) {
      lot.state = State::planned;
      live_.reset();
    } else if (step.kind == StepKind::floor_bid || step.kind == StepKind::telephone_bid) {
      std::erase_if(lot.bids, [&step](const NotedBid& one) { return one.serial == step.serial; });
    } else if (step.kind == StepKind::asking_price) {
      lot.ask = step.before;
    } else if (step.kind == StepKind::going) {
      --lot.calls;
    } else if (step.kind == StepKind::knock_down) {
      lot.calls = 0;
    } else {
      lot.reserve = step.before;
    }
  }

  bool expect(bool can, const Command& command) {
    const Done reply = room_.ask(command);
    INFO(reply.message);
    REQUIRE((reply.verdict == Verdict::accepted) == can);
    return can;
  }

  void compare() {
    const auto step = room_.question<DeskView>(AskDesk{}).step;
    REQUIRE(step.has_value() == !steps_.empty());
    if (step) REQUIRE(std::pair(step->kind, step->lot) == std::pair(steps_.back().kind, number(steps_.back().lot)));
    for (std::size_t index = 0; index < kLots; ++index) {
      const NotedLot& lot = lots_[index];
      const LotView view = room_.view(number(index));
      const Amount reserve = room_.sale.book().lot(static_cast<LotIndex>(index)).terms().reserve;
      const bool shows_bids = lot.state != State::planned;
      REQUIRE(std::tuple(view.state, view.price.minor, view.bids, reserve) ==
              std::tuple(lot.state, shows_bids ? lot.top().amount : kStart,
                         std::uint64_t{shows_bids ? lot.bids.size() : 0}, lot.reserve));
      if (lot.state == State::open) REQUIRE(std::pair(view.enough, view.calls) == std::pair(lot.enough(), lot.calls));
    }
  }

  Random random_;
  Saleroom room_;
  std::vector<NotedLot> lots_{kLots};
  std::vector<NotedStep> steps_;
  std::optional<std::size_t> live_;
  std::vector<Screen> screens_{2};
  int serial_ = 0;
  int clerks_actions_ = 0;
};

}  // namespace

TEST_CASE("two clerks with stale screens undo and sell only what they saw") {
  int stale_undos = 0;
  int swapped_bids = 0;
  for (std::uint64_t seed = 1; seed <= random_cases(300); ++seed) {
    INFO("seed " << seed);
    TwoClerks clerks(seed);
    clerks.play();
    stale_undos += clerks.stale_undos;
    swapped_bids += clerks.swapped_bids;
  }
  CHECK(stale_undos > 0);
  CHECK(swapped_bids > 0);
}

}  // namespace gavel::sale::desk_model

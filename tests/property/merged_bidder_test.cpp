// Plays each random sale twice. Joy has one paddle in one run. In the other she starts with three records, whose
// paddles share no lot until staff merge them. After the merge, only the number on a bid may differ.
#include <array>
#include <random>

#include "common/house/sale/mistakes.hpp"
#include "common/house/sale/proof.hpp"
#include "common/house/sale/receipt.hpp"
#include "common/wire/describe.hpp"
#include "tests/random_cases.hpp"
#include "tests/unit/node/ledger/parties_driver.hpp"

namespace gavel::sale::merged_bidder {
namespace {

constexpr std::array<Paddle, 3> kJoysPaddles{5, 11, 12};
constexpr std::array kLotKinds{Kind::english, Kind::english, Kind::english, Kind::sealed,
                               Kind::vickrey, Kind::english, Kind::english, Kind::english};
constexpr std::size_t kTimedLots = 5;  ///< The clerk opens the others.

class RandomSale {
 public:
  RandomSale(std::uint64_t seed, bool has_three_records, Level level) : random_(seed), is_split_(has_three_records) {
    room_.level = level;
  }

  /// Returns everything that users saw after the merge.
  std::vector<std::string> play() {
    prepare();
    for (int i = 0; i < 16; ++i) bid_before_merge();
    merge();
    for (int i = 0; i < 50; ++i) step();
    room_.pass(std::chrono::hours(1));
    for (int i = 0; i < 20; ++i) step_after_close();
    see_documents();
    return seen_;
  }

 private:
  std::size_t below(std::size_t bound) { return random_() % bound; }
  Amount any_amount() { return static_cast<Amount>(1 + below(30)) * 1'000; }
  Amount any_limit() { return below(3) == 0 ? 0 : 4 * any_amount(); }
  std::string any_lot() { return std::to_string(1 + below(kLotKinds.size())); }
  const SaleBook& book() const { return room_.sale.book(); }

  /// The merge retires her online paddle if she has not used it.
  Paddle her_paddle(std::size_t record) const {
    return is_split_ && book().has_paddle(kJoysPaddles.at(record)) ? kJoysPaddles.at(record) : book().paddle_of("joy");
  }
  std::string her_name(std::size_t record) const { return book().bidder(her_paddle(record)).name; }
  static Paddle without_label(Paddle paddle) { return std::min(paddle, kJoysPaddles.front()); }

  void prepare() {
    room_.sign_up("joy", "Joy Young");
    REQUIRE(room_.enrol("joy") == kJoysPaddles.front());
    for (std::size_t record = 1; is_split_ && record < kJoysPaddles.size(); ++record) {
      const people::PersonId id = room_.add_person("Joy Young");
      room_.must(Register{.bidder = people::name_for(id), .person = id, .paddle = kJoysPaddles.at(record)});
    }
    for (std::size_t i = 0; i < kLotKinds.size(); ++i) {
      if (i == kTimedLots) room_.done(Schedule{room_.now, room_.now + std::chrono::minutes(10), {}});
      LotTerms lot = lot_from(std::to_string(i + 1), 10);
      lot.kind = kLotKinds.at(i);
      if (below(4) == 0) lot.reserve = 15'000;
      if (below(4) == 0 && lot.kind == Kind::english) lot.buy_now = 28'000;
      room_.must(PutLot{lot, {}});
      record_on_lot_[lot.number] = below(3);
    }
  }

  Bid any_bid(const std::string& lot, const std::string& bidder) {
    const bool is_exact = kLotKinds.at(std::stoul(lot) - 1) == Kind::sealed;
    return {.lot = lot,
            .bidder = bidder,
            .amount = {any_amount(), {}},
            .maximum = below(4) != 0 && !is_exact,
            .meant = true};
  }

  void bid_before_merge() {
    const std::string lot = any_lot();
    Bid bid = any_bid(lot, below(3) == 0 ? "ann" : her_name(record_on_lot_.at(lot)));
    bid.amount.minor /= 2;
    room_.apply(bid);
  }

  void merge() {
    Amount lowest = 0;
    for (std::size_t record = 0; record < kJoysPaddles.size(); ++record) {
      const Amount limit = below(2) == 0 ? 0 : any_limit();
      if (limit != 0 && (lowest == 0 || limit < lowest)) lowest = limit;
      room_.must(Register{her_name(record), is_split_ ? limit : lowest});
    }
    const people::PersonId first = 1 + below(3);
    const people::PersonId second = 1 + first % 3;
    if (is_split_) {
      room_.change(people::MergePeople{first, second});
      room_.change(people::MergePeople{second, 1 + second % 3});
    }
    room_.drain(*room_.link_jobs);
    room_.drain(*party_jobs(room_.sale));
    if (below(2) == 0) room_.catch_up();  // This continues from a snapshot.
  }

  void step() {
    const std::string lot = any_lot();
    const std::size_t choice = below(16);
    if (choice < 7) {
      bid_for_her(lot);
    } else if (choice < 10) {
      room_.apply(any_bid(lot, below(2) == 0 ? "ann" : "bob"));
    } else if (choice == 10) {
      see("void", room_.ask(VoidBid{lot, 1 + below(3), "a slip"}));
    } else if (choice == 11) {
      const Register change{her_name(below(3)), any_limit()};
      see("limit", room_.enter(change, "office", below(2) == 0));
    } else {
      work_at_desk();
    }
    see_standing();
  }

  void bid_for_her(const std::string& lot) {
    const bool is_online = below(2) == 0;
    Bid bid = any_bid(lot, is_online ? "joy" : her_name(below(3)));
    bid.vouched = is_online;
    bid.via = is_online ? Via::online : Via::absentee;
    bid.by_clerk = !is_online && below(2) == 0;
    const auto reply = std::get<BidReply>(room_.apply(bid));
    see("bid on " + lot + " " + reply.message, reply);
    if (reply.ordinal == 0) return;
    see_receipt({lot, reply.ordinal, bid.bidder, reply.chain});
    see_receipt({lot, 0, "joy", {}, true});
  }

  void work_at_desk() {
    const auto live = book().record().live;
    if (!live) return see("open", room_.ask(clerk(Call::next)));
    const std::string lot = book().lot(*live).terms().number;
    if (below(2) == 0) room_.apply(Bid{.lot = lot, .bidder = {}, .amount = {any_amount(), {}}, .meant = true});
    Desk hammer = clerk(Call::hammer, lot, 0, below(4) == 0 ? 0 : her_paddle(below(3)));
    hammer.by_clerk = below(2) == 0;
    see("hammer", room_.ask(hammer));
  }

  void step_after_close() {
    const std::string lot = any_lot();
    const LotView view = room_.view(lot);
    if (view.offered_to != 0) {
      see("respond", room_.ask(Respond{lot, her_name(below(3)), below(3) != 0}));
    } else if (below(2) == 0) {
      see("offer", room_.ask(Intervene{lot, Action::offer_next, room_.now + std::chrono::hours(1), "unpaid"}));
    } else if (view.state != State::sold) {
      const EnteredResult result{lot, her_paddle(below(3)), any_amount()};
      see("result", room_.ask(EnterResults{.results = {result}, .reason = "sheet", .by_clerk = below(2) == 0}));
    } else if (below(3) == 0) {
      see("cancel", room_.ask(CancelSale{lot, "unpaid", her_paddle(below(3))}));
    }
    see_standing();
  }

  template <class Response>
  void see(const std::string& what, const Response& reply) {
    seen_.push_back(what + ": " + wire::shown(reply.verdict) + " " + reply.code);
  }

  void see_numbers(std::string what, std::initializer_list<Amount> numbers) {
    for (const Amount number : numbers) what += " " + std::to_string(number);
    seen_.push_back(std::move(what));
  }

  void see_receipt(const AskReceipt& ask) {
    const Answer response = room_.any_answer(ask);
    const auto* receipt = std::get_if<Receipt>(&response);
    if (receipt == nullptr) return seen_.push_back("no receipt for lot " + ask.lot);
    REQUIRE(is_signed(*receipt));
    see_numbers("receipt " + std::to_string(receipt->bid.ordinal), {receipt->bid.amount});
  }

  /// Staff do not see sealed amounts, so both views are compared.
  void see_standing() {
    const auto mine = room_.question<Mine>(below(2) == 0 ? AskMine{"joy", 0, true} : AskMine{her_name(below(3))});
    see_numbers("limit and commitment", {mine.limit, mine.committed});
    for (const MyLot& lot : mine.lots)
      see_numbers("lot " + lot.view.number + " " + std::string(words_for(lot.fate)),
                  {lot.highest, lot.view.price.minor, lot.view.end.micros, without_label(lot.view.leader),
                   without_label(lot.view.offered_to)});
  }

  void see_documents() {
    for (const Notice& notice : room_.question<Notices>(AskNotices{"joy", 0, true}).notices)
      see_numbers("notice " + notice.lot + " " + wire::shown(notice.occasion), {notice.price.minor});
    for (LotIndex index = 0; index < book().size(); ++index)
      if (const Lot& lot = book().lot(index); has_ended(lot.state()))
        REQUIRE(verify_lot(lot.story(), lot.offers(), book().terms().steps));
    room_.catch_up();
    room_.done(IssueInvoices{});
    for (const ledger::Statement& one : room_.statements()) {
      see_numbers(one.document.number, {without_label(one.document.paddle), ledger::total_of(one.document)});
      std::map<std::string, Amount> lines;
      for (const ledger::Line& line : one.document.lines) lines[line.lot] += line.amount;
      for (const auto& [lot, amount] : lines) see_numbers("invoiced lot " + lot, {amount});
    }
  }

  std::mt19937_64 random_;
  bool is_split_;
  PartyRoom room_;
  std::map<std::string, std::size_t> record_on_lot_;
  std::vector<std::string> seen_;
};

/// Empty if both runs look the same.
std::string first_difference(std::uint64_t seed, Level level = kLevel) {
  const auto single = RandomSale(seed, false, level).play();
  const auto merged = RandomSale(seed, true, level).play();
  if (single == merged) return {};
  const auto [expected, actual] = std::ranges::mismatch(single, merged);
  return "one paddle: " + (expected == single.end() ? "nothing" : *expected) +
         "; merged: " + (actual == merged.end() ? "nothing" : *actual);
}

bool any_seed_differs(Level level) {
  for (std::uint64_t seed = 1; seed <= 30; ++seed)
    if (!first_difference(seed, level).empty()) return true;
  return false;
}

TEST_CASE("a merged bidder gets the prices, refusals, receipts and invoice of one paddle") {
  for (std::uint64_t seed = 1; seed <= random_cases(150); ++seed) {
    INFO("seed " << seed);
    REQUIRE(first_difference(seed) == "");
  }
}

TEST_CASE("a merged bidder differs from one paddle at level 6") { CHECK(any_seed_differs(6)); }

#ifdef GAVEL_MUTANTS
TEST_CASE("a merged bidder differs from one paddle with each injected bug") {
#define X(name, text) std::pair<Mistake, const char*>{Mistake::name, text},
  for (const auto& [mistake, text] : {GAVEL_PADDLE_MISTAKES(X)}) {
#undef X
    const InjectedBug injected(mistake);
    const bool is_found = any_seed_differs(kLevel);
    INFO(text);
    CHECK(is_found);
  }
}
#endif

}  // namespace
}  // namespace gavel::sale::merged_bidder

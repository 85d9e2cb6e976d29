// Purchases from step to step, over the two services themselves and a small payment service: whoever drives them dies
// between any two steps, and the next one goes on from what the groups know.
#include <catch2/catch.hpp>
#include <deque>
#include <functional>
#include <map>
#include <set>

#include "node/access/likeness.hpp"
#include "node/outbox/outbox.hpp"
#include "node/shop/jobs.hpp"
#include "tests/unit/node/shop/shop_driver.hpp"

namespace gavel::host {
namespace {

using shop::eur;
using shop::PurchaseState;

/// Charges once a key, and nobody called Poor.
struct Bank {
  struct Entry {
    payment::Verdict verdict{};
    Money amount;
    std::string payer;
  };
  std::map<std::string, Entry> journal;
  std::optional<payment::Verdict> refunds_fail_with;

  payment::Outcome carry_out(const payment::Call& call) {
    using payment::Verdict;
    if (const auto* refund = std::get_if<payment::Refund>(&call)) {
      if (refunds_fail_with) return payment::Refunded{refund->key, *refunds_fail_with, {}, "it failed"};
      journal[refund->key].verdict = Verdict::undone;
      return payment::Refunded{refund->key, Verdict::undone, {}, {}};
    }
    const auto& charge = std::get<payment::Charge>(call);
    const auto verdict = charge.payer == "Poor" ? Verdict::declined : Verdict::approved;
    const auto& entry = journal.try_emplace(charge.key, Entry{verdict, charge.amount, charge.payer}).first->second;
    const bool other = !entry.payer.empty() && (entry.payer != charge.payer || entry.amount != charge.amount);
    return payment::Charged{charge.key, other ? Verdict::other_charge : entry.verdict, entry.amount,
                            entry.verdict == Verdict::declined ? "insufficient funds" : ""};
  }
  bool has_charged(const shop::Purchase& purchase) const {
    const auto found = journal.find(charge_key(purchase));
    return found != journal.end() && found->second.verdict == payment::Verdict::approved &&
           found->second.payer == purchase.buyer && found->second.amount == purchase.total;
  }
  std::int64_t taken() const {
    std::int64_t sum = 0;
    for (const auto& [key, entry] : journal)
      if (entry.verdict == payment::Verdict::approved) sum += entry.amount.minor;
    return sum;
  }
};

/// What was on its way when a driver dies either never arrives, or late, with nobody to hear the answer.
enum class Fate { lost, late };

directory::Auction ended(const std::string& id, std::uint64_t group, const std::string& winner, WallTime at) {
  directory::Auction auction;
  auction.id = id;
  auction.group = {group};
  auction.terms.auction = id;
  auction.terms.title = "A chair";
  auction.terms.seller = "Selma";
  auction.outcome = auction::Outcome{winner, eur(700), 1, Slot{9}, at, {}};
  return auction;
}

class Market {
 public:
  static constexpr std::uint64_t kStock = 10;
  static constexpr Duration kRound = 5s;

  Market() {
    for (const char* name : {"Ada", "Poor"})
      customers.expect<customers::Done>(customers::CreateAccount{name, {"hash"}});
    lamp = products
               .expect<products::ItemNow>(products::RegisterItem{
                   {"Selma", {}}, "A lamp", "Lamps", {}, products::Condition::used, eur(100), kStock})
               .item.id;
    buy("Ada", "key-ada-1", 2);
    buy("Ada", "key-ada-2", 1);
    buy("Poor", "key-poor-1", 3);
    auctions["lot-1"] = ended("lot-1", 11, "ada", products.now);  // who bids so, and is Ada to the shop
    auctions["lot-2"] = ended("lot-2", 12, "Zoe", products.now);  // who has no account
  }

  void buy(const std::string& who, const std::string& key, std::uint32_t units) {
    products.expect<products::PurchaseNow>(products::Buy{{who, {}}, key, {{lamp, units, eur(100)}}});
  }
  customers::Caller ada() {
    const shop::SessionKey key{Bytes(shop::kSessionKeyBytes, 'a')};
    customers.apply(customers::LogIn{"Ada", key, true, "here"});
    return {"Ada", key};
  }
  std::vector<shop::Purchase> purchases_of(const std::string& who) const {
    return products.ask<products::Purchases>(products::AskPurchases{{who, {}}, 0}).purchases;
  }

  /// Lets everything come to its end; the driver dies before the step of that number. Returns how many there were.
  int run(int dies_before, Fate fate) {
    int steps = 0;
    int quiet = 0;
    for (int round = 0; round < 100; ++round) {
      mute_ = round < mute_rounds;
      if (round == failing_rounds) bank.refunds_fail_with.reset();
      live();
      while (!under_way_.empty()) {
        if (steps++ == dies_before) die(fate);
        if (under_way_.empty()) break;
        const auto next = std::move(under_way_.front());
        under_way_.pop_front();
        next.what();
        check_money_and_goods();
      }
      quiet = is_quiet() ? quiet + 1 : 0;
      if (quiet == 3) return steps;  // what was bought last has been judged, too
    }
    FAIL("purchases never came to an end");
    return steps;
  }

  shop::Driver<shop::ProductsPlay> products;
  shop::Driver<shop::CustomersPlay> customers;
  Bank bank;
  int mute_rounds = 0;     ///< so long the bank does what it is asked, and its answers are lost
  int failing_rounds = 0;  ///< Refunds fail for this long, if the bank has a verdict for that.
  int pay_commands = 0;    ///< How often the winner had to pay.
  std::map<std::string, directory::Auction> auctions;
  std::uint64_t lamp = 0;

 private:
  struct Step {
    bool answer = false;
    std::function<void()> what;
  };

  static std::vector<outbox::Outbox> new_leader() {
    std::vector<outbox::Outbox> outboxes;
    for (auto& source : shop::job_sources(access::likeness_of)) outboxes.emplace_back(std::move(source));
    return outboxes;
  }
  using Look = std::function<void(outbox::Outbox&, outbox::Turn&)>;
  void drive(const Look& look) {
    const auto query = [this](ServiceKind service, BytesView question) {
      return service == ServiceKind::products ? products.machine.query(question) : customers.machine.query(question);
    };
    std::vector<payment::Call> payments;
    outbox::Turn turn{at_, {kLevel, products.now, auctions, query}, last_ticket_, payments};
    for (auto& box : outboxes_) look(box, turn);
    for (auto& call : payments)
      under_way_.push_back({false, [this, call, life = life_] {
                              const auto outcome = bank.carry_out(call);
                              if (!mute_)
                                hear(life, [outcome](auto& box, auto& next) { box.on_payment(next, outcome); });
                            }});
    for (auto& proposal : turn.proposals)
      under_way_.push_back(
          {false, [this, proposal, life = life_] {
             const bool first = proposal.to == ServiceKind::products;
             const auto reply = first ? products.bytes(proposal.body) : customers.bytes(proposal.body);
             hear(life, [proposal, reply](auto& box, auto& next) { box.on_reply(next, proposal.ticket, reply); });
           }});
  }
  /// If who asked still lives.
  void hear(int life, Look answer) {
    if (life != life_) return;
    under_way_.push_back({true, [this, answer = std::move(answer)] { drive(answer); }});
  }
  void die(Fate fate) {
    outboxes_ = new_leader();
    ++life_;
    if (fate == Fate::lost) return under_way_.clear();
    std::erase_if(under_way_, [](const Step& step) { return step.answer; });
  }

  /// Time passes, the winner pays what is due, and Ada says what she thinks of the lamp as soon as she has it.
  void live() {
    at_ += kRound;
    products.pass(kRound);
    customers.pass(kRound);
    products.meet_deadlines();
    for (const auto& order : purchases_of("Ada"))
      if (order.state == PurchaseState::due) {
        products.apply(products::Pay{{"Ada", {}}, order.key});
        ++pay_commands;
      }
    customers.apply(customers::GiveFeedback{ada(), lamp, true});
    drive([](auto& box, auto& turn) { box.on_changed(turn); });
    drive([](auto& box, auto& turn) { box.run(turn); });
  }
  bool is_quiet() {
    const bool nothing_due = products.ask<products::Purchases>(products::AskDue{}).purchases.empty();
    const bool all_counted = customers.ask<customers::Uncounted>(customers::AskUncounted{}).feedback.empty();
    const auto orders = purchases_of("Ada");
    return nothing_due && all_counted && orders.size() == 3 && orders.front().state != PurchaseState::due;
  }

  /// At every moment: who got nothing is not charged, and all units are somewhere.
  void check_money_and_goods() {
    std::uint64_t units = products.ask<products::ItemNow>(products::AskItem{lamp}).item.units;
    for (const char* who : {"Ada", "Poor"}) {
      for (const auto& purchase : purchases_of(who)) {
        const bool over = purchase.state == PurchaseState::declined || purchase.state == PurchaseState::expired;
        if (over && bank.has_charged(purchase)) FAIL(purchase.key << " came to nothing and is charged");
        const bool has = purchase.state == PurchaseState::paid || purchase.state == PurchaseState::done;
        if (has && !bank.has_charged(purchase)) FAIL(purchase.key << " is a gift");
        if (!over && purchase.lines.front().item == lamp) units += purchase.lines.front().units;
      }
    }
    if (units != kStock) FAIL("there are " << units << " lamps");
  }

  TimePoint at_{};
  std::vector<outbox::Outbox> outboxes_ = new_leader();
  std::uint64_t last_ticket_ = 0;
  int life_ = 0;  ///< of the driver
  bool mute_ = false;
  std::deque<Step> under_way_;
};

/// At the end everything that was charged is done and recorded once, and nothing else is.
void check_books(Market& market) {
  std::int64_t sum = 0;
  std::multiset<std::string> done;
  for (const auto& purchase : market.purchases_of("Ada")) {
    if (purchase.state != PurchaseState::done) continue;
    sum += purchase.total.minor;
    done.insert(purchase.key);
  }
  CHECK(market.bank.taken() == sum);
  std::multiset<std::string> recorded;
  for (const auto& purchase :
       market.customers.ask<customers::History>(customers::AskHistory{market.ada(), 0}).purchases)
    recorded.insert(purchase.key);
  CHECK(recorded == done);
  CHECK(market.purchases_of("Zoe").empty());
}

TEST_CASE("whoever drives purchases may die between any two steps: money, stock and orders stay right") {
  const int steps = Market().run(-1, Fate::lost);
  REQUIRE(steps > 20);
  for (const Fate fate : {Fate::lost, Fate::late}) {
    for (int step = 0; step < steps; ++step) {
      INFO("dies before step " << step << (fate == Fate::lost ? "" : ", and what it sent arrives late"));
      Market market;
      market.run(step, fate);
      check_books(market);
      CHECK(market.purchases_of("Ada").size() == 3);
      CHECK(market.bank.taken() == 300 + 700);
      CHECK(market.purchases_of("Poor").front().state == PurchaseState::declined);
      const auto lamp = market.products.ask<products::ItemNow>(products::AskItem{market.lamp}).item;
      CHECK(lamp.units == Market::kStock - 3);
      CHECK(lamp.thumbs_up == 1);
    }
  }
}

TEST_CASE("purchases whose charge nobody hears of are refunded, and their stock is back, whoever dies meanwhile") {
  const int more_than_reserved = static_cast<int>(products::kReserved / Market::kRound) + 4;
  Market first;
  first.mute_rounds = more_than_reserved;
  const int steps = first.run(-1, Fate::lost);
  for (const Fate fate : {Fate::lost, Fate::late}) {
    for (int step = 0; step < steps; step += 5) {
      INFO("dies before step " << step << (fate == Fate::lost ? "" : ", and what it sent arrives late"));
      Market market;
      market.mute_rounds = more_than_reserved;
      market.run(step, fate);
      check_books(market);
      const auto purchases = market.purchases_of("Ada");
      REQUIRE(purchases.size() == 3);
      CHECK(purchases[0].state == PurchaseState::done);  // the auction's order: its winner tried again
      CHECK(purchases[0].attempt == 2);
      CHECK(purchases[1].state == PurchaseState::expired);
      CHECK(purchases[2].state == PurchaseState::expired);
      CHECK(market.bank.taken() == 700);
      CHECK(market.products.ask<products::ItemNow>(products::AskItem{market.lamp}).item.units == Market::kStock);
    }
  }
}

TEST_CASE("a purchase whose refund fails keeps its stock and stays open until the refund succeeds") {
  using enum payment::Verdict;
  for (const auto verdict : {approved, declined, other_charge, bad_request, unavailable}) {
    INFO(words_for(verdict));
    Market market;
    market.mute_rounds = static_cast<int>(products::kReserved / Market::kRound) + 4;
    market.failing_rounds = market.mute_rounds + 10;
    market.bank.refunds_fail_with = verdict;
    market.run(-1, Fate::lost);
    check_books(market);
    CHECK(market.purchases_of("Ada").back().state == PurchaseState::expired);
    CHECK(market.bank.taken() == 700);
  }
}

TEST_CASE("a decline's reason is stored") {
  Market market;
  market.run(-1, Fate::lost);
  const auto found = market.products.ask<products::Declines>(products::AskDeclines{{"Poor", {}}, {"key-poor-1"}});
  REQUIRE(found.declines.size() == 1);
  CHECK(found.declines.front().reason == "insufficient funds");
}

TEST_CASE("a restored auction with another winner or price is paid once, whoever dies meanwhile") {
  using enum payment::Verdict;
  const std::vector<std::vector<Bank::Entry>> before_the_restore{
      {{approved, eur(900), "Ada"}},
      {{approved, eur(700), "Bea"}},
      {{declined, eur(900), "Ada"}, {approved, eur(900), "Ada"}},
      {{undone, eur(700), "Ada"}, {approved, eur(700), "Ada"}}};
  for (const auto& charges : before_the_restore) {
    const auto play = [&charges](int dies_before, Fate fate) {
      Market market;
      market.auctions["lot-1"].restored = true;
      for (std::size_t i = 0; i < charges.size(); ++i)
        market.bank.journal["auction:lot-1#" + std::to_string(i + 1)] = charges[i];
      market.bank.refunds_fail_with = declined;
      market.failing_rounds = 3;
      const int steps = market.run(dies_before, fate);
      check_books(market);
      CHECK(market.bank.taken() == 300 + 700);
      CHECK(market.pay_commands == 1);
      return steps;
    };
    const int steps = play(-1, Fate::lost);
    for (const Fate fate : {Fate::lost, Fate::late})
      for (int step = 0; step < steps; ++step) play(step, fate);
  }
}

TEST_CASE("a new auction that has the id of one lost in a restore is paid, and the lost one's charge stays") {
  Market market;
  market.bank.journal["auction:lot-1#1"] = {payment::Verdict::approved, eur(900), "Bea"};
  market.run(-1, Fate::lost);
  CHECK(market.purchases_of("Ada").front().state == PurchaseState::done);
  CHECK(market.pay_commands == 1);
  CHECK(market.bank.taken() == 300 + 700 + 900);
}

TEST_CASE("more purchases than one look reads are all driven, and what is over is forgotten") {
  Market market;
  for (int i = 0; i < 450; ++i) {
    const auto item = market.products
                          .expect<products::ItemNow>(products::RegisterItem{
                              {"Selma", {}}, "A chair", "Chairs", {}, products::Condition::used, eur(1), 1})
                          .item.id;
    market.products.expect<products::PurchaseNow>(
        products::Buy{{"Bea", {}}, "key-bea-" + std::to_string(i), {{item, 1, eur(1)}}});
  }
  market.run(-1, Fate::lost);
  CHECK(market.bank.taken() == 300 + 700 + 450);
}

}  // namespace
}  // namespace gavel::host

// The checkers of purchases fire on histories that are broken by hand.
#include "tests/sim/cluster/purchase_checks.hpp"

#include <catch2/catch.hpp>
#include <functional>

#include "tests/sim/checkers/violation.hpp"

namespace gavel::sim::purchase_checks_test {
namespace {

using payment::Verdict;
using shop::PurchaseState;

/// Ada buys two of the five units of item 1 for 200, step by step.
struct Deal {
  PaymentHouse::Journal journal;
  PurchaseChecks checks{journal};
  HeldPurchase purchase{1, "key-ada-1", "Ada", 200, PurchaseState::reserved, 1};
  HeldStock stock{5, 0};

  Deal() {
    checks.wished(purchase.key, purchase.buyer);
    checks.products_hold({{}, {{1, stock}}});
    stock = {3, 2};
    goes_on(PurchaseState::reserved);
  }
  void goes_on(PurchaseState state) {
    purchase.state = state;
    checks.products_hold({{purchase}, {{1, stock}}});
  }
  void charge(Verdict verdict, const std::string& key = "key-ada-1#1", std::int64_t amount = 200) {
    journal[key] = {verdict, "Ada", {amount, {}}};
    checks.check_charges();
  }
  void pay() {
    charge(Verdict::approved);
    goes_on(PurchaseState::paid);
  }
  void record() { checks.customers_hold({purchase}); }
};

void fires(const std::string& says, const std::function<void(Deal&)>& mistake) {
  INFO(says);
  Deal deal;
  try {
    mistake(deal);
  } catch (const Violation& violation) {
    INFO(violation.what());
    CHECK(violation.invariant == Invariant::books);
    CHECK(std::string(violation.what()).find(says) != std::string::npos);
    return;
  }
  FAIL_CHECK("no checker fires");
}

TEST_CASE("no checker fires on a purchase that is paid, recorded and done, nor on one that is declined") {
  Deal deal;
  deal.pay();
  deal.record();
  CHECK_FALSE(deal.checks.under_way().empty());
  deal.goes_on(PurchaseState::done);
  deal.checks.told("key-ada-1", PurchaseState::done);
  CHECK(deal.checks.under_way().empty());
  deal.checks.end();

  Deal other;
  other.charge(Verdict::declined);
  other.stock = {5, 0};
  other.goes_on(PurchaseState::declined);
  other.checks.end();
}

TEST_CASE("a checker fires where stock is created or lost") {
  fires("there were 5 units", [](Deal& deal) {
    deal.stock = {4, 2};
    deal.goes_on(PurchaseState::reserved);
  });
  fires("there were 5 units", [](Deal& deal) {
    deal.charge(Verdict::declined);
    deal.stock = {3, 0};
    deal.goes_on(PurchaseState::declined);
  });
  fires("there were 5 units", [](Deal& deal) {
    deal.stock = {-1, 6};
    deal.goes_on(PurchaseState::reserved);
  });
}

TEST_CASE("a checker fires where money is taken without goods, twice, or not at all") {
  fires("is not charged", [](Deal& deal) { deal.goes_on(PurchaseState::paid); });
  fires("charged twice", [](Deal& deal) {
    deal.pay();
    deal.charge(Verdict::approved, "key-ada-1#2");
  });
  fires("there is no such purchase", [](Deal& deal) { deal.charge(Verdict::approved, "key-ada-2#1"); });
  fires("costs 200", [](Deal& deal) { deal.charge(Verdict::approved, "key-ada-1#1", 100); });
  fires("is charged", [](Deal& deal) {
    deal.charge(Verdict::approved);
    deal.stock = {5, 0};
    deal.goes_on(PurchaseState::expired);
  });
  fires("may still be charged", [](Deal& deal) {
    deal.stock = {5, 0};
    deal.goes_on(PurchaseState::expired);
  });
}

TEST_CASE("a checker fires where an order is created, lost or changed") {
  fires("never asked for", [](Deal& deal) {
    deal.purchase.key = "key-ada-2";
    deal.purchase.number = 2;
    deal.checks.products_hold({{{1, "key-ada-1", "Ada", 200, PurchaseState::reserved, 1}, deal.purchase}, {}});
  });
  fires("is forgotten", [](Deal& deal) { deal.checks.products_hold({{}, {{1, deal.stock}}}); });
  fires("which is not paid", [](Deal& deal) { deal.record(); });
  fires("not recorded", [](Deal& deal) {
    deal.pay();
    deal.goes_on(PurchaseState::done);
  });
  fires("as another one", [](Deal& deal) {
    deal.pay();
    deal.purchase.total = 100;
    deal.record();
  });
  fires("recorded twice", [](Deal& deal) {
    deal.pay();
    deal.checks.customers_hold({deal.purchase, deal.purchase});
  });
  fires("have forgotten", [](Deal& deal) {
    deal.pay();
    deal.record();
    deal.checks.customers_hold({});
  });
  fires("becomes reserved", [](Deal& deal) {
    deal.pay();
    deal.record();
    deal.goes_on(PurchaseState::done);
    deal.goes_on(PurchaseState::reserved);
  });
}

TEST_CASE("a checker fires where a buyer is told what does not stay true") {
  fires("and then that it is declined", [](Deal& deal) {
    deal.checks.told("key-ada-1", PurchaseState::done);
    deal.checks.told("key-ada-1", PurchaseState::declined);
  });
  fires("there is none", [](Deal& deal) {
    deal.checks.told("key-ada-2", PurchaseState::done);
    deal.checks.end();
  });
  fires("and it is paid", [](Deal& deal) {
    deal.pay();
    deal.checks.told("key-ada-1", PurchaseState::done);
    deal.checks.end();
  });
  fires("in the end 200 were charged for goods of 0", [](Deal& deal) {
    deal.pay();
    deal.checks.end();
  });
}

}  // namespace
}  // namespace gavel::sim::purchase_checks_test

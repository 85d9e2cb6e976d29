// A marketplace that is played from a seed: sellers and buyers, a payment service, and drivers that carry purchases
// from group to group and may die between any two steps, so that a step is made twice, late, or by somebody else. Each
// command goes to the service and to the paper, and what differs is thrown.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "common/base/random.hpp"
#include "tests/property/shop_paper.hpp"
#include "tests/unit/node/shop/shop_driver.hpp"

namespace gavel::shop {

/// Charges at most once for each key, and never again after a refund.
class PaperPayments {
 public:
  struct Decision {
    products::Charge charge;
    Money amount;
  };
  std::map<std::string, Decision> decisions;

  products::Charge charge(const std::string& key, Money amount, bool approve) {
    return decisions
        .try_emplace(key, Decision{approve ? products::Charge::approved : products::Charge::declined, amount})
        .first->second.charge;
  }
  products::Charge refund(const std::string& key) {
    return (decisions[key] = Decision{products::Charge::undone, {}}).charge;
  }
};

/// One service beside its paper, and a second replica that applies the same later.
template <class Play, class Paper>
class Compared {
 public:
  Driver<Play> service;
  Paper paper;

  typename Play::Reply apply(WallTime now, const typename Play::Command& command, bool repeat);
  /// The sum is that of the rows, and another replica that applies the same comes to the same.
  void check() const;

 private:
  struct Applied {
    WallTime time;
    Bytes command;
    Bytes reply;
  };
  std::vector<Applied> applied_;
};

class World {
 public:
  explicit World(std::uint64_t seed);
  /// Throws a Violation if a service differs from the paper.
  void play();

 private:
  using Products = Compared<ProductsPlay, PaperProducts>;
  using Customers = Compared<CustomersPlay, PaperCustomers>;

  void step();
  void trade();
  void visit();
  void buy();
  void auction();
  void drive(bool may_die);
  void charge(const Purchase& purchase, bool may_die);
  void carry_feedback(bool may_die);
  void pass(Duration time);
  void meet_deadlines();
  void compare();
  void finish();
  void nothing_is_created_or_lost();

  products::Reply apply(const products::Command& command) {
    return products_.apply(now_, command, random_.chance(0.1));
  }
  customers::Reply apply(const customers::Command& command) {
    return customers_.apply(now_, command, random_.chance(0.1));
  }
  std::uint64_t below(std::int64_t most) { return static_cast<std::uint64_t>(random_.between(0, most - 1)); }
  std::string person();
  /// Somebody who is logged in, as a rule.
  Caller caller();
  /// Somebody with a session that may be new.
  Caller newcomer();
  std::uint64_t item() { return below(12) + 1; }
  /// One that they bought, as a rule.
  std::uint64_t item_of(const std::string& buyer);

  Random random_;
  WallTime now_{1'000'000'000};
  Products products_;
  Customers customers_;
  PaperPayments payments_;
  /// What sellers gave, for each item.
  std::map<std::uint64_t, std::int64_t> given_;
  /// Answers of the payment service that are still on their way, whoever asked for them.
  std::vector<products::Charged> late_;
  std::vector<products::Buy> bought_;
};

}  // namespace gavel::shop

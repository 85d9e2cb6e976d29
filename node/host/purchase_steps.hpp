// Which steps of purchases are due, by what the products' and the customers' groups say (node/shop/purchasing.hpp has
// the table): what to ask of the payment service, and what to propose in which group. The two states decide everything;
// what is remembered here only saves the time until somebody looks at them again, and may be lost at any moment. Each
// step may be said again, so whoever leads goes on where another one died. No I/O.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "common/wire/services/directory_records.hpp"
#include "common/wire/services/kinds.hpp"
#include "common/wire/shop/customers.hpp"
#include "common/wire/shop/products.hpp"
#include "node/host/payment_calls.hpp"
#include "node/host/proposals.hpp"

namespace gavel::host {

class PurchaseSteps {
 public:
  using About = Proposals::About;

  /// Asks a group's state, as this node has applied it. No answer: the group is not here now.
  using Ask = std::function<Bytes(BytesView question)>;
  struct Shop {
    Ask products;
    Ask customers;
  };

  /// A command to a group; `about` and `subject` name it until it is answered.
  struct Proposal {
    ServiceKind group{};
    About about{};
    std::uint64_t subject = 0;
    Bytes command;
  };
  struct Due {
    std::vector<PaymentCalls::Call> payments;
    std::vector<Proposal> proposals;
  };

  /// The winner of an auction may pay for so long after its end.
  static constexpr Duration kTimeToPay = std::chrono::hours(24 * 7);
  /// Somebody who has no account so long after the end gets no order.
  static constexpr Duration kAccountWait = std::chrono::minutes(1);
  /// A payment that is still due is asked for again after this: who was to ask may have had no room for it.
  static constexpr Duration kAskAgain = std::chrono::seconds(2);

  /// The products' state changed: what was bought since the last look.
  void look_at_new(TimePoint now, const Shop& shop, Due& due);
  /// Now and then: some of all that is due, in turn, and feedback that is not counted.
  void look_again(TimePoint now, const Shop& shop, Due& due);
  /// Auctions that ended with a winner who has an account become orders.
  void settle(WallTime time, const std::map<std::string, directory::Auction>& auctions, const Shop& shop, Due& due);

  /// The payment service answered. `level` is the feature level of the products' group.
  void on_payment(TimePoint now, const PaymentCalls::Outcome& outcome, Level level,
                  const std::map<std::string, directory::Auction>& auctions, Due& due);
  /// A group answered a proposal.
  void on_answer(TimePoint now, About about, std::uint64_t subject, BytesView reply, const Shop& shop, Due& due);

  /// Purchases that wait for the payment service, of those that were seen.
  bool anything_to_pay() const;

 private:
  struct Open {
    shop::Purchase purchase;  ///< as it was seen last
    Bytes charged;  ///< The command that reports the payment service's final answer in this state, once there is one.
    bool refunds_first = false;   ///< Its payment key holds the charge for a result that a restore discarded.
    bool recorded = false;        ///< the customers have it
    TimePoint ask_at = kLongAgo;  ///< the payment service
  };
  struct Counting {
    std::uint64_t subject = 0;
    customers::Feedback feedback;
    bool counted = false;  ///< the products have it
  };

  void see(TimePoint now, shop::Purchase purchase, Due& due);
  void drop(std::uint64_t number);
  void go_on(TimePoint now, Open& open, Due& due);
  void look_at(TimePoint now, std::uint64_t number, const Shop& shop, Due& due);
  void look_at_feedback(const Shop& shop, Due& due);
  static void go_on(const Counting& counting, Due& due);
  /// False: it is to be looked at again.
  bool is_settled(WallTime time, const directory::Auction& auction, const Shop& shop, Due& due) const;

  std::map<std::uint64_t, Open> open_;            ///< by the purchase's number
  std::map<std::string, std::uint64_t> charges_;  ///< their numbers, by the key of the charge
  std::uint64_t newest_ = 0;                      ///< the highest number that was seen
  std::uint64_t upto_ = 0;                        ///< where look_again() goes on
  std::vector<Counting> feedback_;
  std::uint64_t subjects_ = 0;  ///< of feedback, so far
  std::set<GroupId> settled_;   ///< auctions that need not be looked at any more
};

}  // namespace gavel::host

// A whole sale in the cluster: it is added, its catalogue comes in two parts, lots of all kinds end one after the other
// while people bid, the house corrects, bills and settles, and buyers pay. When the faults are over, the house ends and
// bills what is left.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "tests/sim/cluster/cluster_calls.hpp"
#include "tests/sim/cluster/payment_house.hpp"
#include "tests/sim/cluster/sale_checks.hpp"

namespace SQLite {
class Database;
}

namespace gavel::sim {

class ClusterSale {
 public:
  ClusterSale(ClusterWorld& world, ClusterCalls& calls);

  void begin() { tick(); }
  void heal() { payments_.heal(); }
  /// Empty when it is over, billed, and no payment is under way.
  std::string missing() const;
  /// Checks what every replica holds.
  void end() const;

 private:
  void tick();
  void add();
  void take_next_step();
  void bid(ClusterClient& client);
  void do_office_work(ClusterClient& client);
  sale::Command office_work();
  void send(ClusterClient& client, const sale::Command& command, const ClusterCalls::Then& then);
  std::vector<const sale::SaleBook*> books() const;
  GroupId ledger_group() const;
  std::vector<SQLite::Database*> ledgers() const;

  ClusterWorld& world_;
  ClusterCalls& calls_;
  Random random_;
  PaymentHouse payments_;
  GroupId group_;
  /// What the house does in order: each until it is answered.
  std::deque<sale::Command> steps_;
  int left_ = 300;
  int under_way_ = 0;
  sale::Amount last_cash_ = 100;  ///< Each payment has its own amount, because the ledger doubts an equal one.
  bool closes_ = false;
  std::map<std::string, sale::Kind> kinds_;
  std::map<std::string, sale::Amount> enough_;
  std::vector<AnsweredBid> answered_;
  /// The payments less the refunds that were accepted. Empty once the outcome of one is unknown.
  std::optional<sale::Amount> cash_ = 0;
};

}  // namespace gavel::sim

// Follows the notices to one bidder or to all, in one sale or in all. It subscribes to sales in which the bidder is
// registered, and polls the others. It never blocks, so a sale without a quorum does not delay the rest.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "client/remote/cluster.hpp"
#include "common/wire/sale/messages.hpp"

namespace gavel::cli {

class SaleNotices {
 public:
  static constexpr std::uint64_t kFromNowOn = UINT64_MAX;

  /// An empty `bidder` selects all bidders, and an empty `only` selects all sales.
  SaleNotices(Cluster& cluster, std::string bidder, std::string only = {}, std::uint64_t after = kFromNowOn)
      : cluster_(cluster), bidder_(std::move(bidder)), only_(std::move(only)), after_(after) {}
  ~SaleNotices();
  SaleNotices(const SaleNotices&) = delete;
  SaleNotices& operator=(const SaleNotices&) = delete;

  struct Page {
    std::string sale;
    ClusterResult<sale::Notices> notices;  ///< An error means that this user may not read them.
    bool follows_others = false;           ///< Set on the first such error after a successful read.
  };
  /// Sends the queries that are due, and returns the new pages. Call it after each turn of the connection.
  std::vector<Page> take();
  /// Makes the next take() poll all sales. Call it after the bidder registers or bids.
  void look_now() { round_at_ = kLongAgo; }
  const std::string& bidder() const { return bidder_; }

 private:
  struct Followed {
    GroupId group;
    std::uint64_t after = 0;
    bool due = true;
    std::optional<client::CallId> asking = {};
    Subscription watch = {};
    bool is_told = false;
  };
  void on_sales(const client::Outcome& outcome);
  void on_notices(const std::string& id, const client::Outcome& outcome);
  void let_go(Followed& followed);

  Cluster& cluster_;
  std::string bidder_;
  std::string only_;
  std::uint64_t after_;  ///< The notice number after which to start in a newly found sale.
  TimePoint round_at_ = kLongAgo;
  std::optional<client::CallId> listing_;
  std::map<std::string, Followed> followed_;
  std::vector<Page> come_;
};

}  // namespace gavel::cli

// Follows the notices to one bidder, or to all, in one sale or in every one. A sale in which the bidder is registered
// says when it has new ones; the others are asked now and then. Nothing here waits, so a sale without a majority holds
// nobody up.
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

  /// `bidder` empty: to everybody. `only` empty: in all sales.
  SaleNotices(Cluster& cluster, std::string bidder, std::string only = {}, std::uint64_t after = kFromNowOn)
      : cluster_(cluster), bidder_(std::move(bidder)), only_(std::move(only)), after_(after) {}
  ~SaleNotices();
  SaleNotices(const SaleNotices&) = delete;
  SaleNotices& operator=(const SaleNotices&) = delete;

  struct Page {
    std::string sale;
    ClusterResult<sale::Notices> notices;  ///< error: this user may not have them
    bool follows_others = false;           ///< such an error, after pages that came
  };
  /// Asks what is due, and returns what has come. To be called after each turn of the connection.
  std::vector<Page> take();
  /// The bidder has just taken part in a sale.
  void look_now() { round_at_ = kLongAgo; }
  const std::string& bidder() const { return bidder_; }

 private:
  struct Followed {
    GroupId group;
    std::uint64_t after = 0;
    bool due = true;
    std::optional<client::CallId> asking = {};
    std::optional<std::uint64_t> watch = {};
    bool is_told = false;
  };
  void on_sales(const client::Outcome& outcome);
  void on_notices(const std::string& id, const client::Outcome& outcome);
  void let_go(Followed& followed);

  Cluster& cluster_;
  std::string bidder_;
  std::string only_;
  std::uint64_t after_;  ///< where a sale begins that is not followed yet
  TimePoint round_at_ = kLongAgo;
  std::optional<client::CallId> listing_;
  std::map<std::string, Followed> followed_;
  std::vector<Page> come_;
};

}  // namespace gavel::cli

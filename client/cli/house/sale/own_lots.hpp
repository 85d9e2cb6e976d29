// The lots of one sale that the user has bid on. The standing follows from each lot's latest public state, so an event
// changes it without another read.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>

#include "client/remote/house/remote_sale.hpp"

namespace gavel::cli {

/// Whether the lot has not ended, and all of this bidder's bids on it are known to be voided.
bool has_only_voided_bids(Cluster& cluster, const std::string& bidder, const sale::MyLot& lot);

class OwnLots {
 public:
  /// Forgets everything if `bidder` is empty or the cluster refuses the read. That is not an error.
  ClusterResult<void> read(Cluster& cluster, RemoteSale& remote, const std::string& bidder);
  /// Call this for each event, which may show a bid that the user has placed elsewhere.
  void observe(const sale::LotView& lot);

  /// 0 if the user has none, or if it is not known.
  sale::Paddle paddle() const { return paddle_; }
  /// Whether the paddle is known to be the user's. They may have one from staff in addition to paddle().
  bool owns(sale::Paddle paddle) const { return paddle != 0 && paddles_.contains(paddle); }
  bool contains(const std::string& number) const { return lots_.contains(number); }
  /// The user's highest bid or maximum bid, or 0 if it is not known.
  sale::Amount highest(const std::string& number) const { return contains(number) ? lots_.at(number).highest : 0; }
  /// "leads", "outbid", "waits", "voided", "offered", "won" or "lost". Empty if the user has not bid on the lot.
  std::string standing(const sale::LotView& lot) const;
  /// The price of a second-chance offer is private, so it is absent unless the user may see it.
  std::optional<Money> price(const sale::LotView& lot) const;

 private:
  sale::Paddle paddle_ = 0;
  std::set<sale::Paddle> paddles_;
  std::map<std::string, sale::MyLot> lots_;
  std::set<std::string> voided_;
};

}  // namespace gavel::cli

// A workload that bids on the lots of a sale in turn, with amounts as in bidding.hpp. In a race for one lot, most bids
// arrive too late. Across hundreds of lots most are accepted, which costs more. With rising amounts, each client has
// its own lots, so that bids arrive in order and each one outbids another bidder.
#pragma once

#include "client/remote/house/remote_sale.hpp"
#include "tools/bench/load/bidding.hpp"

namespace gavel::bench {

/// Creates a sale with open lots numbered from 1, and registers the bidders that LotBidding uses.
directory::Sale make_sale(cli::Cluster& cluster, std::size_t lots, std::size_t bidders, const BiddingOptions& options,
                          Duration length);

class LotBidding final : public Work {
 public:
  LotBidding(const BiddingOptions& options, std::vector<GroupId> sales, std::size_t lots, std::size_t clients);

  Request next(std::size_t client) override;
  Judged judge(std::size_t client, const client::Outcome& outcome) override;

  /// The first sale, or one of its lots, has nearly as many bids as it can hold.
  bool is_nearly_full() const;
  void go_on_in(GroupId sale);
  std::size_t body_size() const { return body_size_; }
  /// Returns the number of replies with each verdict, and resets the counts.
  std::vector<std::uint64_t> take_verdicts();

 private:
  std::size_t next_lot(std::size_t client);

  Amounts amounts_;
  std::vector<GroupId> sales_;
  std::size_t lots_;
  bool maxima_;
  std::vector<sale::Command> bids_;   ///< One for each bidder.
  std::vector<sale::Amount> enough_;  ///< The minimum bids, by sale and then by lot.
  std::size_t turn_ = 0;
  std::vector<std::size_t> last_lot_;  ///< The last lot that each client bid on.
  sale::BidReply reply_;
  std::uint64_t recorded_ = 0;
  std::vector<std::uint64_t> verdicts_;
  Random random_{1};
  std::size_t body_size_ = 0;
};

}  // namespace gavel::bench

// Finds who holds a paddle. Clerks may call all of this.
#pragma once

#include <string>
#include <vector>

#include "client/remote/house/remote_sale.hpp"
#include "common/wire/people/person.hpp"

namespace gavel::staff {

struct Buyer {
  sale::BidderEntry entry = {};
  people::Person person = {};  ///< Its ID is 0 if the bidder has no record.

  /// The real name or the company, or else the name in the sale. An e-mail address replaces a generated account name.
  const std::string& name() const;
};

/// Leaves out the paddles that are free.
cli::ClusterResult<std::vector<Buyer>> with_records(cli::Cluster& cluster,
                                                    const std::vector<sale::BidderEntry>& entries);
/// All registered bidders, by paddle.
cli::ClusterResult<std::vector<Buyer>> list_buyers(cli::Cluster& cluster, cli::RemoteSale& sale);
/// By paddle, and each one once. The error names the paddles that are not registered.
cli::ClusterResult<std::vector<Buyer>> find_buyers(cli::Cluster& cluster, cli::RemoteSale& sale,
                                                   const std::vector<sale::Paddle>& paddles);
cli::ClusterResult<Buyer> find_buyer(cli::Cluster& cluster, cli::RemoteSale& sale, sale::Paddle paddle);

}  // namespace gavel::staff

// Registers people for a sale.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "client/house/office/people/person_import.hpp"
#include "client/house/staff/progress.hpp"
#include "client/remote/house/people_queries.hpp"
#include "client/remote/house/remote_sale.hpp"

namespace gavel::staff {

using cli::ClusterResult;

class Registrar {
 public:
  static ClusterResult<Registrar> open(cli::Cluster& cluster, cli::RemoteSale& sale);

  /// The sale's bidders when this object was created, by paddle.
  const std::vector<sale::BidderEntry>& bidders() const { return bidders_; }
  ClusterResult<void> check_free(sale::Paddle paddle) const;
  /// With `paddle` 0, the person keeps their paddle or gets the lowest free one. Returns their name and paddle.
  ClusterResult<sale::BidderEntry> add(const people::Person& person, sale::Paddle paddle,
                                       std::optional<sale::Amount> limit = {},
                                       const std::optional<sale::SeenPaddle>& seen = {});
  /// Registers the people of an import, once they are stored.
  ClusterResult<void> add_all(std::vector<office::PersonLine> lines, const Progress& progress = {});

 private:
  Registrar(cli::Cluster& cluster, cli::RemoteSale& sale) : cluster_(&cluster), sale_(&sale) {}

  ClusterResult<sale::Register> registration_for(const people::Person& person, sale::Paddle paddle) const;

  cli::Cluster* cluster_;
  cli::RemoteSale* sale_;
  std::vector<sale::BidderEntry> bidders_;
};

}  // namespace gavel::staff

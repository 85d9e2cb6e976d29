// Creates a sale, or copies an earlier one.
#pragma once

#include <string>

#include "client/house/files/file_client.hpp"
#include "client/remote/house/remote_sale.hpp"

namespace gavel::staff {

/// The terms that a new sale starts with. In another currency than theirs, the house's defaults lose their amounts.
cli::ClusterResult<sale::Terms> default_terms(cli::Cluster& cluster, std::optional<Currency> currency = {});

/// Checks the terms and adds the sale. Terms without a time zone get the cluster's.
cli::ClusterResult<cli::RemoteSale> add_sale(cli::Cluster& cluster, sale::Terms terms, bool draft,
                                             std::uint32_t replicas = 0);

struct SaleCopy {
  std::string original = {};
  std::string id = {};
  std::string title = {};
  bool with_unsold = false;  ///< Also moves the unsold lots. Repeating an interrupted copy then completes it.
};
/// Adds a draft with the terms of the original.
cli::ClusterResult<cli::RemoteSale> copy_sale(cli::Cluster& cluster, cli::FileClient& files, const SaleCopy& copy);

}  // namespace gavel::staff

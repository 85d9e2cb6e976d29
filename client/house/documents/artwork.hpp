// Fetches what a document shows besides its frozen contents: the house's name and logo, and photographs of lots.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "client/house/files/file_client.hpp"
#include "client/house/office/invoice.hpp"
#include "client/remote/cluster.hpp"

namespace gavel::documents {

/// Caches the profile and one sale's list of photographs for a few seconds. Every function blocks.
class Artwork {
 public:
  Artwork(cli::Cluster& cluster, cli::FileClient& files) : cluster_(cluster), files_(files) {}

  /// Empty if the house has no profile.
  cli::ClusterResult<office::Brand> brand();
  /// A photograph that cannot be read is left out, because the document is complete without it.
  cli::ClusterResult<office::PrintOptions> options_for(const ledger::Document& document);
  /// Reads the photographs of these documents in few requests, so that options_for() needs none. They stay in memory
  /// until the next call. Below Feature::paged_bids it does nothing, because billing must work during an upgrade.
  void read_ahead(const std::vector<ledger::Statement>& statements);

 private:
  /// By lot number.
  std::map<std::string, files::Hash> photographs_of(const ledger::Document& document);
  void list_photographs(const std::string& sale);

  cli::Cluster& cluster_;
  cli::FileClient& files_;
  office::Brand brand_;
  TimePoint brand_expires_ = kLongAgo;
  std::string sale_;
  GroupId sale_group_;
  std::map<std::string, files::Hash> photographs_;  ///< By lot number.
  TimePoint photographs_expire_ = kLongAgo;
  std::map<files::Hash, Bytes> read_ahead_;
};

}  // namespace gavel::documents

// Fetches what a document shows besides its frozen contents: the house's name and logo, and photographs of lots.
#pragma once

#include <map>
#include <string>

#include "client/files/file_client.hpp"
#include "client/office/invoice.hpp"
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

 private:
  void list_photographs(const std::string& sale);

  cli::Cluster& cluster_;
  cli::FileClient& files_;
  office::Brand brand_;
  TimePoint brand_expires_ = kLongAgo;
  std::string sale_;
  GroupId sale_group_;
  std::map<std::string, files::Hash> photographs_;  ///< By lot number.
  TimePoint photographs_expire_ = kLongAgo;
};

}  // namespace gavel::documents

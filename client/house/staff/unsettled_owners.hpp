// Finds whose lot each journal row of `unsettled lots` concerns. All rows of one lot get its current owner.
#pragma once

#include <map>
#include <string>
#include <tuple>
#include <vector>

#include "client/house/office/books/reports.hpp"
#include "client/remote/cluster.hpp"

namespace gavel::staff {

class UnsettledOwners {
 public:
  /// A sale, its lot and 0. In the shop, the sale is empty, and an invoice and its line number follow. A line of the
  /// shop's settlements has an empty invoice and the ID of its proceeds.
  using Key = std::tuple<std::string, std::string, std::uint64_t>;
  static Key key_of(const ledger::JournalRow& row);

  /// Add all documents in the order of issue, each page with its journal rows up to the report's day.
  void add(const office::Statements& page, const office::Journal& journal);
  /// Then read the owners of the lots that no settlement names.
  cli::ClusterResult<void> read_missing(cli::Cluster& cluster);
  office::LotOwner of(const Key& key) const;

 private:
  struct ShopLine {
    std::string description = {};
    std::uint64_t number = 0;
  };

  cli::ClusterResult<void> read_sale(cli::Cluster& cluster, const std::string& id);
  cli::ClusterResult<void> read_shop(cli::Cluster& cluster);

  std::map<Key, office::LotOwner> owners_;
  std::map<std::pair<std::string, std::string>, sale::Amount> open_;  ///< By sale and lot. No amount is 0.
  std::map<std::string, std::vector<ShopLine>> consigned_lines_;      ///< By the shop's invoice.
};

}  // namespace gavel::staff

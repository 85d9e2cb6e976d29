// Reads archived sales from the file store, and copies those into it that the nodes have not stored. That is the case
// if the store has lost a sale, or if no node that has the sale can reach the store.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "client/cli/backup/archive_file.hpp"
#include "client/cli/backup/house/needed_files.hpp"
#include "client/house/files/file_client.hpp"
#include "client/remote/node_answers.hpp"

namespace gavel::cli {

struct CheckedSaleArchive {
  wire::ArchivedGroup state;
  UnpackedGroup parts;
};

/// Every function throws Failure if the user interrupts it or lacks the operator key.
class ArchivedSales {
 public:
  /// `nodes` comes from survey_nodes().
  ArchivedSales(Cluster& cluster, std::vector<NodeAnswer> nodes, StoreReader& reader);

  /// Stores each archived sale that is missing or corrupt in the file store. Returns the reason for each failure.
  std::map<GroupId, std::string> store_missing();
  /// The state of an archived sale, from the file store or from a node. Throws Failure if neither has it.
  wire::ArchivedGroup read(const directory::Sale& sale);
  /// Adds the files of the stored sales to those that the running groups use.
  NeededFiles needed_with(const std::vector<files::Hash>& used);
  /// The sales that never reached the store, and that no node provides.
  std::vector<directory::Sale> lost() const;
  /// The sales that store_missing() found no copy of, except those whose lost pieces are given up.
  const std::vector<std::string>& unreadable() const { return unreadable_; }

 private:
  /// Returns nothing if every node has confirmed that it lacks the sale in that revision or a later one.
  std::optional<Bytes> copy_from_nodes(const directory::Sale& sale, std::uint64_t revision = 0) const;
  void store_if_missing(const directory::Sale& sale);
  void store(const directory::Sale& sale, BytesView bytes);
  files::Hash upload(BytesView contents);

  Cluster& cluster_;
  std::vector<NodeAnswer> nodes_;
  StoreReader& reader_;
  FileClient files_;
  bool is_in_bucket_ = false;
  std::vector<std::string> unreadable_;
  // Both are empty below feature level 4.
  std::vector<directory::Sale> sales_;
  std::map<GroupId, directory::StoredArchive> stored_;
};

std::string advice_on_lost_archive(const std::string& id);
/// The archived sales of which the file store has no record.
std::vector<directory::Sale> unstored_sales(const UnpackedDirectory& metadata);
/// Reads an archived sale from the files of a backup. Throws Failure.
CheckedSaleArchive archived_sale_in(const std::string& backup, const directory::StoredArchive& stored);

}  // namespace gavel::cli

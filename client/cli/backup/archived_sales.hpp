// Reads archived sales from the file store, and copies those into it that the nodes have not stored. That is the case
// if the store has lost a sale, or if no node that has the sale can reach the store.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "client/cli/backup/archive_file.hpp"
#include "client/files/file_client.hpp"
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
  ArchivedSales(Cluster& cluster, std::vector<NodeAnswer> nodes);

  /// Stores each archived sale that the file store lacks. Returns the reason for each that it could not store.
  std::map<GroupId, std::string> store_missing();
  /// The state of an archived sale, from the file store or from a node. Throws Failure if neither has it.
  wire::ArchivedGroup read(const directory::Sale& sale);
  /// The photographs and documents of the stored sales. If a sale's list of files cannot be read, this throws
  /// Failure, or adds the sale's ID to `unread` if that is given.
  std::set<files::Hash> files_in_use(std::vector<std::string>* unread = nullptr);

 private:
  /// Returns nothing if every node has confirmed that it lacks the sale.
  std::optional<Bytes> copy_from_nodes(const directory::Sale& sale) const;
  void store(const directory::Sale& sale);
  files::Hash upload(BytesView contents);
  Bytes download(const files::Hash& hash);

  Cluster& cluster_;
  std::vector<NodeAnswer> nodes_;
  FileClient files_;
  // Both are empty below feature level 4.
  std::vector<directory::Sale> sales_;
  std::map<GroupId, directory::StoredArchive> stored_;
};

/// The archived sales of which the file store has no record.
std::vector<directory::Sale> unstored_sales(const UnpackedDirectory& metadata);
/// Reads an archived sale from the files of a backup. Throws Failure.
CheckedSaleArchive archived_sale_in(const std::string& backup, const directory::StoredArchive& stored);

}  // namespace gavel::cli

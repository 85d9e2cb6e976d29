// Reads verified files from the file store. Earlier backups supply those that the store has lost.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "client/cli/backup/house/previous_backups.hpp"
#include "client/house/files/file_client.hpp"

namespace gavel::cli {

/// Returns contents that match the hash.
using ReadStoredFile = std::function<ClusterResult<Bytes>(const files::Hash&)>;

/// Whether a read failed because of that one file, and not because of the store or the cluster.
inline bool is_bad_file(const ClusterError& error) {
  return error.kind == ErrorKind::not_found || error.kind == ErrorKind::internal;
}

/// Every function throws Failure if the user interrupts it.
class StoreReader {
 public:
  /// Reads from a running cluster. `previous` names backups that have their files in a folder.
  explicit StoreReader(const Settings& settings, std::vector<std::string> previous = {});
  /// Reads without a cluster, and therefore neither lists nor repairs.
  StoreReader(ReadStoredFile from_store, std::vector<std::string> previous);

  /// The files in the store. Later reads take each unchanged one from a previous backup.
  std::set<files::Hash> list();
  /// The size of a listed file that need not be read. See PreviousBackups::is_unchanged.
  std::optional<std::uint64_t> size_if_unchanged(const files::Hash& hash) const;
  /// Announces that these files will be read in this order, so that several small ones can travel at once.
  void read_ahead(const std::set<files::Hash>& hashes);
  /// Reads a file that the house needs, and puts it back if the store has lost it.
  ClusterResult<Bytes> read(const files::Hash& hash) { return fetch(hash, true); }
  /// Never writes to the store, because a clean-up may have removed the file on purpose.
  ClusterResult<Bytes> read_unneeded(const files::Hash& hash) { return fetch(hash, false); }

  PreviousBackups& previous() { return previous_; }
  /// Set once the whole store has failed. Until the next list(), reads skip it, because each would take a timeout.
  const std::optional<ClusterError>& outage() const { return outage_; }

 private:
  class ReadAhead;

  ClusterResult<Bytes> fetch(const files::Hash& hash, bool repairs);
  void repair(const ClusterError& damage, BytesView contents);

  std::shared_ptr<FileClient> client_;
  std::shared_ptr<ReadAhead> ahead_;
  ReadStoredFile from_store_;
  PreviousBackups previous_;
  std::map<files::Hash, std::uint64_t> unchanged_sizes_;
  std::set<files::Hash> small_files_;
  std::optional<ClusterError> outage_;
  bool repair_has_failed_ = false;
};

}  // namespace gavel::cli

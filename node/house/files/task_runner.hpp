// Carries out the gateway's file tasks, one at a time. Each worker thread has a runner, which keeps its connections.
#pragma once

#include <atomic>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "node/host/file_task.hpp"
#include "node/house/files/sale_archives.hpp"
#include "node/house/files/store.hpp"
#include "node/house/files/uploads.hpp"

namespace gavel::files {

struct NodePaths {
  std::string data_directory;
  std::string s3_credentials;
};

class TaskRunner {
 public:
  TaskRunner(NodePaths paths, Uploads& uploads, const std::atomic<bool>& stop)
      : paths_(std::move(paths)), uploads_(uploads), stop_(stop) {}

  host::FileResult result_of(const host::FileTask& task);
  /// For tasks other than those for archives. Returns an encoded Response.
  Bytes run(const host::FileTask& task);
  Result<void> check(const Location& location);
  Result<void> add_reader(const Location& location, Uid node) { return store_at(location).add_reader(node); }
  /// The latest write that has failed since the previous call.
  std::optional<FailedWrite> take_failed_write() { return std::exchange(failed_write_, std::nullopt); }
  bool can_repeat(const FailedWrite& write) { return store_at(write.location).accepts(write); }

 private:
  Store store_at(const Location& location);
  Bytes remove(const host::FileTask& task, Store& store, const RemoveFile& file, bool dry_run);
  Bytes add_piece(const Location& location, const Piece& piece);
  Bytes finish(const host::FileTask& task, const Whole& whole);
  /// The upload consists of files of these sizes.
  Bytes restore(const host::FileTask& task, const Whole& whole, const std::vector<std::uint64_t>& sizes);
  Bytes put_all(Store& store, std::span<const Contents> files);
  Bytes find_lost(Store& store, const std::vector<Hash>& hashes);
  bool depends_on_this_machine(const host::FileTask& task);
  Bytes read(const Location& location, const Hash& hash, std::uint64_t offset);
  Bytes set_up_default(const host::FileTask& task) const;
  Result<Bytes> read_stored_archive(const host::FileTask& task);
  Result<host::OpenedArchive> load_archive(const host::FileTask& task);
  Result<host::OpenedArchive> store_archive(const host::FileTask& task);

  NodePaths paths_;
  Uploads& uploads_;
  const std::atomic<bool>& stop_;
  std::map<std::string, std::unique_ptr<Backend>> backends_;
  ArchivedFiles archived_;
  std::optional<FailedWrite> failed_write_;
};

}  // namespace gavel::files

// Puts, gets and lists the files of the cluster's file store, through a node that can reach the store. Every function
// blocks, and holds at most a few pieces of a file in memory. Use one FileClient for each thread.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "client/print/cluster_error.hpp"
#include "client/print/settings.hpp"
#include "common/wire/client_messages.hpp"
#include "common/wire/file_messages.hpp"

namespace gavel::cli {

/// The name that the store gives to a file with these contents.
files::Hash hash_of_file(BytesView contents);

class FileClient {
 public:
  /// Receives a file's pieces in order, with the size of the whole. Returning false cancels the download. The hash is
  /// verified after the last piece, so discard what you received if the download fails.
  using Sink = std::function<bool(BytesView piece, std::uint64_t size)>;
  /// While the files move, the cluster has two stores.
  enum class Store : bool { current, former };

  /// Connects on first use.
  explicit FileClient(const Settings& settings);
  ~FileClient();
  FileClient(const FileClient&) = delete;
  FileClient& operator=(const FileClient&) = delete;

  /// A web server makes the following requests for this visitor. Nothing: for the public.
  void act_for(std::optional<wire::Visitor> visitor);

  /// Returns once the file is durable. Requires the role seller or house where accounts are required.
  ClusterResult<files::Receipt> put(BytesView contents);

  /// Fails with `not_found` unless `owner` refers to the file and the caller may see it.
  ClusterResult<void> get(const files::Owner& owner, const files::Hash& hash, const Sink& sink);
  ClusterResult<Bytes> get(const files::Owner& owner, const files::Hash& hash);
  /// The same for many small files, in few requests. The cluster must have Feature::paged_bids.
  using FileVisitor = std::function<void(const files::Hash& hash, Bytes contents)>;
  ClusterResult<void> get_all(const files::Owner& owner, const std::vector<files::Hash>& hashes,
                              const FileVisitor& visit);
  /// The files that are missing or corrupt in the current store. A node reads them. Requires the role house.
  ClusterResult<std::vector<files::Hash>> lost_among(std::span<const files::Hash> hashes);

  // The rest is for operators.

  /// Gets any file, from either store.
  ClusterResult<void> get_any(const files::Hash& hash, const Sink& sink, Store first = Store::current);
  /// As put(), and needs no login.
  ClusterResult<files::Receipt> put_as_operator(BytesView contents);
  ClusterResult<void> restore(BytesView contents);
  /// Stores at most kMaxBatchFiles files, which follow each other in `contents`. The node syncs them together.
  ClusterResult<void> restore_batch(BytesView contents, std::vector<std::uint64_t> sizes);
  /// Every stored file, ordered by hash. Empty if the cluster has no store yet.
  ClusterResult<std::vector<files::Entry>> list(Store store = Store::current);
  /// The files that a group refers to, ascending. It reflects every command that was acknowledged before the call.
  ClusterResult<std::vector<files::Hash>> used_by(GroupId group);
  /// The files that any group refers to, ascending. It fails if one of them is unavailable.
  ClusterResult<std::vector<files::Hash>> used();
  /// Removes a file unless it was written again after it was listed. Returns whether it did.
  ClusterResult<bool> remove(const files::Entry& entry);
  /// Whether the node would remove the file.
  ClusterResult<bool> is_removable(const files::Entry& entry);
  /// For each file, a text such as "lot winter/7". It is empty if the cluster cannot tell.
  std::vector<std::string> users_of(const std::vector<files::Hash>& hashes);
  /// Makes the former store refuse further uploads.
  /// Returns false if the store stays open, because the original of a copied data directory may use it.
  ClusterResult<bool> close_former();

 private:
  class Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace gavel::cli

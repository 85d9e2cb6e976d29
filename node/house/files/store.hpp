// The rules of a file store, whatever its backend. A store contains:
//
//   gavel-store           the store's ID, its cluster, and whether it accepts uploads
//   taken-over            written when the store passed to another cluster, such as a restored one
//   kept/files/ab/abcd... a marker for each file that moved here from before a take-over of its former store
//   files/ab/abcd...      each file, named by its hash
//   readers/UID           a marker for each node that has found a directory, with the path that it used
//   removing/abcd...-N    a marker for each removal in progress
//
// S3 has no conditional delete, so an upload and a removal of the same file exclude each other with markers. A removal
// writes its marker, and then checks that the file is old. An upload writes the file, and then checks that there is no
// marker and that the file still exists. At least one of the two sees the other.
#pragma once

#include <optional>
#include <span>
#include <string>

#include "node/house/files/backend.hpp"

namespace gavel::files {

/// A marker that is older belongs to a node that died. A removal gives up long before that.
inline constexpr Duration kMarkerLifetime = std::chrono::minutes(10);

/// A file that could not be written to a store.
struct FailedWrite {
  Location location;
  Hash hash;
  std::uint64_t size = 0;
  std::string reason;
};

class Store {
 public:
  /// put() records its failure in `failed_write`.
  Store(Backend& backend, Location location, std::optional<FailedWrite>* failed_write = nullptr)
      : backend_(backend), location_(std::move(location)), failed_write_(failed_write) {}

  /// Sets the store up for this cluster, tests that it can be written, and returns the location with its ID.
  Result<Location> prepare(ClusterId cluster, bool take_over);
  /// Fails with ErrorCode::not_found if the cluster's store is not at this address, as seen from this machine.
  Result<void> check();
  Result<void> close();
  /// Records that this node has found the store. Other nodes can then tell that they share it.
  Result<void> add_reader(Uid node);
  bool has_reader(Uid node);
  /// Whether the store was set up so recently that some nodes may not have looked for it yet.
  bool is_new();

  /// True: the file is durable, and stays for at least kMinAgeToRemove. False: a removal interfered, so try again.
  Result<bool> put(const Contents& contents) { return put_all({&contents, 1}); }
  /// The same for at least one file.
  Result<bool> put_all(std::span<const Contents> files);
  /// Whether that write would now succeed. It writes and removes an object beside the file.
  bool accepts(const FailedWrite& write);
  Result<FilePiece> read(const Hash& hash, std::uint64_t offset);
  Result<FileList> list(const Hash& after);
  /// Whether the file must stay although no group refers to it. A restored cluster has forgotten the later documents
  /// and archives, so this holds for every PDF, and for every file from before a take-over.
  Result<bool> protects(const Hash& hash);
  /// Whether the file is from before a take-over of this store or of a former one.
  Result<bool> is_inherited(const Hash& hash);
  /// Marks a file as inherited.
  Result<void> keep(const Hash& hash);
  /// Reads the whole file. False: it is missing, or does not match its hash.
  Result<bool> is_intact(const Hash& hash);
  /// Returns whether it removed the file.
  Result<bool> remove(const Hash& hash, WallTime written);

 private:
  struct Label {
    std::string id;
    std::string cluster;
    bool open = false;
  };
  Result<Label> read_label();
  Result<Label> own_label();
  Result<void> write_label(const Label& label);
  /// Whether no removal has interfered with a file that was just written.
  Result<bool> has_survived(const Contents& contents);

  Backend& backend_;
  Location location_;
  std::optional<FailedWrite>* failed_write_;
};

}  // namespace gavel::files

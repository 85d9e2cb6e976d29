// A backup or an archive as a file: written whole or not at all, read with whatever is wrong with it named, and its
// states taken apart by the very services that made them.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "common/wire/archive.hpp"
#include "common/wire/archive_stream.hpp"
#include "common/wire/services/auction.hpp"
#include "common/wire/services/directory.hpp"
#include "node/sale/sale_service.hpp"

namespace gavel::cli {

/// Throws Failure: not_found if there is no such file, internal if it is damaged, usage if it is none.
wire::Archive read_archive(const std::string& file);
/// Where an archive named so goes: a file of its own or one that it replaces, through a link if it is one. Throws
/// Failure{usage} for a device, a directory, or a place that there is not: nothing else may be replaced by a file.
std::string place_for_archive(const std::string& named);
/// Through a temporary file beside it, synced before it takes the name. Throws Failure{internal}.
void write_archive(const std::string& file, const wire::Archive& archive);

/// The same as it comes, for an archive with databases. Without finish() there is no trace of it.
class ArchiveFile {
 public:
  explicit ArchiveFile(std::string file);
  ~ArchiveFile();
  ArchiveFile(const ArchiveFile&) = delete;
  ArchiveFile& operator=(const ArchiveFile&) = delete;

  void begin(const std::string& cluster, WallTime made) { check(writer_.begin(cluster, made)); }
  void add(const wire::ArchivedGroup& group) { check(writer_.add(group)); }
  void add_piece(BytesView piece) { check(writer_.add_piece(piece)); }
  /// Where it stands, and back to there.
  wire::ArchiveWriter mark() const { return writer_; }
  void go_back(const wire::ArchiveWriter& mark);
  void finish();
  /// With all of it at once, instead of what is written above.
  void finish(BytesView whole);
  /// Tells whether writing to the local file has failed, which no other source of the data can remedy.
  bool has_failed() const { return failed_; }

 private:
  void write(BytesView bytes);
  static void check(const Result<void>& written);
  [[noreturn]] void fail(const std::string& what);

  std::string file_;
  std::string temporary_;
  int fd_ = -1;
  bool failed_ = false;
  wire::ArchiveWriter writer_;
};

struct UnpackedAuction {
  auction::Terms terms;
  std::vector<auction::BidRecord> bids;
  std::optional<auction::Outcome> outcome;
};
struct UnpackedDirectory {
  std::vector<directory::NodeRecord> nodes;
  std::vector<directory::Item> items;
  std::vector<directory::Auction> auctions;
  std::vector<directory::StandingGroup> standing;
  std::vector<directory::Sale> sales = {};
};
struct UnpackedRooms {
  std::size_t rooms = 0;
  std::size_t present = 0;  ///< in all of them
  std::size_t lines = 0;    ///< that are kept
};
struct UnpackedLikes {
  std::size_t things = 0;
  /// Of all likes; at most what 64 bits hold.
  std::uint64_t total = 0;
};
struct UnpackedDatabase {
  std::string service;     ///< "shop/products"
  std::uint64_t size = 0;  ///< in bytes; 0: the archive holds only which state of the database the group was at
};
/// A group of an archive. An auction's audit chain holds, or else there is an error.
struct UnpackedGroup {
  GroupId group;
  Slot slot;
  WallTime stamp;  ///< of the entry at the slot
  Digest digest;   ///< as every replica has it at that slot
  std::optional<UnpackedAuction> auction;
  std::optional<UnpackedDirectory> directory;
  std::optional<UnpackedRooms> rooms;
  std::optional<UnpackedLikes> likes;
  std::optional<UnpackedDatabase> database;
  std::shared_ptr<const sale::SaleService> sale = {};

  /// "directory", "lobby", "likes", "shop/products", "shop/customers", or the id of the auction or sale.
  std::string title() const;
};
/// Error: in words, to be put after the file's name.
Result<UnpackedGroup> take_apart(const wire::ArchivedGroup& group);

}  // namespace gavel::cli

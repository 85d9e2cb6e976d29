// The groups of a backup or an archive, read by the same services that wrote them.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "common/wire/archive.hpp"
#include "common/wire/services/auction.hpp"
#include "common/wire/services/directory.hpp"
#include "common/wire/services/stored_archives.hpp"
#include "node/house/sale/sale_service.hpp"

namespace gavel::survivor {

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
  std::vector<Uid> voters = {};  ///< The nodes that should vote in the metadata group and the built-in groups.
  files::Setting file_store = {};
  std::map<GroupId, directory::StoredArchive> archives = {};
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
  std::vector<files::Hash> files = {};  ///< The stored files that a sale or the metadata refers to.

  /// "directory", "lobby", "likes", "shop/products", "shop/customers", or the id of the auction or sale.
  std::string title() const;
};
/// Error: in words, to be put after the file's name.
Result<UnpackedGroup> take_apart(const wire::ArchivedGroup& group);

}  // namespace gavel::survivor

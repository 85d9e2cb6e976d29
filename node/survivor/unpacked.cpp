#include "node/survivor/unpacked.hpp"

#include <algorithm>
#include <limits>

#include "common/order/applier.hpp"
#include "common/wire/services/kinds.hpp"
#include "node/auction/floor.hpp"
#include "node/directory/directory_service.hpp"
#include "node/likes/likes_service.hpp"
#include "node/rooms/rooms.hpp"
#include "node/services/records.hpp"

namespace gavel::survivor {
namespace {

Result<Digest> read_auction(BytesView machine, UnpackedGroup& out) {
  const auto service = FloorService::read(machine);
  if (!service) return tl::unexpected<Error>(service.error());
  const auto& book = service->book();
  out.auction = UnpackedAuction{book.terms(), book.bids().all(), book.outcome()};
  return service->digest();
}

Result<Digest> read_sale(BytesView machine, UnpackedGroup& out) {
  auto service = sale::SaleService::read(machine);
  if (!service) return tl::unexpected<Error>(service.error());
  out.sale = std::make_shared<sale::SaleService>(*std::move(service));
  out.sale->for_each_file([&out](const files::Hash& hash) { out.files.push_back(hash); });
  return out.sale->digest();
}

Result<Digest> read_directory(BytesView machine, UnpackedGroup& out) {
  DirectoryService service;
  if (auto restored = service.restore(machine); !restored) return tl::unexpected<Error>(restored.error());
  UnpackedDirectory& unpacked = out.directory.emplace();
  for (const auto& [uid, node] : service.nodes()) unpacked.nodes.push_back(node);
  for (const auto& [id, item] : service.items()) unpacked.items.push_back(item);
  for (const auto& [id, auction] : service.auctions()) unpacked.auctions.push_back(auction);
  for (const auto& [id, one] : service.state().sales) unpacked.sales.push_back(one);
  unpacked.file_store = service.state().file_store;
  unpacked.archives = service.state().archives;
  service.for_each_file([&out](const files::Hash& hash) { out.files.push_back(hash); });
  unpacked.voters = service.voters_wanted();
  const auto asked = wire::decode_any<directory::Answer>(
      service.query(wire::encode_any(directory::Question(directory::AskStanding{}))));
  if (const auto* open = asked ? std::get_if<directory::Standing>(&*asked) : nullptr) unpacked.standing = open->groups;
  return service.digest();
}

Result<Digest> read_rooms(BytesView machine, UnpackedGroup& out) {
  RoomsService service;
  if (auto restored = service.restore(machine); !restored) return tl::unexpected<Error>(restored.error());
  UnpackedRooms& unpacked = out.rooms.emplace();
  unpacked.rooms = service.rooms().size();
  for (const auto& [name, room] : service.rooms()) {
    unpacked.present += room.book().members.size();
    unpacked.lines += room.book().lines.kept().size();
  }
  return service.digest();
}

Result<Digest> read_likes(BytesView machine, UnpackedGroup& out) {
  LikesService service;
  if (auto restored = service.restore(machine); !restored) return tl::unexpected<Error>(restored.error());
  UnpackedLikes& unpacked = out.likes.emplace();
  unpacked.things = service.totals().size();
  for (const auto& [thing, total] : service.totals())
    unpacked.total += std::min(total, std::numeric_limits<std::uint64_t>::max() - unpacked.total);
  return service.digest();
}

/// Its snapshot names a state of the database, and what it says is all that its digest is of.
Result<Digest> read_database(const wire::SnapshotRecord& snapshot, BytesView machine, std::uint64_t size,
                             UnpackedGroup& out) {
  for (const auto& service : kStandingServices)
    if (static_cast<std::uint16_t>(service.kind) == snapshot.service)
      out.database = UnpackedDatabase{std::string(service.name), size};
  return digest_of(machine);
}

Result<Digest> read_service(const wire::SnapshotRecord& snapshot, BytesView machine, std::uint64_t database,
                            UnpackedGroup& out) {
  if (out.group == kDirectoryGroup) return read_directory(machine, out);
  switch (static_cast<ServiceKind>(snapshot.service)) {
    case ServiceKind::auction:
      return read_auction(machine, out);
    case ServiceKind::sale:
      return read_sale(machine, out);
    case ServiceKind::lobby:
      return read_rooms(machine, out);
    case ServiceKind::likes:
      return read_likes(machine, out);
    case ServiceKind::products:
    case ServiceKind::customers:
    case ServiceKind::people:
    case ServiceKind::ledger:
      return read_database(snapshot, machine, database, out);
    case ServiceKind::directory:
      break;
  }
  return fail("unknown service type " + std::to_string(snapshot.service) + "; use a newer version of gavel");
}

}  // namespace

std::string UnpackedGroup::title() const {
  if (directory) return "directory";
  if (rooms) return "lobby";
  if (likes) return "likes";
  if (sale) return sale->book().terms().sale;
  if (database) return database->service;
  return auction ? auction->terms.auction : "group " + std::to_string(group.value);
}

Result<UnpackedGroup> take_apart(const wire::ArchivedGroup& group) {
  const auto snapshot = wire::snapshot_in(group);
  if (!snapshot) return tl::unexpected<Error>(snapshot.error());
  UnpackedGroup out;
  out.group = group.group;
  out.slot = group.slot;
  out.stamp = snapshot->stamp;
  const auto named = [&](const std::string& what) {
    return fail("group " + std::to_string(group.group.value) + ": " + what);
  };
  const auto state = wire::decode<order::AppliedState>(*snapshot->state.joined());
  if (!state) return named(state.error().message);
  const auto machine = read_service(*snapshot, *state->machine.joined(), group.database, out);
  if (!machine) return named(machine.error().message);
  out.digest = order::digest_of_applied(state->chain, *machine);
  return out;
}

}  // namespace gavel::survivor

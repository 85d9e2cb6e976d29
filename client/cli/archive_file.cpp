#include "client/cli/archive_file.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <limits>
#include <utility>

#include "client/print/failure.hpp"
#include "common/order/applier.hpp"
#include "common/wire/services/kinds.hpp"
#include "node/services/directory_service.hpp"
#include "node/services/floor.hpp"
#include "node/services/likes_service.hpp"
#include "node/services/records.hpp"
#include "node/services/rooms.hpp"

namespace gavel::cli {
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
      return read_database(snapshot, machine, database, out);
    case ServiceKind::directory:
      break;
  }
  return fail("unknown service type " + std::to_string(snapshot.service) + "; use a newer version of gavel");
}

/// Separates a path that leads to no readable file from a machine that lacks resources or fails.
bool is_about_path(int cause) {
  return cause == ENOENT || cause == ENOTDIR || cause == ELOOP || cause == ENAMETOOLONG || cause == EACCES;
}

bool write_all(int fd, BytesView bytes) {
  while (!bytes.empty()) {
    const auto count = ::write(fd, bytes.data(), bytes.size());
    if (count < 0 && errno == EINTR) continue;
    if (count <= 0) return false;
    bytes.remove_prefix(static_cast<std::size_t>(count));
  }
  return true;
}

}  // namespace

wire::Archive read_archive(const std::string& file) {
  std::error_code ignored;
  if (std::filesystem::is_directory(file, ignored))
    fail_with(Exit::not_found, "cannot read '" + file + "': it is a directory; specify a backup file");
  std::ifstream in(file, std::ios::binary);
  if (!in) {
    const int cause = errno;
    fail_with(is_about_path(cause) ? Exit::not_found : Exit::internal,
              "cannot read '" + file + "': " + std::strerror(cause));
  }
  auto archive = wire::read_archive([&](std::size_t most) {
    Bytes next(most, '\0');
    in.read(next.data(), static_cast<std::streamsize>(most));
    if (in.bad()) fail_with(Exit::internal, "cannot read '" + file + "': " + std::strerror(errno));
    next.resize(static_cast<std::size_t>(in.gcount()));
    return Result<Bytes>(std::move(next));
  });
  if (!archive) fail_with(Exit::internal, file + ": " + archive.error().message);
  return *std::move(archive);
}

std::string place_for_archive(const std::string& named) {
  namespace fs = std::filesystem;
  std::error_code error;
  if (named.empty()) fail_with(Exit::usage, "--to is empty; specify a file, e.g. --to backup.gavel");
  const bool is_link = fs::is_symlink(named, error);
  error.clear();  // there being nothing yet is none
  const fs::path file = is_link ? fs::canonical(named, error) : fs::path(named);
  if (error) fail_with(Exit::usage, "cannot write to '" + named + "': the symbolic link is broken: " + error.message());
  const auto status = fs::status(file, error);
  if (fs::exists(status) && !fs::is_regular_file(status))
    fail_with(Exit::usage, "cannot write to '" + named + "': it is not a regular file; choose another path");
  if (const auto parent = file.parent_path(); !parent.empty() && !fs::is_directory(parent, error))
    fail_with(Exit::usage, "cannot create '" + named + "': directory '" + parent.string() + "' does not exist");
  return file.string();
}

void write_archive(const std::string& file, const wire::Archive& archive) {
  ArchiveFile(file).finish(wire::pack(archive));
}

ArchiveFile::ArchiveFile(std::string file)
    : file_(std::move(file)),
      temporary_(file_ + ".new-" + std::to_string(::getpid())),
      fd_(::open(temporary_.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0640)),
      writer_([this](BytesView bytes) {
        write(bytes);
        return Result<void>();
      }) {
  if (fd_ < 0) fail("cannot create " + temporary_);
}

ArchiveFile::~ArchiveFile() {
  if (fd_ < 0) return;
  ::close(fd_);
  ::unlink(temporary_.c_str());
}

void ArchiveFile::fail(const std::string& what) {
  const std::string cause = std::strerror(errno);
  failed_ = true;
  fail_with(Exit::internal, what + ": " + cause + "; check the free space and the permissions there, then retry");
}

void ArchiveFile::check(const Result<void>& written) {
  if (!written) fail_with(Exit::internal, written.error().message);
}

void ArchiveFile::write(BytesView bytes) {
  if (!write_all(fd_, bytes)) fail("cannot write " + temporary_);
}

void ArchiveFile::go_back(const wire::ArchiveWriter& mark) {
  const auto size = static_cast<::off_t>(mark.written());
  if (::ftruncate(fd_, size) != 0 || ::lseek(fd_, size, SEEK_SET) != size) fail("cannot write " + temporary_);
  writer_ = mark;
}

void ArchiveFile::finish() {
  check(writer_.end());
  finish({});
}

void ArchiveFile::finish(BytesView whole) {
  write(whole);
  if (::fsync(fd_) != 0) fail("cannot write " + temporary_);
  if (std::rename(temporary_.c_str(), file_.c_str()) != 0) fail("cannot create " + file_);
  ::close(std::exchange(fd_, -1));
  const auto parent = std::filesystem::path(file_).parent_path();
  const int directory = ::open(parent.empty() ? "." : parent.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  const bool synced = directory >= 0 && ::fsync(directory) == 0;
  const std::string why = std::strerror(errno);
  if (directory >= 0) ::close(directory);
  if (!synced)
    fail_with(Exit::internal,
              file_ + " was written, but may not survive a power failure: cannot sync its directory: " + why);
}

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

}  // namespace gavel::cli

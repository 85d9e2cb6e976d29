// Files of group states: whole ones are read back, and no others.
#include <algorithm>
#include <catch2/catch.hpp>

#include "common/wire/archive.hpp"
#include "common/wire/archive_stream.hpp"
#include "common/wire/codec.hpp"

namespace gavel::wire {
namespace {

Archive some() {
  Archive archive{"house", WallTime{1'700'000'000'000'000}, {}};
  for (const std::uint64_t group : {1, 7}) {
    SnapshotRecord snapshot;
    snapshot.slot = Slot{group * 10};
    snapshot.config.voters = {Uid{3}};
    snapshot.service = 2;
    snapshot.state = Bytes(group * 50, 's');
    archive.groups.push_back({GroupId{group}, snapshot.slot, share(encode(snapshot))});
  }
  return archive;
}

TEST_CASE("an archive is read back as it was written") {
  const auto read = unpack_archive(pack(some()));
  REQUIRE(read);
  CHECK(read->cluster == "house");
  CHECK(read->made == WallTime{1'700'000'000'000'000});
  REQUIRE(read->groups.size() == 2);
  REQUIRE(read->find(GroupId{7}));
  CHECK_FALSE(read->find(GroupId{8}));
  const auto snapshot = snapshot_in(*read->find(GroupId{7}));
  REQUIRE(snapshot);
  CHECK(snapshot->state == Bytes(350, 's'));
  CHECK(unpack_archive(pack(Archive{"empty", {}, {}}))->groups.empty());
}

TEST_CASE("writing an archive does not copy a group's state") {
  const ArchivedGroup group = some().groups.front();
  bool shared = false;
  ArchiveWriter writer([&](BytesView bytes) {
    shared = shared || bytes.data() == group.state->data();
    return Result<void>();
  });
  REQUIRE(writer.add(group));
  CHECK(shared);
}

TEST_CASE("an archive that was cut short anywhere is told from a whole one") {
  const Bytes file = pack(some());
  for (std::size_t length = 0; length < file.size(); ++length)
    REQUIRE_FALSE(unpack_archive(BytesView(file).substr(0, length)).has_value());
  CHECK_FALSE(unpack_archive(file + "x").has_value());
}

TEST_CASE("an archive of which any bit was flipped is told from a whole one") {
  const Bytes file = pack(some());
  for (std::size_t at = 0; at < file.size(); ++at) {
    Bytes changed = file;
    changed[at] = static_cast<char>(changed[at] ^ (1 << (at % 8)));
    REQUIRE_FALSE(unpack_archive(changed).has_value());
  }
}

TEST_CASE("what is wrong with an archive is said in words") {
  CHECK(unpack_archive("a letter to my aunt").error().message == "is not a Gavel backup or archive");
  Bytes file = pack(some());
  file[file.size() - 100] = static_cast<char>(file[file.size() - 100] ^ 1);
  CHECK(unpack_archive(file).error().message == "is corrupt: the state of group 7 has changed");
  CHECK(unpack_archive(BytesView(file).substr(0, 100)).error().message.starts_with("is corrupt: it ends within"));
  auto other = some();
  other.groups[0].slot = Slot{11};
  CHECK(snapshot_in(other.groups[0]).error().message ==
        "is corrupt: the state of group 1 belongs to another log index");
}

// Databases: a small one, and one of three pieces, of which the last is short.
constexpr std::size_t kLarge = 2 * kDatabasePiece + 100;

Bytes database_of(std::size_t size) {
  Bytes bytes(size, '\0');
  for (std::size_t i = 0; i < size; ++i) bytes[i] = static_cast<char>(i * 7 + i / kDatabasePiece);
  return bytes;
}

void add(ArchiveWriter& writer, ArchivedGroup group, const Bytes& database) {
  group.database = database.size();
  REQUIRE(writer.add(group));
  for (std::size_t at = 0; at < database.size(); at += kDatabasePiece)
    REQUIRE(writer.add_piece(BytesView(database).substr(at, kDatabasePiece)));
}

Bytes with_databases(std::size_t size = kLarge) {
  Bytes out;
  ArchiveWriter writer([&out](BytesView bytes) {
    out += bytes;
    return Result<void>();
  });
  const auto archive = some();
  REQUIRE(writer.begin(archive.cluster, archive.made));
  add(writer, archive.groups[1], database_of(size));
  const auto before = writer;
  add(writer, archive.groups[0], database_of(7));  // from a node that dies
  out.resize(before.written());
  writer = before;
  add(writer, archive.groups[0], {});
  REQUIRE(writer.end());
  REQUIRE(writer.written() == out.size());
  return out;
}

Result<Archive> read(BytesView file, const TakePiece& take) {
  return read_archive(
      [&file](std::size_t most) -> Result<Bytes> {
        Bytes next(file.substr(0, std::min<std::size_t>(most, 1000)));
        file.remove_prefix(next.size());
        return next;
      },
      take);
}

TEST_CASE("an archive's databases come in pieces, and its groups in the order in which they were written") {
  Bytes database;
  const auto archive = read(with_databases(), [&](const auto& group, std::uint64_t offset, BytesView piece) {
    CHECK(group.group == GroupId{7});
    CHECK(group.database == kLarge);
    CHECK(offset == database.size());
    database += piece;
    return Result<void>();
  });
  REQUIRE(archive);
  CHECK(archive->cluster == "house");
  REQUIRE(archive->groups.size() == 2);
  CHECK(archive->groups[0].group == GroupId{7});
  CHECK(archive->groups[1].database == 0);
  CHECK((database == database_of(kLarge)));
  CHECK(snapshot_in(archive->groups[0]));
}

TEST_CASE("pieces of a database that have changed are named, and none after them is taken") {
  Bytes file = with_databases();
  const auto at = file.find(BytesView(database_of(kLarge)).substr(0, 64));
  REQUIRE(at != Bytes::npos);
  file[at + kDatabasePiece + 8 + 5] ^= 1;
  file[at + 2 * (kDatabasePiece + 8) + 5] ^= 1;
  std::size_t taken = 0;
  const auto archive = read(file, [&taken](const auto&, std::uint64_t, BytesView) {
    ++taken;
    return Result<void>();
  });
  REQUIRE_FALSE(archive);
  CHECK(archive.error().message == "is corrupt: the database of group 7 has changed in pieces 2, 3 of 3");
  CHECK(taken == 1);
}

TEST_CASE("whoever cannot take a piece ends the reading, and is heard") {
  const auto archive = read(
      with_databases(), [](const auto&, std::uint64_t, BytesView) -> Result<void> { return fail("the disk is full"); });
  CHECK(archive.error().message == "the disk is full");
}

TEST_CASE("an archive with databases that was cut short, or of which any bit was flipped, is told from a whole one") {
  const Bytes file = with_databases(50);
  REQUIRE(unpack_archive(file));
  for (std::size_t at = 0; at < file.size(); ++at) {
    REQUIRE_FALSE(unpack_archive(BytesView(file).substr(0, at)).has_value());
    Bytes changed = file;
    changed[at] = static_cast<char>(changed[at] ^ (1 << (at % 8)));
    REQUIRE_FALSE(unpack_archive(changed).has_value());
  }
  CHECK_FALSE(unpack_archive(file + "x").has_value());
}

}  // namespace
}  // namespace gavel::wire

#include "common/wire/archive.hpp"

#include <algorithm>
#include <limits>
#include <utility>

#include "common/base/check.hpp"
#include "common/base/digest.hpp"
#include "common/base/print.hpp"
#include "common/wire/archive_records.hpp"
#include "common/wire/archive_stream.hpp"
#include "common/wire/codec.hpp"

namespace gavel::wire {

Bytes archive::number(std::uint64_t value, std::size_t bytes) {
  Bytes out;
  for (std::size_t i = 0; i < bytes; ++i) out += static_cast<char>((value >> (8 * i)) & 0xffU);
  return out;
}

Bytes archive::record(BytesView bytes) {
  GAVEL_CHECK(bytes.size() <= std::numeric_limits<std::uint32_t>::max(), "an archive's record fits its length");
  return number(bytes.size(), kLengthBytes).append(bytes);
}

const ArchivedGroup* Archive::find(GroupId group) const {
  const auto at = std::find_if(groups.begin(), groups.end(), [&](const auto& each) { return each.group == group; });
  return at == groups.end() ? nullptr : &*at;
}

Bytes pack(const Archive& archive) {
  using namespace archive;
  Bytes out(kMagic);
  out += record(encode(Head{kVersion, archive.cluster, archive.made, archive.groups.size()}));
  for (const auto& group : archive.groups) {
    GAVEL_CHECK(group.database == 0, "a database is written piece by piece");
    out += record(encode(GroupHead{group.group, group.slot, digest_of(*group.state)}));
    out += record(*group.state);
  }
  return out + number(digest_of(out).value, kDigestBytes);
}

Result<Archive> unpack_archive(BytesView file) {
  return read_archive([&file](std::size_t most) -> Result<Bytes> {
    Bytes next(file.substr(0, most));
    file.remove_prefix(next.size());
    return next;
  });
}

Result<SnapshotRecord> snapshot_in(const ArchivedGroup& group) {
  const auto damaged = [&group](const std::string& how) {
    return fail("is corrupt: the state of group " + print(group.group) + how);
  };
  auto snapshot = decode<SnapshotRecord>(*group.state);
  if (!snapshot) return damaged(": " + snapshot.error().message);
  if (snapshot->slot != group.slot) return damaged(" belongs to another log index");
  return *std::move(snapshot);
}

}  // namespace gavel::wire

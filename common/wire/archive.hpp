// A file of group states, as they were at one slot each: what `gavel backup` writes, what a node keeps of an auction
// that has ended, and what a cluster is founded from with --restore. Nodes and clients read and write the same form. A
// file that was cut short, or of which a byte is not as it was written, is told apart from a whole one, and from what
// is no such file at all.
//
//   "GAVLARC1"   then records, each with its length in 4 bytes before it, little end first:
//   head         [version, cluster, made, groups]
//   groups times [group, slot, digest of the state], and the state: an encoded SnapshotRecord
//   digest of everything before it, 8 bytes, little end first
//
// That is version 1. A state that names a database needs that too, and makes the file one of version 2: its groups come
// in any order, the head does not count them, and an empty record ends them.
//
//   each group   [group, slot, digest of the state, size of its database], and the state
//                the database, if there is one, in pieces of 1 MiB: before each its digest, 8 bytes, little end first
//
// Version 3 is version 2 with two more parts between the groups and the digest. It is written only if one is needed:
//
//   each file    [hash, size], then its bytes. An empty record ends the files.
//                With the size 0, the bytes are in a folder beside the backup: see node/survivor/linked_files.hpp.
//   warnings     [[text, ...]]: what a partial backup lacks, or cannot vouch for
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "common/base/bytes.hpp"
#include "common/base/ids.hpp"
#include "common/base/result.hpp"
#include "common/base/time.hpp"
#include "common/wire/order_messages.hpp"

namespace gavel::wire {

struct ArchivedGroup {
  GroupId group;
  Slot slot;
  SharedBytes state;  ///< an encoded SnapshotRecord, less than 4 GiB
  /// Size of the database that the state names, which stands in the file alone; 0: there is none.
  std::uint64_t database = 0;
};

struct Archive {
  std::string cluster;
  WallTime made;
  std::vector<ArchivedGroup> groups;  ///< ascending, unless there are databases; none twice
  std::uint64_t files = 0;            ///< The number of files from the file store, such as photographs.
  std::uint64_t file_bytes = 0;
  std::vector<std::string> warnings = {};  ///< Empty unless the backup is partial.

  /// Null if it is not in the file.
  const ArchivedGroup* find(GroupId group) const;
};

/// Slots at least between the one of a backup and the one that its group goes on from, and far more than a group that
/// nobody restored gets on by while somebody is away.
inline constexpr std::uint64_t kSlotsSkipped = std::uint64_t{1} << 32U;
/// Whoever has seen the first slot, and hears that the group is at the second, learns that it went on from a backup.
constexpr bool went_on_from_backup(Slot seen, Slot now) { return now.value >= seen.value + kSlotsSkipped / 2; }

/// Of groups without databases: for those there is archive_stream.hpp.
Bytes pack(const Archive& archive);
/// Error: it is no such file, or of another version, or damaged; in words, to be put after the file's name.
Result<Archive> unpack_archive(BytesView file);
/// The snapshot of a group, which has to be up to the slot that the file says. Error: in words, as above.
Result<SnapshotRecord> snapshot_in(const ArchivedGroup& group);

}  // namespace gavel::wire

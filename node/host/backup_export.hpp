// Group states on their way to clients that make a backup, one piece after the other. What the first piece was cut from
// is kept until the last one was fetched, so that all of them are of one slot; but not for long, and not for many. A
// state is made once a second for a group, however often its first piece is asked for. With a state that names a
// database goes a copy of that, which another thread makes on the disk, and which passes through memory in pieces too.
#pragma once

#include <deque>
#include <map>

#include "node/host/replicas.hpp"

namespace gavel::host {

class BackupExport {
 public:
  explicit BackupExport(const Replicas& replicas) : replicas_(replicas) {}

  /// The piece that is asked for, or a message that says why there is none: the group does not live here, its state has
  /// not arrived, this client took too long, or too many others ask. `client` stays the same if it reconnects.
  wire::BackupPiece piece(Now now, BytesView client, const wire::BackupQuery& query);
  /// Keeps the client's export, because a piece can take longer than kKept to cross a slow link.
  void keep(Now now, BytesView client);
  /// Forgets exports that nobody has asked about for a while.
  void run(Now now);

 private:
  struct Export {
    GroupId group;
    Slot slot;
    Digest digest;
    Rope state;
    std::shared_ptr<const order::StateCopy> copy;  ///< of its database, if that was asked for
    TimePoint made;
    TimePoint asked;
    bool tail = false;  ///< `state` is a wire::ReplicaLog.
  };
  static constexpr std::size_t kMost = 4;
  static constexpr Duration kKept = 10s;
  static constexpr Duration kFresh = 1s;
  static constexpr std::size_t kPieceBytes = 1U << 20U;

  /// Empty, or why there is no export.
  std::string begin(Now now, BytesView client, const wire::BackupQuery& query);
  /// A piece of the copy; without bytes while that is being made.
  static void read_copy(const Export& from, wire::BackupPiece& piece);

  const Replicas& replicas_;
  std::map<Bytes, Export> exports_;
  std::deque<Export> fresh_;  ///< kMost at most, the last one made last
};

}  // namespace gavel::host

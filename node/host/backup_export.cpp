#include "node/host/backup_export.hpp"

#include <algorithm>
#include <utility>

#include "common/base/digest.hpp"
#include "common/base/print.hpp"
#include "common/wire/codec.hpp"
#include "common/wire/replica_log.hpp"

namespace gavel::host {

wire::BackupPiece BackupExport::piece(Now now, BytesView client, const wire::BackupQuery& query) {
  run(now);
  wire::BackupPiece piece;
  piece.id = query.id;
  piece.group = query.group;
  piece.offset = query.offset;
  piece.bytes = share({});
  if (query.offset == 0) piece.message = begin(now, client, query);
  if (!piece.message.empty()) return piece;
  const auto at = exports_.find(Bytes(client));
  const bool known = at != exports_.end() && at->second.group == query.group;
  if (!known || (query.offset > at->second.state.size() && !at->second.copy)) {
    piece.message = "the requested part of the backup does not exist or has expired; start the backup again";
    return piece;
  }
  auto& from = at->second;
  from.asked = now.at;
  piece.slot = from.slot;
  piece.size = from.state.size();
  piece.digest = from.digest;
  if (from.copy && query.offset >= piece.size)
    read_copy(from, piece);
  else
    piece.bytes = share(from.state.slice(query.offset, kPieceBytes));
  const bool whole = query.offset + piece.bytes->size() == piece.size + piece.database;
  if (!piece.message.empty() || (whole && (!from.copy || piece.database > 0))) exports_.erase(at);
  return piece;
}

void BackupExport::read_copy(const Export& from, wire::BackupPiece& piece) {
  if (from.copy->failed()) {
    piece.message = "this node cannot copy the database of group " + print(from.group) +
                    "; check its disk for free space and errors";
    return;
  }
  const auto extent = from.copy->extent();
  if (!extent) return;
  piece.database = extent->size;
  piece.database_digest = extent->digest;
  const std::uint64_t at = piece.offset - piece.size;
  if (at < extent->size) piece.bytes = share(from.copy->read(at, kPieceBytes));
  if (piece.bytes->empty())
    piece.message = "cannot read the requested part of the database of group " + print(from.group);
}

std::string BackupExport::begin(Now now, BytesView client, const wire::BackupQuery& query) {
  const GroupId group = query.group;
  const auto* hosted = replicas_.find(group);
  if (!hosted) return "this node has no replica of group " + print(group);
  const auto& replica = *hosted->replica;
  if (!hosted->serves()) return "this node has no usable state of group " + print(group) + " yet";
  exports_.erase(Bytes(client));
  if (exports_.size() >= kMost)
    return "this node is busy with " + std::to_string(kMost) + " other backups; try again later";
  const bool copies = query.database && hosted->machine().keeps_file();
  const auto made = std::find_if(fresh_.begin(), fresh_.end(), [&](const auto& one) {
    return one.group == group && copies == (one.copy != nullptr) && one.tail == query.tail;
  });
  if (made != fresh_.end()) {
    exports_.emplace(Bytes(client), *made).first->second.asked = now.at;
    return {};
  }
  std::shared_ptr<const order::StateCopy> copy;
  if (copies) copy = query.tail ? hosted->replica->file()->copy_ahead() : hosted->replica->copy_file();
  if (copies && !copy) return "this node cannot copy the database of group " + print(group) + " now; try again";
  auto snapshot = replica.snapshot();
  const Slot slot = snapshot.slot;
  auto state = query.tail ? wire::encode_shared(wire::ReplicaLog{std::move(snapshot), replica.tail()})
                          : wire::encode_shared(snapshot);
  const Digest digest = digest_of_rope(state);
  fresh_.push_back({group, slot, digest, std::move(state), std::move(copy), now.at, now.at, query.tail});
  if (fresh_.size() > kMost) fresh_.pop_front();
  exports_.emplace(Bytes(client), fresh_.back());
  return {};
}

void BackupExport::keep(Now now, BytesView client) {
  if (const auto at = exports_.find(Bytes(client)); at != exports_.end()) at->second.asked = now.at;
}

void BackupExport::run(Now now) {
  std::erase_if(exports_, [&](const auto& each) { return now.at - each.second.asked > kKept; });
  std::erase_if(fresh_, [&](const auto& one) { return now.at - one.made >= kFresh; });
}

}  // namespace gavel::host

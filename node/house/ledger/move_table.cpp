#include "node/house/ledger/move_table.hpp"

#include <algorithm>

#include "common/wire/family.hpp"
#include "node/house/ledger/stored.hpp"

namespace gavel::ledger {

MoveTable::MoveTable(SQLite::Database& database, shop::RowSum& sum)
    : moves_(database, sum),
      epochs_(database, sum),
      of_sale_(database, "WHERE ? IN (source, target) AND key > ? ORDER BY key LIMIT ?"),
      latest_epoch_(database, "WHERE sale = ? ORDER BY ordinal DESC LIMIT 1") {}

handover::Consignment MoveTable::corrected(const handover::Consignment& delivered) const {
  const auto row = moves_.find(delivered.move);
  if (!row || row->version <= delivered.version) return delivered;
  auto latest = decoded<handover::LotMove>(row->move).consignment.value_or(delivered);
  latest.move = row->key;
  latest.version = row->version;
  return latest;
}

std::vector<handover::LotMove> MoveTable::of_sale(const std::string& sale) const {
  std::vector<handover::LotMove> moves;
  for (const MoveRow& row : of_sale_.all(sale, std::string(), -1))
    moves.push_back(decoded<handover::LotMove>(row.move));
  return moves;
}

bool MoveTable::has_ended(const std::string& sale, const std::string& epoch) const {
  const auto latest = latest_epoch_.first(sale);
  return latest && latest->epoch != epoch && (epoch.empty() || epochs_.find(sale, epoch));
}

bool MoveTable::enter_epoch(const std::string& sale, const std::string& epoch, GroupId group) {
  const EpochRow latest = latest_epoch_.first(sale).value_or(EpochRow{});
  if (latest.epoch == epoch) return true;
  // After two restores, the first message of the earlier one can arrive last.
  if (has_ended(sale, epoch) || (group && group.value < latest.sale_group)) return false;
  epochs_.insert({sale, epoch, latest.ordinal + 1, std::max<std::uint64_t>(group.value, latest.sale_group)});
  return true;
}

Bytes MoveTable::on(const consigned::RecordMoves& record) {
  if (!enter_epoch(record.sale, record.epoch)) return wire::encode_as<Reply>(Stale{});
  for (const handover::LotMove& move : record.moves)
    if (const auto before = moves_.find(move.key); !before || before->version < move.version)
      put_row(moves_, before, MoveRow{move.key, move.sale, move.to.sale, move.version, {wire::encode(move)}});
  return wire::encode_as<Reply>(Done{});
}

Bytes MoveTable::on(const consigned::ReadMoves& read) {
  if (!enter_epoch(read.sale, read.epoch, read.group)) return wire::encode_as<Reply>(Stale{});
  handover::LotMoves page;
  for (const MoveRow& row : of_sale_.all(read.sale, read.after, handover::kRecordsPerMessage))
    page.moves.push_back(decoded<handover::LotMove>(row.move));
  return wire::encode_as<handover::Answer>(page);
}

}  // namespace gavel::ledger

// The latest state of each lot's move, as its source reported it. A sale that is restored from a backup reads here what
// it has lost, even if the other sale no longer runs.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "common/wire/ledger/consigned.hpp"
#include "node/services/sql/table.hpp"

namespace gavel::ledger {

class MoveTable {
 public:
  MoveTable(SQLite::Database& database, shop::RowSum& sum);

  /// Both return the encoded reply.
  Bytes on(const consigned::RecordMoves& record);
  Bytes on(const consigned::ReadMoves& read);
  /// The consignment with all corrections that its sale has recorded since.
  handover::Consignment corrected(const handover::Consignment& delivered) const;
  /// The moves from and to a sale. An empty ID selects the shop.
  std::vector<handover::LotMove> of_sale(const std::string& sale) const;
  /// Whether the sale is known to have been restored since this epoch.
  bool has_ended(const std::string& sale, const std::string& epoch) const;

  std::uint64_t count() const { return moves_.count() + epochs_.count(); }

 private:
  struct MoveRow {
    static constexpr std::string_view kTable = "lot_moves";
    static constexpr std::size_t kKeys = 1;
    static constexpr std::size_t kFixed = 3;
    std::string key = {};
    std::string source = {};
    std::string target = {};
    std::uint32_t version = 0;
    shop::Blob move = {};
    GAVEL_FIELDS(key, source, target, version, move);
  };
  struct EpochRow {
    static constexpr std::string_view kTable = "lot_move_epochs";
    static constexpr std::size_t kKeys = 2;
    static constexpr std::size_t kFixed = 2;
    std::string sale = {};
    std::string epoch = {};
    std::uint64_t ordinal = 0;
    std::uint64_t sale_group = 0;  ///< The highest group number that the sale has reported.
    GAVEL_FIELDS(sale, epoch, ordinal, sale_group);
  };

  /// An unknown epoch becomes the sale's current one. Returns false for an earlier one.
  bool enter_epoch(const std::string& sale, const std::string& epoch, GroupId group = {});

  shop::Table<MoveRow> moves_;
  shop::Table<EpochRow> epochs_;
  shop::Selection<MoveRow> of_sale_;
  shop::Selection<EpochRow> latest_epoch_;
};

}  // namespace gavel::ledger

// What a sale keeps about lots that moved out of it or into it. All of it is empty below feature level 4.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "common/house/sale/lot_number.hpp"
#include "common/wire/ledger/handover.hpp"

namespace gavel::sale {

class Lot;
class SaleBook;

struct Departure {
  handover::LotMove move = {};
  std::uint32_t recorded = 0;  ///< The version that the ledger has. While it is 0, nothing was sent to the target.
  bool was_planned = false;    ///< The move withdrew the lot, so it is planned again if it comes back.
  bool detached = false;       ///< Staff deleted or renumbered the lot, so its number may now be another lot's.
  GAVEL_FIELDS(move, recorded, was_planned, detached);
  bool operator==(const Departure&) const = default;
};

/// The sale's decision about a move into it.
struct Arrival {
  handover::LotMove move = {};
  std::string lot = {};      ///< Its number here. Empty if it never arrived.
  std::string refusal = {};  ///< Empty while this sale has the lot.
  std::uint32_t photos = 0;  ///< How many have arrived.
  GAVEL_FIELDS(move, lot, refusal, photos);
  bool operator==(const Arrival&) const = default;
};

/// A lot that an import added. Another sale may have the same object.
struct ImportedLot {
  std::string lot = {};
  bool is_copy = false;  ///< As Import::copies_sale.
  GAVEL_FIELDS(lot, is_copy);
  bool operator==(const ImportedLot&) const = default;
};

struct Moves {
  static constexpr std::size_t kMost = 2 * kMaxLots;

  std::vector<Departure> departures = {};
  std::vector<Arrival> arrivals = {};
  std::string epoch = {};     ///< The latest restore after which the sale has read its moves from the ledger.
  std::uint64_t changes = 0;  ///< Lets the leader see in constant time that no job has become due.
  std::vector<ImportedLot> imported = {};
  std::uint32_t checked = 0;  ///< For how many of them the leader has searched the other sales.
  bool renumbered = false;    ///< Staff have deleted or renumbered lots, so a backup may have other numbers.
  GAVEL_FIELDS(departures, arrivals, epoch, changes, imported, checked, renumbered);
  bool operator==(const Moves&) const = default;

  /// As directory::StoredArchive::revision. No command to an archived sale lowers it.
  std::uint64_t revision() const {
    std::uint64_t sum = 0;
    for (const Departure& one : departures) sum += one.move.version;
    for (const Arrival& one : arrivals) sum += one.photos + (one.refusal.empty() ? 0U : 1U);
    return sum;
  }
};

/// The move that keeps this lot away, if there is one.
template <class Departures>
auto* departure_of(Departures& departures, const std::string& lot) {
  const auto found = std::ranges::find_if(departures, [&lot](const Departure& one) {
    return is_away(one.move.state) && !one.detached && compare_lot_numbers(one.move.lot, lot) == 0;
  });
  return found == departures.end() ? nullptr : &*found;
}

/// Such as "the shop" or "sale spring".
std::string place_of(const handover::Destination& to);
/// Empty if no bidder has the lot or can still get it.
std::string why_in_demand(const Lot& lot);
/// Names the sale's latest restore. Empty if it was never restored.
std::string epoch_of(const SaleBook& book);
/// False after a restore, until the sale knows which lots have left it since the backup.
bool knows_its_moves(const SaleBook& book);
/// Why this sale can no longer change or sell the lot with this number. Empty if it can.
std::string why_gone(const SaleBook& book, const std::string& number);
/// Identifies a lot within its sale, whatever its number is.
std::uint64_t lasting_identity(const Lot& lot);
/// Fails unless `id` is empty, or is the identity of the lot that has this number now.
Result<void> check_identity(const SaleBook& book, const std::string& number, const std::string& id);
/// Distinguishes a new lot from any that had its number before.
void identify_new_lot(SaleBook& book, std::uint32_t index, WallTime now);
/// The end of a move's key in a renumbered sale. It identifies the lot in a backup that has other numbers.
std::string move_key_suffix(const Lot& lot);
/// After a restore, finds the lot of this move and tries to give it the number that it had when it left. Returns its
/// index, or nothing if the backup lacks the lot. May invalidate every other LotIndex.
std::optional<std::uint32_t> restore_number_for(SaleBook& book, const handover::LotMove& move);
/// Why unfinished moves prevent archiving. Empty if there are none.
std::string why_still_moving(const SaleBook& book);
/// Returns an encoded handover::Answer, or a refusal.
Bytes list_moves(const SaleBook& book, BytesView question);

}  // namespace gavel::sale

// The messages about goods that the house sells for others outside their first sale: the ledger's record of moved lots,
// the owners of the shop's items, and their settlements.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "common/wire/ledger/handover.hpp"
#include "common/wire/ledger/messages.hpp"

namespace gavel::consigned {

using handover::kHandoverLevel;

/// Who owns the goods of one line of a purchase. A line without such a record is the house's own stock.
struct GoodsOwner {
  std::uint64_t purchase = 0;
  std::uint32_t line = 0;  ///< Counts from 0.
  /// Absent if the goods belong to the line's seller.
  std::optional<handover::Consignment> consignment = {};
  GAVEL_FIELDS(purchase, line, consignment);
};

enum class ProceedsState : std::uint8_t { due = 0, settling = 1, settled = 2, refunded = 3, own = 4, on_hold = 5 };
constexpr bool is_known(ProceedsState state) { return state <= ProceedsState::on_hold; }
constexpr std::string_view words_for(ProceedsState state) {
  constexpr std::array<std::string_view, 6> kWords{"due", "settling", "settled", "refunded", "own", "on hold"};
  return kWords[static_cast<std::size_t>(state)];
}

/// One invoiced line of a purchase that has a GoodsOwner.
struct ShopProceeds {
  std::uint64_t id = 0;
  std::uint64_t purchase = 0;
  std::uint64_t item = 0;
  std::string invoice = {};
  /// `lot.hammer` is the price before tax, less refunds. A seller's own item has no sale and no lot number.
  handover::Consignment goods = {};
  ledger::Treatment treatment = {};  ///< As invoiced.
  ProceedsState state = ProceedsState::due;
  std::string settlement = {};
  GAVEL_FIELDS(id, purchase, item, invoice, goods, treatment, state, settlement);
};

// Commands to the ledger. The reply is a ledger::Reply unless another is named.

/// For staff: asks for settlements of the proceeds that are due. They are issued once none is `settling`.
struct SettleShop {
  static constexpr std::uint64_t kKind = 7360;
  static constexpr Level kSince = kHandoverLevel;
  std::vector<std::uint64_t> proceeds = {};  ///< Their IDs. Those that are not due are skipped.
  GAVEL_FIELDS(proceeds);
};
/// Issues the requested settlements. The reply is PartiesNeeded until all are issued.
struct IssueShopSettlements {
  static constexpr std::uint64_t kKind = 7361;
  static constexpr Level kSince = kHandoverLevel;
  std::vector<ledger::Party> parties = {};
  GAVEL_FIELDS(parties);
};
/// As ledger::RecordPurchases, with the owners of the goods.
struct RecordShopSales {
  static constexpr std::uint64_t kKind = 7362;
  static constexpr Level kSince = kHandoverLevel;
  ledger::RecordPurchases record = {};
  std::vector<GoodsOwner> owners = {};
  GAVEL_FIELDS(record, owners);
};
/// The shop knows that this lot was refunded.
struct ReturnReported {
  static constexpr std::uint64_t kKind = 7363;
  static constexpr Level kSince = kHandoverLevel;
  std::uint64_t proceeds = 0;
  GAVEL_FIELDS(proceeds);
};
/// The reply is Stale if the sale has been restored since `epoch`.
struct RecordMoves {
  static constexpr std::uint64_t kKind = 7364;
  static constexpr Level kSince = kHandoverLevel;
  std::string sale = {};
  std::string epoch = {};
  std::vector<handover::LotMove> moves = {};
  GAVEL_FIELDS(sale, epoch, moves);
};
/// Reads the moves from and to a restored sale, and ends its earlier epochs. The reply is handover::LotMoves, which is
/// empty after the last page.
struct ReadMoves {
  static constexpr std::uint64_t kKind = 7365;
  static constexpr Level kSince = kHandoverLevel;
  std::string sale = {};
  std::string epoch = {};
  std::string after = {};  ///< The last key of the previous page.
  GroupId group = {};      ///< The sale's group. Its number rises with each restore, so it puts the epochs in order.
  GAVEL_FIELDS(sale, epoch, after, group);
};
using Command = std::variant<SettleShop, IssueShopSettlements, RecordShopSales, ReturnReported, RecordMoves, ReadMoves>;

// Queries to the ledger.

/// For staff.
struct AskShopProceeds {
  static constexpr std::uint64_t kKind = 7370;
  static constexpr Level kSince = kHandoverLevel;
  bool unsettled = false;  ///< Lists only those that are due, settling or on hold.
  std::uint64_t after = 0;
  GAVEL_FIELDS(unsettled, after);
};
/// For nodes: the first proceeds that are settling, or whose refund the shop does not know yet.
struct AskProceedsWork {
  static constexpr std::uint64_t kKind = 7371;
  static constexpr Level kSince = kHandoverLevel;
  bool returns = false;
  GAVEL_FIELDS(returns);
};
/// For nodes: the next paid purchase that still needs its invoice.
struct AskUninvoiced {
  static constexpr std::uint64_t kKind = 7460;
  static constexpr Level kSince = kHandoverLevel;
  std::uint64_t after = 0;
  GAVEL_FIELDS(after);
};
using Question = std::variant<AskShopProceeds, AskProceedsWork, AskUninvoiced>;

struct ProceedsPage {
  static constexpr std::uint64_t kKind = 7375;
  static constexpr Level kSince = kHandoverLevel;
  std::vector<ShopProceeds> proceeds = {};
  std::uint64_t next = 0;  ///< The `after` of the next page, or 0 if this is the last one.
  GAVEL_FIELDS(proceeds, next);
};
struct Uninvoiced {
  static constexpr std::uint64_t kKind = 7461;
  static constexpr Level kSince = kHandoverLevel;
  std::uint64_t position = 0;  ///< The next `after`, or 0 if there is no such purchase.
  Bytes command = {};          ///< An encoded RecordShopSales without the buyer's details.
  GAVEL_FIELDS(position, command);
};
using Answer = std::variant<ProceedsPage, Uninvoiced>;

// Commands of nodes to the shop. The reply is products::Done.

/// Decides who owns the next items from before feature level 4.
struct AssignOwners {
  static constexpr std::uint64_t kKind = 3860;
  static constexpr Level kSince = kHandoverLevel;
  std::vector<std::string> admins = {};
  bool accounts_required = false;  ///< Only admins could list lots.
  GAVEL_FIELDS(admins, accounts_required);
};
/// Ends a handover::ClaimLot that brings no lot. If the sale refused it, the item leaves the shop.
struct ClaimEnded {
  static constexpr std::uint64_t kKind = 3861;
  static constexpr Level kSince = kHandoverLevel;
  std::uint64_t item = 0;
  bool refused = false;
  GAVEL_FIELDS(item, refused);
};
/// The purchase of a lot was credited in full, so staff may restock or recall the lot.
struct LotReturned {
  static constexpr std::uint64_t kKind = 3862;
  static constexpr Level kSince = kHandoverLevel;
  std::uint64_t item = 0;
  std::uint64_t purchase = 0;
  GAVEL_FIELDS(item, purchase);
};
using ShopCommand = std::variant<AssignOwners, ClaimEnded, LotReturned>;

// Queries of nodes to the shop.

struct AskOwnerWork {
  static constexpr std::uint64_t kKind = 3865;
  static constexpr Level kSince = kHandoverLevel;
  GAVEL_FIELDS();
};
struct AskGoodsOwners {
  static constexpr std::uint64_t kKind = 3866;
  static constexpr Level kSince = kHandoverLevel;
  std::uint64_t purchase = 0;
  GAVEL_FIELDS(purchase);
};
/// Finds an unsold lot of a person who is to be deleted. The response is products::Items.
struct AskConsignedItem {
  static constexpr std::uint64_t kKind = 3867;
  static constexpr Level kSince = kHandoverLevel;
  std::vector<std::uint64_t> people = {};
  std::string account = {};
  GAVEL_FIELDS(people, account);
};
using ShopQuestion = std::variant<AskOwnerWork, AskGoodsOwners, AskConsignedItem>;

struct LotClaim {
  std::uint64_t item = 0;
  std::string sale = {};
  std::string lot = {};
  bool before_upgrade = false;
  GAVEL_FIELDS(item, sale, lot, before_upgrade);
};
struct OwnerWork {
  static constexpr std::uint64_t kKind = 3870;
  static constexpr Level kSince = kHandoverLevel;
  bool unassigned = false;  ///< AssignOwners has items left.
  std::vector<LotClaim> claims = {};
  GAVEL_FIELDS(unassigned, claims);
};
struct GoodsOwners {
  static constexpr std::uint64_t kKind = 3871;
  static constexpr Level kSince = kHandoverLevel;
  bool known = false;  ///< False while AssignOwners has items left.
  std::vector<GoodsOwner> owners = {};
  GAVEL_FIELDS(known, owners);
};
using ShopAnswer = std::variant<OwnerWork, GoodsOwners>;

}  // namespace gavel::consigned

GAVEL_CODECS(extern, gavel::consigned::Command);
GAVEL_CODECS(extern, gavel::consigned::Question);
GAVEL_CODECS(extern, gavel::consigned::Answer);
GAVEL_CODECS(extern, gavel::consigned::ShopCommand);
GAVEL_CODECS(extern, gavel::consigned::ShopQuestion);
GAVEL_CODECS(extern, gavel::consigned::ShopAnswer);

// The messages that move an unsold lot to another sale or to the shop. The source holds the lot first, then records the
// move in the ledger, and then delivers it. The ledger's record tells a restored sale which of its lots have left.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "common/base/features.hpp"
#include "common/wire/codec.hpp"
#include "common/wire/ledger/records.hpp"

namespace gavel::handover {

inline constexpr Level kHandoverLevel = level_of(Feature::lot_handover);
/// The most lots or moves in one message.
inline constexpr std::size_t kMovesPerMessage = 64;
/// The same for moves that carry their consignments.
inline constexpr std::size_t kRecordsPerMessage = 16;
inline constexpr std::size_t kFingerprintsPerQuery = 1'000;

enum class MoveState : std::uint8_t { moving = 0, moved = 1, recalling = 2, refused = 3, recalled = 4 };
constexpr bool is_known(MoveState state) { return state <= MoveState::recalled; }
constexpr std::string_view words_for(MoveState state) {
  constexpr std::array<std::string_view, 5> kWords{"moving", "moved", "recalling", "refused", "recalled"};
  return kWords[static_cast<std::size_t>(state)];
}
/// Whether the target has the lot, or may have it. The source cannot sell it then.
constexpr bool is_away(MoveState state) { return state <= MoveState::recalling; }
constexpr bool awaits_target(MoveState state) { return state == MoveState::moving || state == MoveState::recalling; }

struct Destination {
  std::string sale = {};    ///< Empty for the shop.
  std::string number = {};  ///< The lot's number in that sale. Empty: the number that it has now.
  // For the shop.
  sale::Amount price = 0;
  std::string lister = {};      ///< The account that the shop shows as the seller.
  bool lister_manages = false;  ///< That account manages the item without being an admin.
  GAVEL_FIELDS(sale, number, price, lister, lister_manages);
  bool operator==(const Destination&) const = default;
};

/// What the ledger needs to invoice and settle a lot that the shop sells.
struct Consignment {
  ledger::SaleTerms terms = {};
  ledger::LotResult lot = {};
  // The move that delivered it. The ledger prefers a later version of that move, which may correct the seller.
  std::string move = {};
  std::uint64_t version = 0;
  GAVEL_FIELDS(terms, lot, move, version);
  bool operator==(const Consignment&) const = default;
};

struct LotMove {
  std::string key = {};  ///< Unique in the cluster.
  std::string sale = {};
  std::string lot = {};
  Destination to = {};
  WallTime started = {};
  std::string follows = {};  ///< The key of the move that brought the lot into `sale`, if there was one.
  MoveState state = MoveState::moving;
  std::uint32_t version = 1;  ///< Rises with each change of `state` or `consignment`.
  std::uint64_t item = 0;     ///< The shop's item.
  std::string reason = {};    ///< Why the target refused the lot or its recall.
  /// For a move to the shop: the lot's owner and terms, with all corrections. AskMoves omits it.
  std::optional<Consignment> consignment = {};
  GAVEL_FIELDS(key, sale, lot, to, started, follows, state, version, item, reason, consignment);
  bool operator==(const LotMove&) const = default;
};

// Commands of staff to the source. The reply is sale::Done, and AskMoves shows the outcome.

/// Moves all of these lots or none. A lot that has already moved to this destination is delivered again, which has an
/// effect only if the target lost it in a restore.
struct MoveLots {
  static constexpr std::uint64_t kKind = 6360;
  static constexpr Level kSince = kHandoverLevel;
  std::vector<std::string> lots = {};
  Destination to = {};
  std::vector<std::string> lot_ids = {};  ///< The command fails unless each lot has the ID in its position, if any.
  std::vector<std::string> numbers = {};  ///< If set, each lot's number in the other sale, in place of `to.number`.
  GAVEL_FIELDS(lots, to, lot_ids, numbers);
  static constexpr std::size_t fields_at(Level level) {
    if (has(level, Feature::batched_people)) return 4;
    return has(level, Feature::checked_edits) ? 3 : 2;
  }
};
/// Asks the target to withdraw the lot. The lot is free again once the target has confirmed that.
struct RecallLot {
  static constexpr std::uint64_t kKind = 6361;
  static constexpr Level kSince = kHandoverLevel;
  std::string lot = {};
  std::string lot_id = {};  ///< If set, the command fails unless `lot` has this ID.
  GAVEL_FIELDS(lot, lot_id);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::cluster_rules) ? 2 : 1; }
};

// Commands of nodes. The reply is MoveReply. The first three go to the target, which is a sale or the shop.

/// The target remembers its decision, so a duplicate gets the same reply.
struct TakeLot {
  static constexpr std::uint64_t kKind = 6362;
  static constexpr Level kSince = kHandoverLevel;
  LotMove move = {};
  sale::LotTerms terms = {};
  Consignment consignment = {};
  std::uint32_t photos = 0;  ///< How many photographs follow.
  GAVEL_FIELDS(move, terms, consignment, photos);
};
struct TakePhotos {
  static constexpr std::uint64_t kKind = 6363;
  static constexpr Level kSince = kHandoverLevel;
  std::string key = {};
  std::uint32_t offset = 0;
  Photos photos = {};
  GAVEL_FIELDS(key, offset, photos);
};
/// If the target accepts this, it never sells the lot, even if TakeLot arrives later.
struct GiveUpLot {
  static constexpr std::uint64_t kKind = 6364;
  static constexpr Level kSince = kHandoverLevel;
  std::string key = {};
  std::string lot = {};  ///< "SALE/LOT" at the source. The shop may have an item for it that waits for this move.
  std::uint64_t item = 0;
  GAVEL_FIELDS(key, lot, item);
};
/// Records the target's reply in the source.
struct TargetReplied {
  static constexpr std::uint64_t kKind = 6365;
  static constexpr Level kSince = kHandoverLevel;
  std::string key = {};
  std::uint32_t version = 0;
  std::string refusal = {};
  std::uint64_t item = 0;
  bool undelivered = false;  ///< The source's leader refuses the move. This counts only if it was never sent.
  GAVEL_FIELDS(key, version, refusal, item, undelivered);
};
/// Tells the source that the ledger has these versions.
struct MovesRecorded {
  static constexpr std::uint64_t kKind = 6366;
  static constexpr Level kSince = kHandoverLevel;
  std::vector<LotMove> moves = {};
  GAVEL_FIELDS(moves);
};
/// Tells a sale of moves from it or to it that a restore may have lost. `last` marks the end of the ledger's list.
struct RecoverMoves {
  static constexpr std::uint64_t kKind = 6367;
  static constexpr Level kSince = kHandoverLevel;
  std::string epoch = {};
  std::vector<LotMove> moves = {};
  bool last = false;
  GAVEL_FIELDS(epoch, moves, last);
};
/// The shop asks for the lot of an item that products::ListLot created.
struct ClaimLot {
  static constexpr std::uint64_t kKind = 6368;
  static constexpr Level kSince = kHandoverLevel;
  std::string lot = {};
  std::uint64_t item = 0;
  GAVEL_FIELDS(lot, item);
};
/// The sale's leader has searched the other sales for the first `count` imported lots.
struct ImportsChecked {
  static constexpr std::uint64_t kKind = 6460;
  static constexpr Level kSince = kHandoverLevel;
  std::uint32_t count = 0;
  GAVEL_FIELDS(count);
};
using Command = std::variant<MoveLots, RecallLot, TakeLot, TakePhotos, GiveUpLot, TargetReplied, MovesRecorded,
                             RecoverMoves, ClaimLot, ImportsChecked>;

/// A final decision. After any other reply, the sender tries again.
struct MoveReply {
  static constexpr std::uint64_t kKind = 6375;
  static constexpr Level kSince = kHandoverLevel;
  std::string refusal = {};  ///< Empty if the command was accepted.
  std::uint64_t item = 0;
  GAVEL_FIELDS(refusal, item);
};
using Reply = std::variant<MoveReply>;

/// For staff: the moves out of a sale, oldest first.
struct AskMoves {
  static constexpr std::uint64_t kKind = 6380;
  static constexpr Level kSince = kHandoverLevel;
  std::uint32_t from = 0;
  GAVEL_FIELDS(from);
};
/// For staff: the sale's lots that have one of these fingerprints (sale::fingerprint_of).
struct AskMatchingLots {
  static constexpr std::uint64_t kKind = 6461;
  static constexpr Level kSince = kHandoverLevel;
  std::vector<Digest> fingerprints = {};
  GAVEL_FIELDS(fingerprints);
};
using Question = std::variant<AskMoves, AskMatchingLots>;

struct LotMoves {
  static constexpr std::uint64_t kKind = 6385;
  static constexpr Level kSince = kHandoverLevel;
  std::vector<LotMove> moves = {};
  std::uint32_t next = 0;  ///< The `from` of the next page, or 0 if this is the last one.
  GAVEL_FIELDS(moves, next);
};
struct MatchingLot {
  Digest fingerprint = {};
  std::string sale = {};
  std::string lot = {};
  sale::State state = sale::State::planned;
  bool in_demand = false;                    ///< A bidder has the lot or can still get it.
  std::optional<std::string> moved_to = {};  ///< The sale that it has moved to, or an empty ID for the shop.
  GAVEL_FIELDS(fingerprint, sale, lot, state, in_demand, moved_to);
};
struct MatchingLots {
  static constexpr std::uint64_t kKind = 6462;
  static constexpr Level kSince = kHandoverLevel;
  std::vector<MatchingLot> lots = {};
  GAVEL_FIELDS(lots);
};
using Answer = std::variant<LotMoves, MatchingLots>;

}  // namespace gavel::handover

GAVEL_CODECS(extern, gavel::handover::Command);
GAVEL_CODECS(extern, gavel::handover::Reply);
GAVEL_CODECS(extern, gavel::handover::Question);
GAVEL_CODECS(extern, gavel::handover::Answer);

// The messages by which a sale learns, and reports, who its bidders and sellers are.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "common/base/features.hpp"
#include "common/wire/party.hpp"

namespace gavel::sale {

/// A lot of the same command whose seller is the name of an existing account.
struct SellerAccount {
  std::uint32_t lot = 0;  ///< Its position in the command, from 0.
  std::uint64_t person = 0;
  GAVEL_FIELDS(lot, person);
  bool operator==(const SellerAccount&) const = default;
};
/// The gateway fills this in. Every other seller is a person's ID or a typed name.
using SellerAccounts = std::optional<std::vector<SellerAccount>>;

/// What the gateway found out about the party that a command names. It replaces whatever a client sent.
struct Identified {
  PartyKey key = {};
  PersonLinks links = {};  ///< If the party is a person.
  bool by_clerk = false;
  GAVEL_FIELDS(key, links, by_clerk);
  bool operator==(const Identified&) const = default;
};

/// Which paddles a request's sender may use. The gateway lowers it for a client that has only the public key, where
/// accounts are not required.
enum class Trust : std::uint8_t {
  full = 0,
  account = 1,  ///< The sender is logged in to the account that has the bidder's name.
  none = 2      ///< Only the paddle of a bidder who has no account, and whom staff did not register.
};
constexpr bool is_known(Trust trust) { return trust <= Trust::none; }

/// Staff confirm who a paddle or a seller is. Without a person or an account, it is a typed name.
struct ConfirmParty {
  static constexpr std::uint64_t kKind = 6300;
  static constexpr Level kSince = level_of(Feature::party_ids);
  std::uint32_t paddle = 0;
  std::string seller = {};
  std::uint64_t person = 0;
  std::string account = {};
  Identified identified = {};
  GAVEL_FIELDS(paddle, seller, person, account, identified);
};
/// A job of the people group. The reply is PeopleFollowed.
struct FollowPeople {
  static constexpr std::uint64_t kKind = 6301;
  static constexpr Level kSince = level_of(Feature::party_ids);
  LinkChanges changes = {};
  GAVEL_FIELDS(changes);
};
/// The leader records the keys of those unconfirmed parties that need no decision by staff.
struct RecordParties {
  static constexpr std::uint64_t kKind = 6302;
  static constexpr Level kSince = level_of(Feature::party_ids);
  std::vector<SaleParty> parties = {};
  GAVEL_FIELDS(parties);
};
struct PeopleFollowed {
  static constexpr std::uint64_t kKind = 6310;
  static constexpr Level kSince = level_of(Feature::party_ids);
  std::uint64_t version = 0;  ///< The version of the people group that the sale has reached.
  GAVEL_FIELDS(version);
};

/// Refuses a paddle's further bids and purchases in this sale. Its earlier bids stay valid.
struct BlockBidder {
  static constexpr std::uint64_t kKind = 6480;
  static constexpr Level kSince = level_of(Feature::blocked_bidders);
  std::uint32_t paddle = 0;
  bool blocked = true;
  GAVEL_FIELDS(paddle, blocked);
};

/// For admins: the paddles in their order, and then the sellers.
struct AskParties {
  static constexpr std::uint64_t kKind = 6315;
  static constexpr Level kSince = level_of(Feature::party_ids);
  std::uint32_t from = 0;    ///< Skips this many.
  std::uint32_t paddle = 0;  ///< Lists only the holder of this paddle.
  std::string seller = {};   ///< Lists only this seller.
  GAVEL_FIELDS(from, paddle, seller);
};
struct Parties {
  static constexpr std::uint64_t kKind = 6320;
  static constexpr Level kSince = level_of(Feature::party_ids);
  std::vector<SaleParty> parties = {};
  std::uint32_t next = 0;  ///< The `from` of the next page, or 0 if this is the last one.
  GAVEL_FIELDS(parties, next);
};

}  // namespace gavel::sale

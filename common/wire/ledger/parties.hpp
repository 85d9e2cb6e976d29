// The ledger's messages about whom documents belong to. They are part of the families in messages.hpp.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "common/base/features.hpp"
#include "common/wire/party.hpp"

namespace gavel::ledger {

/// A job of the people group. The reply is LinksFollowed.
struct FollowLinks {
  static constexpr std::uint64_t kKind = 7180;
  static constexpr Level kSince = level_of(Feature::party_ids);
  LinkChanges changes = {};
  GAVEL_FIELDS(changes);
};
/// As sale::ConfirmParty, for the documents of an archived sale. The reply is Done or Refused.
struct ConfirmRecipient {
  static constexpr std::uint64_t kKind = 7181;
  static constexpr Level kSince = level_of(Feature::party_ids);
  std::string sale = {};
  std::uint32_t paddle = 0;
  std::string seller = {};
  std::uint64_t person = 0;
  std::string account = {};
  GAVEL_FIELDS(sale, paddle, seller, person, account);
};
struct LinksFollowed {
  static constexpr std::uint64_t kKind = 7182;
  static constexpr Level kSince = level_of(Feature::party_ids);
  std::uint64_t version = 0;  ///< The version of the people group that the ledger has reached.
  GAVEL_FIELDS(version);
};

/// For admins: the parties to whom a sale has issued documents.
struct AskRecipients {
  static constexpr std::uint64_t kKind = 7183;
  static constexpr Level kSince = level_of(Feature::party_ids);
  std::string sale = {};
  GAVEL_FIELDS(sale);
};
struct Recipients {
  static constexpr std::uint64_t kKind = 7184;
  static constexpr Level kSince = level_of(Feature::party_ids);
  std::vector<SaleParty> parties = {};
  GAVEL_FIELDS(parties);
};

/// For admins and nodes: the paddles that a confirmation or an unlink gave to another party while their sale was
/// archived. With an account or a person, only those that this party has gained or lost.
struct AskReassignedPaddles {
  static constexpr std::uint64_t kKind = 7185;
  static constexpr Level kSince = level_of(Feature::stored_archives);
  std::string sale = {};
  std::string account = {};
  std::uint64_t person = 0;
  GAVEL_FIELDS(sale, account, person);
};
struct ReassignedPaddles {
  static constexpr std::uint64_t kKind = 7186;
  static constexpr Level kSince = level_of(Feature::stored_archives);
  std::vector<SaleParty> holders = {};  ///< Each applies only if it succeeds() the holder that the sale knows.
  std::vector<std::string> sales = {};  ///< If the query names no sale: those in which the party has gained a paddle.
  GAVEL_FIELDS(holders, sales);
};

}  // namespace gavel::ledger

// What the accounts' group knows about the person behind an account, so that a gateway can check a registration for a
// sale without reading personal details. These messages belong to the families in customers.hpp.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "common/base/features.hpp"
#include "common/base/level.hpp"
#include "common/wire/fields.hpp"
#include "common/wire/money_field.hpp"
#include "common/wire/party.hpp"

namespace gavel::customers {

/// Part of a session, for gateways only.
struct Eligibility {
  std::uint64_t person = 0;
  bool lacks_email = false;  ///< A verified e-mail address is required, and the person has none.
  bool lacks_address = false;
  bool leaving = false;  ///< The account is being deleted.
  GAVEL_FIELDS(person, lacks_email, lacks_address, leaving);
  bool operator==(const Eligibility&) const = default;
};

/// A job of the people group. An older version than the stored one has no effect. The reply is Done.
struct SetPerson {
  static constexpr std::uint64_t kKind = 4060;
  static constexpr Level kSince = 3;
  std::string name = {};
  std::uint64_t version = 0;
  std::uint64_t person = 0;
  bool email_verified = false;
  bool has_address = false;
  bool approved = false;  ///< When this turns true, a guest becomes a bidder.
  bool leaving = false;
  bool remove = false;  ///< Deletes the account.
  GAVEL_FIELDS(name, version, person, email_verified, has_address, approved, leaving, remove);
};

/// Changes the rules that are given. The reply is RegistrationRules.
struct SetRegistrationRules {
  static constexpr std::uint64_t kKind = 4061;
  static constexpr Level kSince = 3;
  std::optional<bool> email_required = {};
  std::optional<bool> address_required = {};
  GAVEL_FIELDS(email_required, address_required);
};
struct AskRegistrationRules {
  static constexpr std::uint64_t kKind = 4062;
  static constexpr Level kSince = 3;
  GAVEL_FIELDS();
};
/// What an account needs to register for a sale. Approval is directory::HouseRules::bidders_approved.
struct RegistrationRules {
  static constexpr std::uint64_t kKind = 4063;
  static constexpr Level kSince = 3;
  bool email_required = false;
  bool address_required = false;
  GAVEL_FIELDS(email_required, address_required);
};

/// For nodes: which of these names are, or were, exactly the name of an account.
struct AskNamedAccounts {
  static constexpr std::uint64_t kKind = 4300;
  static constexpr Level kSince = level_of(Feature::party_ids);
  std::vector<std::string> names = {};
  bool with_limits = false;
  GAVEL_FIELDS(names, with_limits);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::cluster_rules) ? 2 : 1; }
};
struct NamedAccounts {
  static constexpr std::uint64_t kKind = 4301;
  static constexpr Level kSince = level_of(Feature::party_ids);
  std::vector<NamedAccount> accounts = {};
  std::vector<Money> limits = {};  ///< If requested, the bidding limit of each account. 0: the cluster's default.
  GAVEL_FIELDS(accounts, limits);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::cluster_rules) ? 2 : 1; }
};

}  // namespace gavel::customers

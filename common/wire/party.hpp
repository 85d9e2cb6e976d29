// Identifies a buyer or a consignor. A gateway chooses the key when a name is entered. After that, only a merge, a link
// or a confirmation by staff changes whom the name stands for.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "common/base/time.hpp"
#include "common/wire/fields.hpp"

namespace gavel {

enum class PartyKind : std::uint8_t {
  none = 0,
  person = 1,
  account = 2,  ///< An account without details. The name of an account is never reused.
  name = 3      ///< A name that staff typed. It belongs to no login, and identifies a party only within one sale.
};
constexpr bool is_known(PartyKind kind) { return kind <= PartyKind::name; }
constexpr std::string_view words_for(PartyKind kind) {
  constexpr std::array<std::string_view, 4> kWords{"none", "person", "account", "name"};
  return kWords[static_cast<std::size_t>(kind)];
}

struct PartyKey {
  PartyKind kind = PartyKind::none;
  std::uint64_t person = 0;
  std::string name = {};
  GAVEL_FIELDS(kind, person, name);
  bool operator==(const PartyKey&) const = default;

  static PartyKey of_person(std::uint64_t id) { return {PartyKind::person, id}; }
  /// An account that has a person is that person.
  static PartyKey of_account(std::string account, std::uint64_t id = 0) {
    return id != 0 ? of_person(id) : PartyKey{PartyKind::account, 0, std::move(account)};
  }
  static PartyKey of_name(std::string typed) { return {PartyKind::name, 0, std::move(typed)}; }

  bool is_set() const { return kind != PartyKind::none; }
  /// Such as "person:17", "account:ann" or "name:Miller". Empty if the key is not set.
  std::string text() const {
    if (!is_set()) return {};
    return std::string(words_for(kind)) + ':' + (kind == PartyKind::person ? std::to_string(person) : name);
  }
};

/// The holder of a paddle, or a seller, in one sale.
struct SaleParty {
  std::uint32_t paddle = 0;  ///< 0 for a seller.
  std::string name = {};     ///< As the sale writes it.
  PartyKey key = {};
  std::vector<PartyKey> former = {};  ///< Earlier keys, whose documents and agreements now belong to `key`.
  bool unconfirmed = false;           ///< The name was entered below feature level 4, and may mean an account.
  GAVEL_FIELDS(paddle, name, key, former, unconfirmed);
  bool operator==(const SaleParty&) const = default;

  /// Whether this is a later holder of the same paddle: its former keys include every key that `holder` has had.
  bool succeeds(const SaleParty& holder) const {
    const auto is_former = [this](const PartyKey& one) { return std::ranges::count(former, one) > 0; };
    return paddle == holder.paddle && key != holder.key && is_former(holder.key) &&
           std::ranges::all_of(holder.former, is_former);
  }
};

/// All that other groups need to recognize a person.
struct PersonLinks {
  std::uint64_t person = 0;
  std::string account = {};  ///< Empty if the person has no login.
  std::vector<std::uint64_t> merged_ids = {};
  bool deleted = false;
  GAVEL_FIELDS(person, account, merged_ids, deleted);
  bool operator==(const PersonLinks&) const = default;
};

/// The current links of the people who were merged, linked or unlinked between two versions of the people group.
struct LinkChanges {
  std::uint64_t after = 0;
  std::uint64_t through = 0;
  std::vector<PersonLinks> people = {};
  GAVEL_FIELDS(after, through, people);

  /// False if a group that has reached `version` already has these changes, or lacks earlier ones.
  bool continues(std::uint64_t version) const { return after <= version && version < through; }
};

/// An account whose name is exactly the one that was looked up.
struct NamedAccount {
  std::string name = {};
  std::uint64_t person = 0;
  WallTime created = {};
  bool deleted = false;
  GAVEL_FIELDS(name, person, created, deleted);
};

/// Whom a login stands for now. An archived sale learns of no merge or link, so the gateway adds this to a query.
struct AccountLinks {
  std::string account = {};
  WallTime created = {};
  std::vector<std::uint64_t> people = {};  ///< The account's person, and then the IDs that were merged into it.
  // These two are as in ledger::ReassignedPaddles.
  std::vector<SaleParty> holders = {};
  std::vector<std::string> sales = {};
  GAVEL_FIELDS(account, created, people, holders, sales);
  bool operator==(const AccountLinks&) const = default;
};

}  // namespace gavel

// Stores each account's role, bidding limit and aliases. An account name or alias is reserved permanently, together
// with all names that look like it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "common/wire/shop/customers.hpp"
#include "node/services/sql/table.hpp"
#include "node/shop/text.hpp"

namespace gavel::shop {

/// An account without a row has the default profile.
struct ProfileRow {
  static constexpr std::string_view kTable = "profiles";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 1;
  std::string account;
  AccountRole role = AccountRole::usual;
  std::int64_t bid_limit = 0;
  std::string currency;
  std::string alias;
  GAVEL_FIELDS(account, role, bid_limit, currency, alias);
};
struct AliasRow {
  static constexpr std::string_view kTable = "aliases";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 1;
  std::string alias;
  std::string account;
  GAVEL_FIELDS(alias, account);
};
struct LikenessRow {
  static constexpr std::string_view kTable = "likenesses";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 1;
  std::uint64_t likeness = 0;
  std::string name;
  GAVEL_FIELDS(likeness, name);
};

struct ClerkRow {
  static constexpr std::string_view kTable = "clerks";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 1;
  std::string account = {};
  bool clerk = false;
  GAVEL_FIELDS(account, clerk);
};
struct CashierRow {
  static constexpr std::string_view kTable = "cashiers";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 1;
  std::string account = {};
  bool cashier = false;
  GAVEL_FIELDS(account, cashier);
};

class Profiles {
 public:
  Profiles(SQLite::Database& database, RowSum& sum);

  Profile of(const std::string& account) const;
  void set(const std::string& account, const Profile& profile);
  bool has_admin() const { return with_role_.first(AccountRole::house).has_value(); }
  std::vector<ProfileRow> admins() const { return with_role_.all(AccountRole::house); }

  std::optional<std::string> name_like(const Likeness& likeness) const;
  /// Refuses a name that looks like a reserved one.
  Objection check_free(const std::string& name, const Likeness& likeness) const;
  /// Call check_free() first.
  void reserve(const std::string& name, const Likeness& likeness);

  Objection take_alias(const std::string& account, const std::string& alias, const Likeness& likeness);
  std::vector<std::string> aliases_of(const std::string& account) const;
  std::optional<std::string> account_behind(const std::string& alias) const;

  std::uint64_t count() const {
    return profiles_.count() + aliases_.count() + likenesses_.count() + clerks_.count() + cashiers_.count();
  }

 private:
  Table<ProfileRow> profiles_;
  Table<AliasRow> aliases_;
  Table<LikenessRow> likenesses_;
  Table<ClerkRow> clerks_;
  Table<CashierRow> cashiers_;
  Selection<AliasRow> of_account_;
  Selection<ProfileRow> with_role_;
};

}  // namespace gavel::shop

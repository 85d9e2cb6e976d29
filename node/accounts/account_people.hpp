// The person behind each account, as the people group has reported it, and the rules for registering for a sale.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "common/wire/shop/registration.hpp"
#include "node/accounts/profiles.hpp"
#include "node/services/sql/table.hpp"

namespace gavel::shop {

class AccountPeople {
 public:
  AccountPeople(SQLite::Database& database, RowSum& sum);

  /// The account exists. Returns false if the update is not newer than the stored one.
  bool update(const customers::SetPerson& set, Profiles& profiles);
  customers::Eligibility eligibility_of(const std::string& account) const;

  /// How many accounts were removed because their person was deleted.
  std::uint64_t removals() const;

  customers::RegistrationRules change(const customers::SetRegistrationRules& set);
  customers::RegistrationRules rules() const;

  std::uint64_t count() const;

 private:
  struct PersonRow {
    static constexpr std::string_view kTable = "account_people";
    static constexpr std::size_t kKeys = 1;
    static constexpr std::size_t kFixed = 1;
    std::string account = {};
    std::uint64_t version = 0;
    std::uint64_t person = 0;
    bool email_verified = false;
    bool has_address = false;
    bool approved = false;
    bool leaving = false;
    GAVEL_FIELDS(account, version, person, email_verified, has_address, approved, leaving);
  };
  struct RulesRow {
    static constexpr std::string_view kTable = "registration_rules";
    static constexpr std::size_t kKeys = 1;
    static constexpr std::size_t kFixed = 1;
    std::uint32_t id = 1;
    bool email_required = false;
    bool address_required = false;
    GAVEL_FIELDS(id, email_required, address_required);
  };
  struct RemovalsRow {
    static constexpr std::string_view kTable = "account_removals";
    static constexpr std::size_t kKeys = 1;
    static constexpr std::size_t kFixed = 1;
    std::uint32_t id = 1;
    std::uint64_t removals = 0;
    GAVEL_FIELDS(id, removals);
  };

  void count_removal();

  Table<PersonRow> people_;
  Table<RemovalsRow> removals_;
  Table<RulesRow> rules_;
};

}  // namespace gavel::shop

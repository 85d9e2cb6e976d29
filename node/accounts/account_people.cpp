#include "node/accounts/account_people.hpp"

namespace gavel::shop {

AccountPeople::AccountPeople(SQLite::Database& database, RowSum& sum)
    : people_(database, sum), removals_(database, sum), rules_(database, sum) {}

bool AccountPeople::update(const customers::SetPerson& set, Profiles& profiles) {
  const auto before = people_.find(set.name);
  if (before && before->version >= set.version) return false;
  const PersonRow row{set.name,        set.version,  set.person, set.email_verified,
                      set.has_address, set.approved, set.leaving};
  if (before)
    people_.update(*before, row);
  else
    people_.insert(row);
  if (set.remove) count_removal();
  if (set.approved == (before && before->approved)) return true;
  // A clerk can approve people, so an approval does not override the role guest that an admin has assigned.
  Profile profile = profiles.of(set.name);
  if (set.approved && profile.role == AccountRole::usual)
    profile.role = AccountRole::bidder;
  else if (!set.approved && profile.role == AccountRole::bidder && !profile.clerk)
    profile.role = AccountRole::usual;
  profiles.set(set.name, profile);
  return true;
}

customers::Eligibility AccountPeople::eligibility_of(const std::string& account) const {
  const PersonRow row = people_.find(account).value_or(PersonRow{});
  const auto required = rules();
  return {row.person, required.email_required && !row.email_verified, required.address_required && !row.has_address,
          row.leaving};
}

std::uint64_t AccountPeople::removals() const {
  return removals_.find(RemovalsRow{}.id).value_or(RemovalsRow{}).removals;
}

void AccountPeople::count_removal() {
  if (const auto before = removals_.find(RemovalsRow{}.id))
    removals_.update(*before, {before->id, before->removals + 1});
  else
    removals_.insert({.removals = 1});
}

customers::RegistrationRules AccountPeople::change(const customers::SetRegistrationRules& set) {
  const auto before = rules_.find(RulesRow{}.id);
  RulesRow row = before.value_or(RulesRow{});
  row.email_required = set.email_required.value_or(row.email_required);
  row.address_required = set.address_required.value_or(row.address_required);
  if (before)
    rules_.update(*before, row);
  else
    rules_.insert(row);
  return rules();
}

customers::RegistrationRules AccountPeople::rules() const {
  const RulesRow row = rules_.find(RulesRow{}.id).value_or(RulesRow{});
  return {row.email_required, row.address_required};
}

std::uint64_t AccountPeople::count() const { return people_.count() + removals_.count() + rules_.count(); }

}  // namespace gavel::shop

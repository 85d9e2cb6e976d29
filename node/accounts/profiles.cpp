#include "node/accounts/profiles.hpp"

#include <utility>

#include "common/text/text.hpp"
#include "common/text/wording.hpp"
#include "node/shop/legacy/released_words.hpp"
#include "node/shop/purchase_book.hpp"

namespace gavel::shop {

Profiles::Profiles(SQLite::Database& database, RowSum& sum)
    : profiles_(database, sum, "CREATE INDEX IF NOT EXISTS profiles_by_role ON profiles (role);"),
      aliases_(database, sum, "CREATE INDEX IF NOT EXISTS aliases_by_account ON aliases (account);"),
      likenesses_(database, sum),
      clerks_(database, sum),
      cashiers_(database, sum),
      of_account_(database, "WHERE account = ? ORDER BY alias"),
      with_role_(database, "WHERE role = ? ORDER BY account") {}

Profile Profiles::of(const std::string& account) const {
  auto row = profiles_.find(account);
  if (!row) return {};
  const bool clerk = row->role == AccountRole::bidder && clerks_.find(account);
  return {row->role, money(row->bid_limit, row->currency), std::move(row->alias), clerk,
          clerk && cashiers_.find(account)};
}

void Profiles::set(const std::string& account, const Profile& profile) {
  const ProfileRow row{account, profile.role, profile.limit.minor, std::string(profile.limit.currency.code()),
                       profile.alias};
  if (const auto before = profiles_.find(account))
    profiles_.update(*before, row);
  else if (profile != Profile{})
    profiles_.insert(row);
  const auto clerk = clerks_.find(account);
  if (clerk && !profile.clerk) clerks_.remove(*clerk);
  if (!clerk && profile.clerk) clerks_.insert({account, true});
  const auto cashier = cashiers_.find(account);
  if (cashier && !profile.cashier) cashiers_.remove(*cashier);
  if (!cashier && profile.cashier) cashiers_.insert({account, true});
}

std::optional<std::string> Profiles::name_like(const Likeness& likeness) const {
  for (const auto look : likeness)
    if (auto taken = likenesses_.find(look)) return std::move(taken->name);
  return {};
}

Objection Profiles::check_free(const std::string& name, const Likeness& likeness) const {
  const auto taken = name_like(likeness);
  if (!taken) return {};
  const std::string which = *taken == name ? "" : " looks like " + gavel::quoted(*taken) + ", which";
  return Reason{Refusal::name_taken, gavel::quoted(name) + which + " is taken already: choose another name"};
}

void Profiles::reserve(const std::string& name, const Likeness& likeness) {
  for (const auto look : likeness)
    if (!likenesses_.find(look)) likenesses_.insert({look, name});
}

Objection Profiles::take_alias(const std::string& account, const std::string& alias, const Likeness& likeness) {
  const auto holder = account_behind(alias);
  if (holder && *holder != account)
    return Reason{Refusal::name_taken, gavel::quoted(alias) + " is taken already: choose another name"};
  if (!holder && !alias.empty()) {
    if (auto wrong = check_account("alias", alias)) return wrong;
    if (auto wrong = check_free(alias, likeness)) return wrong;
    if (aliases_of(account).size() >= customers::kMaxAliases)
      return Reason{
          Refusal::limit_exceeded,
          worded(released::kTooManyAliases, "your account has reached its limit of {0} aliases; reuse one of them",
                 {customers::kMaxAliases})};
    reserve(alias, likeness);
    aliases_.insert({alias, account});
  }
  Profile profile = of(account);
  profile.alias = alias;
  set(account, profile);
  return {};
}

std::vector<std::string> Profiles::aliases_of(const std::string& account) const {
  std::vector<std::string> all;
  of_account_.each([&all](AliasRow row) { all.push_back(std::move(row.alias)); }, account);
  return all;
}

std::optional<std::string> Profiles::account_behind(const std::string& alias) const {
  auto row = aliases_.find(alias);
  return row ? std::optional(std::move(row->account)) : std::nullopt;
}

}  // namespace gavel::shop

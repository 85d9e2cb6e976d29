// The commands and queries of the accounts group that are in common/wire/shop/logins.hpp.
#include <algorithm>
#include <utility>

#include "common/base/print.hpp"
#include "common/text/generated_names.hpp"
#include "common/text/text.hpp"
#include "common/wire/people/links.hpp"
#include "node/accounts/customers.hpp"
#include "node/services/edit_conflict.hpp"

namespace gavel {
namespace {

customers::Refused refusal_for(const shop::Objection& objection) {
  return {objection->refusal, objection->message, objection->code};
}

/// Names a login in lists. It gives nothing away, because the session's key is itself a digest.
std::string login_id(const shop::SessionKey& session) { return in_hex(session.bytes.substr(0, 6)); }

bool has_staff_role(const shop::Profile& profile) { return profile.role == shop::AccountRole::house || profile.clerk; }

}  // namespace

customers::SignInPolicy CustomersService::policy() const {
  const auto row = policy_.find(std::uint32_t{1});
  if (!row) return {};
  return {row->strong_passwords, row->minimum_length, row->staff_totp};
}

bool CustomersService::needs_totp(const shop::Profile& profile) const {
  return has_staff_role(profile) && policy().staff_totp;
}

customers::Reply CustomersService::on(const Context& /*context*/, const customers::SetSignInPolicy& set) {
  const auto before = policy();
  if (set.seen && *set.seen != before.minimum_length)
    return with_code("edit_conflict"_code, customers::Refused{shop::Refusal::conflict, kEditConflict});
  const shop::PolicyRow row{1, set.strong_passwords.value_or(before.strong_passwords),
                            set.minimum_length.value_or(before.minimum_length),
                            set.staff_totp.value_or(before.staff_totp)};
  if (const auto wrong = shop::check_number("minimum length", row.minimum_length, customers::kLeastMinimumLength,
                                            customers::kMostMinimumLength))
    return refusal_for(wrong);
  if (const auto stored = policy_.find(row.id))
    policy_.update(*stored, row);
  else
    policy_.insert(row);
  return policy();
}

customers::Reply CustomersService::on(const Context& context, const customers::BeginLogin& begin) {
  if (const auto wrong = shop::check_login(begin.login)) return refusal_for(wrong);
  const auto [account, objection] = sessions_.check_password(context, begin.proof);
  if (objection) return refusal_for(objection);
  if (const auto wrong = second_factors_.use(context.time, account->name, begin.proof.code)) return refusal_for(wrong);
  return reply_to(sessions_.begin(context, *account, begin.login, begin.proof.place));
}

bool CustomersService::needs_setup() const { return counters_.get("had_staff") == 0 && !profiles_.has_admin(); }

customers::LastAdmin CustomersService::last_admin() const {
  customers::LastAdmin last;
  for (const shop::ProfileRow& admin : profiles_.admins()) {
    const customers::Eligibility owner = account_people_.eligibility_of(admin.account);
    if (owner.leaving) continue;
    if (!last.account.empty()) return {};
    last = {admin.account, owner.person};
  }
  return last;
}

std::optional<customers::Refused> CustomersService::check_not_last_admin(const Context& context,
                                                                         const std::string& account) const {
  if (!has(context.level, Feature::account_safeguards) || last_admin().account != account) return {};
  return with_code("last_admin"_code, customers::Refused{shop::Refusal::conflict,
                                                         "cannot remove the last admin, " + gavel::quoted(account) +
                                                             ". Make another account an admin first"});
}

void CustomersService::set_password(const Context& context, const shop::AccountRow& account,
                                    const shop::PasswordHash& password) {
  sessions_.set_password(context, account, password);
  notify_owner(context, account.name, mail::Notice::password_changed);
}

void CustomersService::notify_owner(const Context& context, const std::string& account, mail::Notice notice) {
  if (!has(context.level, Feature::account_safeguards)) return;
  if (const auto person = account_people_.eligibility_of(account).person; person != 0)
    notices_.add({person, notice, context.time});
}

/// Creating the first admin or clerk, by any command, permanently invalidates the setup token.
void CustomersService::set_profile(const Context& context, const std::string& account, const shop::Profile& profile) {
  profiles_.set(account, profile);
  if (context.level >= 3 && has_staff_role(profile)) counters_.set("had_staff", 1);
}

/// Any reader of a mailbox may have a login from a link. An invitation's login looks like a sign-up without a name, so
/// an account with a generated name loses all its logins. Of another account, only the latest login by link is known.
/// Its other logins stay, because scripts log in first and get their role afterwards.
void CustomersService::end_mailed_logins_on_promotion(const Context& context, const std::string& account,
                                                      const shop::Profile& next) {
  if (!has(context.level, Feature::staff_promotions) || !has_staff_role(next) || has_staff_role(profiles_.of(account)))
    return;
  if (is_generated_name(account)) {
    end_logins(account);
  } else if (const auto by_link = link_logins_.find(account)) {
    if (const auto session = sessions_.find({account, by_link->session})) end(*session);
  }
}

customers::Reply CustomersService::on(const Context& context, const customers::OpenAccount& open) {
  if (const auto wrong = shop::check_login(open.login)) return refusal_for(wrong);
  if (open.first_admin && !needs_setup())
    return with_code(
        "already_set_up"_code,
        customers::Refused{shop::Refusal::conflict,
                           "this cluster is already set up, so its setup token is no longer valid. Log in instead"});
  if (open.existing && sessions_.check_sign_up(context, *open.existing))
    return on(context, customers::BeginLogin{*open.existing, open.login});
  const auto role = open.first_admin ? shop::AccountRole::house : shop::AccountRole::usual;
  auto created = on(context, customers::CreateAccount{open.name, open.password, open.likeness, role});
  if (std::holds_alternative<customers::Refused>(created)) return created;
  return reply_to(sessions_.begin(context, *sessions_.account(open.name), open.login, open.place));
}

customers::Reply CustomersService::on(const Context& context, const customers::SetPassword& set) {
  if (!sessions_.use(context, {set.proof.account, set.session})) return no_session();
  const auto [account, objection] = sessions_.check_password(context, set.proof);
  if (objection) return refusal_for(objection);
  set_password(context, *account, set.next);
  return end_logins(account->name, set.session);
}

bool CustomersService::is_link_used(const std::string& account, WallTime issued) const {
  if (shop::broken(shop::Mistake::accepts_used_link)) return false;
  const auto login = link_logins_.find(account);
  return issued <= sessions_.password_changed(account) || (login && issued <= login->issued);
}

/// A retry must not bring back a login that a logout or a new password has ended.
bool CustomersService::is_retry(const customers::BeginLoginByLink& begin) const {
  const auto first = link_logins_.find(begin.account);
  return first && first->issued == begin.issued && first->retry_key == begin.retry_key &&
         sessions_.find({begin.account, first->session}) && sessions_.password_changed(begin.account) < begin.issued;
}

customers::Reply CustomersService::on(const Context& context, const customers::BeginLoginByLink& begin) {
  if (const auto wrong = shop::check_login(begin.login)) return refusal_for(wrong);
  const auto account = sessions_.account(begin.account);
  if (!account || begin.issued + people::kResetLinkLifetime <= context.time ||
      (is_link_used(account->name, begin.issued) && !is_retry(begin)))
    return customers::Refused{shop::Refusal::link_invalid, std::string(people::kLinkInvalid)};
  if (has_staff_role(profiles_.of(account->name)) || second_factors_.is_on(account->name))
    return with_code("password_required"_code,
                     customers::Refused{shop::Refusal::forbidden,
                                        "staff and accounts with a second factor cannot log in with a link. Log in "
                                        "with your password, or use the link to choose a new one"});
  const auto begun = sessions_.begin(context, *account, begin.login, begin.place);
  if (!begun.objection) {
    if (const auto earlier = link_logins_.find(account->name)) link_logins_.remove(*earlier);
    link_logins_.insert({.account = account->name,
                         .issued = begin.issued,
                         .session = begin.login.session,
                         .retry_key = begin.retry_key});
  }
  return reply_to(begun);
}

customers::Reply CustomersService::on(const Context& context, const customers::SetPasswordByLink& set) {
  const auto account = sessions_.account(set.account);
  if (!account || is_link_used(account->name, set.issued) || set.issued + people::kResetLinkLifetime <= context.time)
    return customers::Refused{shop::Refusal::link_invalid, std::string(people::kLinkInvalid)};
  // The link's time is that of another group, whose clock may be ahead.
  Context later = context;
  later.time = std::max(context.time, set.issued);
  set_password(later, *account, set.next);
  sessions_.trust(context, account->name, set.place);
  end_logins(account->name);
  return customers::AccountNow{told(*account)};
}

customers::Reply CustomersService::on(const Context& context, const customers::SetTotp& set) {
  if (!sessions_.use(context, {set.proof.account, set.session})) return no_session();
  const auto [account, objection] = sessions_.check_password(context, set.proof);
  if (objection) return refusal_for(objection);
  if (!set.secret.bytes.empty()) {
    if (const auto wrong = second_factors_.enable(context.time, account->name, set)) return refusal_for(wrong);
    notify_owner(context, account->name, mail::Notice::second_factor_on);
    return end_logins(account->name, set.session);
  }
  if (const auto wrong = second_factors_.use(context.time, account->name, set.proof.code)) return refusal_for(wrong);
  if (!second_factors_.remove(account->name))
    return with_code("second_factor_missing"_code,
                     customers::Refused{shop::Refusal::conflict, "this account has no second factor"});
  notify_owner(context, account->name, mail::Notice::second_factor_off);
  return customers::LoggedOut{};
}

customers::Reply CustomersService::on(const Context& context, const customers::ResetTotp& reset) {
  const auto account = sessions_.account(reset.name);
  if (!account) return no_account(reset.name);
  if (!second_factors_.remove(account->name))
    return with_code(
        "second_factor_missing"_code,
        customers::Refused{shop::Refusal::conflict, gavel::quoted(account->name) + " has no second factor"});
  notify_owner(context, account->name, mail::Notice::second_factor_off);
  return end_logins(account->name);
}

customers::Reply CustomersService::on(const shop::SessionRow& session, const customers::RevokeLogin& revoke) {
  for (const auto& one : sessions_.of(session.account)) {
    if (login_id(one.session) != revoke.login) continue;
    end(one);
    return customers::LoggedOut{1};
  }
  return customers::Refused{shop::Refusal::unknown_item,
                            "you have no login " + gavel::quoted(revoke.login) + ". It may have ended already"};
}

customers::LoggedOut CustomersService::end_logins(const std::string& account, const shop::SessionKey& except) {
  customers::LoggedOut ended;
  for (const auto& session : sessions_.of(account)) {
    if (session.session == except) continue;
    end(session);
    ++ended.sessions;
  }
  return ended;
}

customers::Answer CustomersService::on(const customers::AskLogins& ask) const {
  if (!sessions_.find(ask.by)) return no_session();
  const std::string& account = ask.by.account;
  customers::Logins list{{},
                         second_factors_.is_on(account),
                         needs_totp(profiles_.of(account)),
                         second_factors_.recovery_codes_left(account)};
  for (const auto& session : sessions_.of(account)) {
    const auto login = sessions_.login(session.session).value_or(shop::LoginRow{});
    list.logins.push_back({login_id(session.session), session.session == ask.by.session, login.remembered, login.device,
                           login.place, login.began,
                           login.remembered ? login.last_used : session.until + -customers::kIdle, session.until});
  }
  std::ranges::stable_sort(list.logins, std::ranges::greater(), &customers::Login::last_used);
  return list;
}

customers::Answer CustomersService::on(const customers::AskSignInPolicy& /*ask*/) const { return policy(); }

customers::Answer CustomersService::on(const customers::AskCredentials& ask) const {
  auto known = sessions_.password(ask.name, ask.place);
  if (const auto alike = known.hash ? std::nullopt : profiles_.name_like(ask.likeness))
    known = sessions_.password(*alike, ask.place);
  return customers::Credentials{known.name, known.hash.value_or(shop::PasswordHash{}), known.wait, policy()};
}

void CustomersService::remove_account(const std::string& name) {
  const auto account = sessions_.account(name);
  if (!account) return;
  end_logins(account->name);
  carts_.forget_saved(account->name);
  for (const auto& row : watchlists_.of(account->name)) watchlists_.remove(row.account, row.sale, row.lot);
  second_factors_.remove(account->name);
  if (const auto login = link_logins_.find(account->name)) link_logins_.remove(*login);
  profiles_.set(account->name, {});
  sessions_.remove(*account);
}

}  // namespace gavel

#include "node/accounts/sessions.hpp"

#include <algorithm>
#include <limits>
#include <utility>

#include "common/text/text.hpp"
#include "common/text/wording.hpp"
#include "node/shop/legacy/released_words.hpp"

namespace gavel::shop {
namespace {

/// Rows that one sweep removes of each table; the next one goes on.
constexpr std::size_t kSweptAtOnce = 256;
/// After so long without another wrong password, the place has a clean sheet.
constexpr Duration kWrongForgotten = std::chrono::minutes(10);

Reason not_matched() { return {Refusal::wrong_password, "there is no account with that name and password"}; }

/// It covers every reason, because the others would show that the address has an account.
Reason address_not_matched() {
  return {Refusal::wrong_password,
          "there is no account with that e-mail address and password. An address works only after you verify it, and "
          "you have to wait after " +
              std::to_string(customers::kMaxWrong) + " wrong passwords"};
}

/// The key under which an account's failed sign-ups count. No account's name has a line break.
std::string sign_ups_of(const std::string& account) { return '\n' + account; }

std::string counted_as(const std::string& place) { return broken(Mistake::locks_everybody) ? std::string() : place; }

}  // namespace

Reason session_key_taken() {
  return with_code("session_key_taken"_code,
                   Reason{Refusal::conflict, worded(released::kSessionKeyTaken,
                                                    "another session already uses that key; generate a new key")});
}

Objection check_login(const customers::NewLogin& login) {
  if (auto wrong =
          check_number("bytes of the session's key", login.session.bytes.size(), kSessionKeyBytes, kSessionKeyBytes))
    return wrong;
  if (is_user_text(login.device, 0, customers::kMaxDevice)) return {};
  return Reason{Refusal::bad_field, "device: " + gavel::quoted(login.device) + " must be plain text of at most " +
                                        std::to_string(customers::kMaxDevice) + " bytes"};
}

Sessions::Sessions(SQLite::Database& database, RowSum& sum)
    : accounts_(database, sum),
      sessions_(database, sum,
                "CREATE INDEX IF NOT EXISTS sessions_by_account ON sessions (account, until);"
                "CREATE INDEX IF NOT EXISTS sessions_by_end ON sessions (until);"),
      wrong_(database, sum, "CREATE INDEX IF NOT EXISTS wrong_passwords_by_end ON wrong_passwords (until);"),
      after_(database, "WHERE folded_name > ? ORDER BY folded_name LIMIT ?"),
      of_account_(database, "WHERE account = ? ORDER BY until, session"),
      over_(database, "WHERE until <= ? ORDER BY until, session LIMIT ?"),
      forgotten_(database, "WHERE until <= ? ORDER BY until, account, place LIMIT ?"),
      next_over_(database, "SELECT min(until) FROM sessions"),
      next_forgotten_(database, "SELECT min(until) FROM wrong_passwords"),
      logins_(database, sum),
      changes_(database, sum),
      removed_(database, sum),
      cap_(database, sum) {}

Objection Sessions::create(const Context& context, const customers::CreateAccount& create) {
  if (auto wrong = check_account("account", create.name)) return wrong;
  if (auto wrong = check_number("bytes of the password's hash", create.password.bytes.size(), 1, kMaxPasswordHash))
    return wrong;
  const AccountRow account{folded(create.name), create.name, create.password, context.time};
  if (accounts_.find(account.folded_name))
    return Reason{Refusal::name_taken,
                  worded(released::kAccountExists, "account {0} already exists; choose another name, or log in",
                         {gavel::quoted(create.name)})};
  if (removed_.find(account.folded_name))
    return Reason{Refusal::name_taken, gavel::quoted(create.name) + " is taken already: choose another name"};
  accounts_.insert(account);
  return {};
}

Sessions::Checked Sessions::check_password(const Context& context, const customers::Proof& proof) {
  if (!is_plain_text(proof.place, 0, customers::kMaxPlace))
    return {
        {},
        Reason{Refusal::bad_field, worded(released::kInvalidPlace, "place: {0} must be plain text of at most {1} bytes",
                                          {gavel::quoted(proof.place), customers::kMaxPlace})}};
  const auto refused = [&proof] { return Checked{{}, proof.by_email ? address_not_matched() : not_matched()}; };
  const std::string place = counted_as(proof.place);
  if (!proof.namesake.empty() && wait(proof.namesake, place) <= context.time)
    count_failure(context, proof.namesake, place);
  auto account = accounts_.find(folded(proof.account));
  if (!account) return refused();
  if (const WallTime until = wait(account->name, place); until > context.time) {
    if (proof.by_email) return refused();
    return {{}, Reason{Refusal::wait, "too many wrong passwords: try again in " + seconds_until(until, context.time)}};
  }
  if (!proof.matched) {
    count_failure(context, account->name, place);
    return refused();
  }
  if (proof.compared && proof.compared != digest_of(account->password.bytes)) return refused();
  if (const auto before = wrong_.find(account->name, place)) wrong_.remove(*before);
  return {std::move(account), {}};
}

std::optional<AccountRow> Sessions::check_sign_up(const Context& context, const customers::Proof& proof) {
  const auto account = accounts_.find(folded(proof.account));
  if (!account || !is_plain_text(proof.place, 0, customers::kMaxPlace)) return {};
  const std::string place = counted_as(proof.place);
  const std::string key = sign_ups_of(account->name);
  // Guesses from elsewhere must not give the owner a second account.
  const WallTime until =
      cap_.knows(account->name, place) ? wrong_.find(key, place).value_or(WrongRow{}).wait : wait(key, place);
  if (until > context.time) return {};
  if (proof.matched) return check_password(context, proof).account;
  count_failure(context, key, place);
  return {};
}

WallTime Sessions::wait(const std::string& account, const std::string& place) const {
  const auto wrong = wrong_.find(account, place);
  return std::max(wrong ? wrong->wait : WallTime{}, cap_.wait(account, place));
}

void Sessions::count_failure(const Context& context, const std::string& account, const std::string& place) {
  const auto before = wrong_.find(account, place);
  const bool remembered = before && before->until > context.time;
  WrongRow now{account, place, remembered ? before->in_a_row + 1 : 1, {}, context.time + kWrongForgotten};
  if (now.in_a_row >= customers::kMaxWrong) now.wait = context.time + customers::kWrongWait;
  if (before)
    wrong_.update(*before, now);
  else
    wrong_.insert(now);
  if (context.level >= 3) cap_.failed(context.time, account, place);
}

void Sessions::trust(const Context& context, const std::string& account, const std::string& place) {
  if (const auto wrong = wrong_.find(account, place)) wrong_.remove(*wrong);
  cap_.succeeded(context.time, account, place);
}

Sessions::Begun Sessions::begin(const Context& context, const AccountRow& account, const customers::NewLogin& login,
                                const std::string& place) {
  if (const auto known = sessions_.find(login.session)) {
    if (known->account == account.name && known->until > context.time) return {known, false, {}, {}};
    return {{}, false, {}, session_key_taken()};
  }
  const SessionRow session{login.session, account.name,
                           context.time + (login.remember ? customers::kRemembered : customers::kIdle)};
  Begun begun{session, true, {}, {}};
  auto others = of(account.name);
  std::ranges::stable_sort(others, {}, [this](const SessionRow& one) {
    const auto row = logins_.find(one.session);
    return row && row->remembered ? row->last_used : one.until + -customers::kIdle;
  });
  for (std::size_t i = 0; i + customers::kMaxSessions <= others.size(); ++i) {
    end(others[i]);
    begun.ended.push_back(others[i].session);
  }
  sessions_.insert(session);
  if (context.level >= 3) {
    logins_.insert({login.session, login.remember, login.device, place, context.time, context.time});
    cap_.succeeded(context.time, account.name, place);
  }
  return begun;
}

void Sessions::end(const SessionRow& session) {
  sessions_.remove(session);
  if (const auto row = logins_.find(session.session)) logins_.remove(*row);
}

void Sessions::set_password(const Context& context, const AccountRow& account, const PasswordHash& password) {
  AccountRow now = account;
  now.password = password;
  accounts_.update(account, now);
  if (context.level < 3) return;
  if (const auto before = changes_.find(account.name))
    changes_.update(*before, {account.name, std::max(before->changed, context.time)});
  else
    changes_.insert({account.name, context.time});
  cap_.clear_failures(account.name);
}

WallTime Sessions::password_changed(const std::string& account) const {
  return changes_.find(account).value_or(PasswordChangeRow{}).changed;
}

void Sessions::remove(const AccountRow& account) {
  if (const auto row = changes_.find(account.name)) changes_.remove(*row);
  cap_.forget(account.name);
  cap_.forget(sign_ups_of(account.name));
  accounts_.remove(account);
  removed_.insert({account.folded_name, account.made});
}

std::optional<SessionRow> Sessions::find(const Caller& by) const {
  auto session = sessions_.find(by.session);
  if (session && session->account == by.account) return session;
  return {};
}

std::optional<SessionRow> Sessions::use(const Context& context, const Caller& by) {
  const auto session = find(by);
  if (!session || (session->until <= context.time && !broken(Mistake::never_silent))) return {};
  if (const auto before = logins_.find(session->session); before && before->remembered) {
    LoginRow used = *before;
    used.last_used = context.time;
    logins_.update(*before, used);
    return session;
  }
  SessionRow now = *session;
  now.until = context.time + customers::kIdle;
  if (now.until != session->until) sessions_.update(*session, now);
  return now;
}

customers::Password Sessions::password(const std::string& name, const std::string& place) const {
  const auto account = accounts_.find(folded(name));
  if (!account) return {};
  return {account->password, wait(account->name, place), account->name};
}

std::vector<SessionKey> Sessions::sweep(const Context& context) {
  std::vector<SessionKey> ended;
  for (const auto& session : over_.all(context.time, kSweptAtOnce)) {
    end(session);
    ended.push_back(session.session);
  }
  for (const auto& row : forgotten_.all(context.time, kSweptAtOnce)) wrong_.remove(row);
  return ended;
}

std::optional<WallTime> Sessions::next_sweep() const {
  constexpr WallTime kNone{std::numeric_limits<std::int64_t>::max()};
  const WallTime next = std::min(next_over_.value_or(kNone), next_forgotten_.value_or(kNone));
  if (next == kNone) return {};
  return next;
}

std::uint64_t Sessions::count() const {
  return accounts_.count() + sessions_.count() + wrong_.count() + logins_.count() + changes_.count() +
         removed_.count() + cap_.count();
}

}  // namespace gavel::shop

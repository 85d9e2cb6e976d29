#include "node/shop/sessions.hpp"

#include <algorithm>
#include <limits>
#include <utility>

#include "common/text/text.hpp"
#include "common/text/wording.hpp"
#include "node/shop/released_words.hpp"

namespace gavel::shop {
namespace {

/// Rows that one sweep removes of each table; the next one goes on.
constexpr std::size_t kSweptAtOnce = 256;
/// After so long without another wrong password, the place has a clean sheet.
constexpr Duration kWrongForgotten = std::chrono::minutes(10);

Reason not_matched() { return {Refusal::wrong_password, "there is no account with that name and password"}; }

std::string seconds_until(WallTime then, WallTime now) {
  return std::to_string((then - now + std::chrono::seconds(1) - Duration(1)) / std::chrono::seconds(1)) + " s";
}

}  // namespace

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
      next_forgotten_(database, "SELECT min(until) FROM wrong_passwords") {}

Objection Sessions::create(const Context& context, const customers::CreateAccount& create) {
  if (auto wrong = check_account("account", create.name)) return wrong;
  if (auto wrong = check_number("bytes of the password's hash", create.password.bytes.size(), 1, kMaxPasswordHash))
    return wrong;
  const AccountRow account{folded(create.name), create.name, create.password, context.time};
  if (accounts_.find(account.folded_name))
    return Reason{Refusal::name_taken,
                  worded(released::kAccountExists, "account {0} already exists; choose another name, or log in",
                         {gavel::quoted(create.name)})};
  accounts_.insert(account);
  return {};
}

Sessions::Begun Sessions::log_in(const Context& context, const customers::LogIn& log_in) {
  const auto refused = [](Reason reason) { return Begun{{}, false, {}, std::move(reason)}; };
  if (log_in.session.bytes.size() != kSessionKeyBytes)
    return refused(
        *check_number("bytes of the session's key", log_in.session.bytes.size(), kSessionKeyBytes, kSessionKeyBytes));
  if (!is_plain_text(log_in.place, 0, customers::kMaxPlace))
    return refused(
        {Refusal::bad_field, worded(released::kInvalidPlace, "place: {0} must be plain text of at most {1} bytes",
                                    {gavel::quoted(log_in.place), customers::kMaxPlace})});
  const auto account = accounts_.find(folded(log_in.name));
  if (!account) return refused(not_matched());
  const std::string place = broken(Mistake::locks_everybody) ? std::string() : log_in.place;
  const auto before = wrong_.find(account->name, place);
  if (before && before->wait > context.time)
    return refused(
        {Refusal::wait, "too many wrong passwords: try again in " + seconds_until(before->wait, context.time)});
  if (!log_in.matched) return refused(wrong(context, account->name, before, place));
  if (log_in.compared && log_in.compared != digest_of(account->password.bytes)) return refused(not_matched());
  if (before) wrong_.remove(*before);

  const SessionRow session{log_in.session, account->name, context.time + customers::kIdle};
  if (const auto known = sessions_.find(log_in.session)) {
    if (known->account == account->name && known->until > context.time && log_in.next.bytes.empty())
      return {known, false, {}, {}};
    return refused({Refusal::conflict,
                    worded(released::kSessionKeyTaken, "another session already uses that key; generate a new key")});
  }
  Begun begun{session, true, {}, {}};
  if (!log_in.next.bytes.empty()) begun.ended = replace_password(*account, log_in.next);
  const auto others = of(account->name);
  for (std::size_t i = 0; i + customers::kMaxSessions <= others.size(); ++i) {
    end(others[i]);
    begun.ended.push_back(others[i].session);
  }
  sessions_.insert(session);
  return begun;
}

std::vector<SessionKey> Sessions::replace_password(const AccountRow& account, const PasswordHash& password) {
  AccountRow now = account;
  now.password = password;
  accounts_.update(account, now);
  std::vector<SessionKey> ended;
  for (const auto& session : of(account.name)) {
    end(session);
    ended.push_back(session.session);
  }
  return ended;
}

Reason Sessions::wrong(const Context& context, const std::string& account, const std::optional<WrongRow>& before,
                       const std::string& place) {
  const bool remembered = before && before->until > context.time;
  WrongRow now{account, place, remembered ? before->in_a_row + 1 : 1, {}, context.time + kWrongForgotten};
  if (now.in_a_row >= customers::kMaxWrong) now.wait = context.time + customers::kWrongWait;
  if (before)
    wrong_.update(*before, now);
  else
    wrong_.insert(now);
  return not_matched();
}

std::optional<SessionRow> Sessions::find(const Caller& by) const {
  auto session = sessions_.find(by.session);
  if (session && session->account == by.account) return session;
  return {};
}

std::optional<SessionRow> Sessions::use(const Context& context, const Caller& by) {
  const auto session = find(by);
  if (!session || (session->until <= context.time && !broken(Mistake::never_silent))) return {};
  SessionRow now = *session;
  now.until = context.time + customers::kIdle;
  if (now.until != session->until) sessions_.update(*session, now);
  return now;
}

customers::Password Sessions::password(const std::string& name, const std::string& place) const {
  const auto account = accounts_.find(folded(name));
  if (!account) return {};
  const auto wrong = wrong_.find(account->name, place);
  return {account->password, wrong ? wrong->wait : WallTime{}, account->name};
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

}  // namespace gavel::shop

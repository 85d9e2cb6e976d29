// Stores accounts, their password hashes, their sessions and failed logins. Failures are counted for each account and
// client address (`place`), so the 30-second wait affects only the guesser's address. FailureCap limits guesses from
// many addresses.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "common/wire/shop/customers.hpp"
#include "node/accounts/failure_cap.hpp"
#include "node/services/service.hpp"
#include "node/services/sql/table.hpp"
#include "node/shop/text.hpp"

namespace gavel::shop {

struct AccountRow {
  static constexpr std::string_view kTable = "accounts";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 2;
  /// Makes account names case-insensitive.
  std::string folded_name;
  std::string name;
  PasswordHash password;
  WallTime made;
  GAVEL_FIELDS(folded_name, name, password, made);
};
struct SessionRow {
  static constexpr std::string_view kTable = "sessions";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 2;
  SessionKey session;
  std::string account;
  WallTime until;
  GAVEL_FIELDS(session, account, until);
};
struct WrongRow {
  static constexpr std::string_view kTable = "wrong_passwords";
  static constexpr std::size_t kKeys = 2;
  static constexpr std::size_t kFixed = 2;
  std::string account;
  std::string place;
  std::uint32_t in_a_row = 0;
  /// Logins from this address are refused until this time.
  WallTime wait;
  /// When this row expires.
  WallTime until;
  GAVEL_FIELDS(account, place, in_a_row, wait, until);
};

/// What is known about a session beyond SessionRow. Sessions that began below level 3 have no such row.
struct LoginRow {
  static constexpr std::string_view kTable = "logins";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 5;
  SessionKey session = {};
  bool remembered = false;
  std::string device = {};
  std::string place = {};
  WallTime began = {};
  WallTime last_used = {};
  GAVEL_FIELDS(session, remembered, device, place, began, last_used);
};
struct PasswordChangeRow {
  static constexpr std::string_view kTable = "password_changes";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 1;
  std::string account = {};
  WallTime changed = {};
  GAVEL_FIELDS(account, changed);
};
/// The name of a deleted account is never given out again, because sales still refer to it.
struct RemovedAccountRow {
  static constexpr std::string_view kTable = "removed_accounts";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 1;
  std::string folded_name = {};
  WallTime made = {};
  GAVEL_FIELDS(folded_name, made);
};

Objection check_login(const customers::NewLogin& login);

class Sessions {
 public:
  Sessions(SQLite::Database& database, RowSum& sum);

  Objection create(const Context& context, const customers::CreateAccount& create);
  /// Ignores case.
  std::optional<AccountRow> account(const std::string& name) const { return accounts_.find(folded(name)); }
  std::vector<AccountRow> accounts_after(const std::string& name, std::size_t most) const {
    return after_.all(folded(name), most);
  }
  /// The caller ends the sessions that the old password began.
  void set_password(const Context& context, const AccountRow& account, const PasswordHash& password);
  /// Returns 0 if the password has not changed since the group reached level 3.
  WallTime password_changed(const std::string& account) const;
  /// The account must have no sessions left.
  void remove(const AccountRow& account);

  struct Checked {
    std::optional<AccountRow> account;
    Objection objection;
  };
  /// Applies the limits on wrong passwords to a gateway's verdict, and counts a failure.
  Checked check_password(const Context& context, const customers::Proof& proof);
  /// The same for a sign-up with the account's address. Its failures block only sign-ups, and never the owner's logins.
  std::optional<AccountRow> check_sign_up(const Context& context, const customers::Proof& proof);
  /// The owner has proved to be at this place, so earlier failures no longer block it.
  void trust(const Context& context, const std::string& account, const std::string& place);

  /// The session and those that were evicted for it, or the reason for a refusal.
  struct Begun {
    std::optional<SessionRow> session;
    bool is_new = false;  ///< False if a retried login found its existing session.
    std::vector<SessionKey> ended;
    Objection objection;
  };
  Begun begin(const Context& context, const AccountRow& account, const customers::NewLogin& login,
              const std::string& place);
  bool is_taken(const SessionKey& session) const { return sessions_.find(session).has_value(); }
  std::optional<LoginRow> login(const SessionKey& session) const { return logins_.find(session); }
  /// Records a use of the caller's session, which extends it unless it is remembered. Returns nothing if the session is
  /// unknown or has expired.
  std::optional<SessionRow> use(const Context& context, const Caller& by);
  /// Like use(), but changes nothing and does not check expiry.
  std::optional<SessionRow> find(const Caller& by) const;
  void end(const SessionRow& session);
  std::vector<SessionRow> of(const std::string& account) const { return of_account_.all(account); }
  customers::Password password(const std::string& name, const std::string& place) const;

  /// Removes expired sessions and failure counts, a few hundred at a time. Returns the removed sessions.
  std::vector<SessionKey> sweep(const Context& context);
  std::optional<WallTime> next_sweep() const;

  std::uint64_t count() const;

 private:
  WallTime wait(const std::string& account, const std::string& place) const;
  void count_failure(const Context& context, const std::string& account, const std::string& place);

  Table<AccountRow> accounts_;
  Table<SessionRow> sessions_;
  Table<WrongRow> wrong_;
  Selection<AccountRow> after_;
  Selection<SessionRow> of_account_;
  Selection<SessionRow> over_;
  Selection<WrongRow> forgotten_;
  Statement next_over_;
  Statement next_forgotten_;
  Table<LoginRow> logins_;
  Table<PasswordChangeRow> changes_;
  Table<RemovedAccountRow> removed_;
  FailureCap cap_;
};

Reason session_key_taken();

}  // namespace gavel::shop

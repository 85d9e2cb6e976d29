// The customers as a replicated service, whose state is a database: accounts with their sessions and carts, what they
// bought, and what they think of each other. It never sees a password, and no key with which somebody could speak for
// another. As the products, it has all that it knows in the database, within the host's transactions, and throws on an
// error of SQLite.
#pragma once

#include <SQLiteCpp/SQLiteCpp.h>

#include <optional>

#include "common/wire/shop/customers.hpp"
#include "node/accounts/account_people.hpp"
#include "node/accounts/approvals.hpp"
#include "node/accounts/change_log.hpp"
#include "node/accounts/profiles.hpp"
#include "node/accounts/second_factors.hpp"
#include "node/accounts/security_notices.hpp"
#include "node/accounts/sessions.hpp"
#include "node/accounts/watchlists.hpp"
#include "node/services/service.hpp"
#include "node/services/sql/counters.hpp"
#include "node/shop/carts.hpp"
#include "node/shop/purchase_book.hpp"
#include "node/shop/ratings.hpp"

namespace gavel::shop {

/// The table has no row until the policy is changed, and one row afterwards.
struct PolicyRow {
  static constexpr std::string_view kTable = "sign_in_policy";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 1;
  std::uint32_t id = 0;
  bool strong_passwords = false;
  std::uint32_t minimum_length = 0;
  bool staff_totp = false;
  GAVEL_FIELDS(id, strong_passwords, minimum_length, staff_totp);
};

/// The newest reset link with which an account has logged in.
struct LinkLoginRow {
  static constexpr std::string_view kTable = "link_logins";
  static constexpr Level kTableLevel = level_of(Feature::link_logins);
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 1;
  std::string account = {};
  WallTime issued = {};
  SessionKey session = {};
  customers::Secret retry_key = {};
  GAVEL_FIELDS(account, issued, session, retry_key);
};

}  // namespace gavel::shop

namespace gavel {

class CustomersService {
 public:
  /// Makes the tables that are not there yet.
  explicit CustomersService(SQLite::Database& database);
  /// Its parts know each other by their place.
  CustomersService(const CustomersService&) = delete;
  CustomersService& operator=(const CustomersService&) = delete;

  /// Within a transaction that the host opened.
  Bytes apply(const Context& context, BytesView command, Events& events);
  /// Reads only.
  Bytes query(BytesView question) const;

  /// See host::DefersWrites.
  void defer_writes() { sum_.defer_writes(); }
  void flush() { sum_.flush(); }

  /// The first session that is over then, unless somebody hears of it before.
  std::optional<WallTime> next_deadline() const { return sessions_.next_sweep(); }
  Bytes deadline_command() const { return wire::encode_any(customers::Command{customers::Sweep{}}); }

  /// Of all rows: as quick as reading a number.
  Digest digest() const;
  /// The same from the rows themselves.
  Digest count_digest() const;
  /// After each deletion, the node erases the account's logins from its disk (node/host/erasure.hpp).
  std::uint64_t deletions() const { return account_people_.removals(); }

 private:
  customers::Reply execute(const Context& context, BytesView bytes);
  customers::Reply on(const Context& context, const customers::CreateAccount& create);
  customers::Reply on(const Context& context, const customers::LogIn& log_in);
  customers::Reply on(const Context& context, const customers::RecordPurchase& record);
  customers::Reply on(const Context& context, const customers::FeedbackCounted& counted);
  customers::Reply on(const Context& context, const customers::Sweep& sweep);
  customers::Reply on(const Context& context, const customers::SetRights& set);
  customers::Reply on(const Context& context, const customers::ReplacePassword& replace);
  customers::Reply on(const Context& context, const customers::SetPerson& set);
  customers::Reply on(const Context& context, const customers::SetRegistrationRules& set);
  customers::Reply on(const Context& /*context*/, const customers::ListWatchers& list) {
    return watchlists_.watchers(list);
  }
  customers::Reply on(const Context& context, const customers::RecordChange& record) {
    return customers::Done{changes_.add(context.time, record)};
  }
  customers::Reply on(const Context& /*context*/, const customers::SecurityNoticesQueued& queued) {
    return customers::Done{notices_.finish(queued)};
  }
  /// Those with a caller: the session is there.
  customers::Reply on(const shop::SessionRow& session, const customers::LogOut& log_out);
  customers::Reply on(const shop::SessionRow& session, const customers::Stay& stay);
  customers::Reply on(const shop::SessionRow& session, const customers::AddToCart& add);
  customers::Reply on(const shop::SessionRow& session, const customers::RemoveFromCart& remove);
  customers::Reply on(const shop::SessionRow& session, const customers::SaveCart& save);
  customers::Reply on(const shop::SessionRow& session, const customers::ClearCart& clear);
  customers::Reply on(const shop::SessionRow& session, const customers::GiveFeedback& give);
  customers::Reply on(const shop::SessionRow& session, const customers::TakeAlias& take);
  customers::Reply on(const shop::SessionRow& session, const customers::WatchLot& watch, WallTime now);
  customers::Reply on(const shop::SessionRow& session, const customers::UnwatchLot& unwatch);

  customers::Answer on(const customers::AskSession& ask) const;
  customers::Answer on(const customers::AskCart& ask) const;
  customers::Answer on(const customers::AskHistory& ask) const;
  customers::Answer on(const customers::AskRating& ask) const;
  customers::Answer on(const customers::AskPassword& ask) const;
  customers::Answer on(const customers::AskUncounted& ask) const;
  customers::Answer on(const customers::AskAccounts& ask) const;
  customers::Answer on(const customers::AskHolder& ask) const;
  customers::Answer on(const customers::AskNamedAccounts& ask) const;
  customers::Answer on(const customers::AskWatchlist& ask) const;
  customers::Answer on(const customers::AskRegistrationRules& ask) const;
  customers::Answer on(const customers::AskChanges& ask) const { return changes_.page(ask); }
  customers::Answer on(const customers::AskSetup& /*ask*/) const { return customers::Setup{needs_setup()}; }
  customers::Answer on(const customers::AskLastAdmin& /*ask*/) const { return last_admin(); }
  customers::Answer on(const customers::AskSecurityNotices& /*ask*/) const { return notices_.oldest(); }

  // Remembered logins, the second factor and the policy (customer_logins.cpp).
  customers::Reply on(const Context& context, const customers::BeginLogin& begin);
  customers::Reply on(const Context& context, const customers::OpenAccount& open);
  customers::Reply on(const Context& context, const customers::SetPassword& set);
  customers::Reply on(const Context& context, const customers::SetPasswordByLink& set);
  customers::Reply on(const Context& context, const customers::BeginLoginByLink& begin);
  customers::Reply on(const Context& context, const customers::SetTotp& set);
  customers::Reply on(const Context& context, const customers::ResetTotp& reset);
  customers::Reply on(const Context& context, const customers::SetSignInPolicy& set);
  customers::Reply on(const shop::SessionRow& session, const customers::RevokeLogin& revoke);
  customers::Answer on(const customers::AskLogins& ask) const;
  customers::Answer on(const customers::AskSignInPolicy& ask) const;
  customers::Answer on(const customers::AskCredentials& ask) const;
  customers::SignInPolicy policy() const;
  bool needs_setup() const;
  bool is_link_used(const std::string& account, WallTime issued) const;
  bool is_retry(const customers::BeginLoginByLink& begin) const;
  customers::LastAdmin last_admin() const;
  /// Returns a refusal if the cluster would have no admin without this account.
  std::optional<customers::Refused> check_not_last_admin(const Context& context, const std::string& account) const;
  void set_password(const Context& context, const shop::AccountRow& account, const shop::PasswordHash& password);
  void notify_owner(const Context& context, const std::string& account, mail::Notice notice);
  void set_profile(const Context& context, const std::string& account, const shop::Profile& profile);
  /// Call it before the account gets the profile `next`.
  void end_mailed_logins_on_promotion(const Context& context, const std::string& account, const shop::Profile& next);
  bool needs_totp(const shop::Profile& profile) const;
  customers::LoggedOut end_logins(const std::string& account, const shop::SessionKey& except = {});
  /// Removes all that the group stores about an account, except for its purchases. Its names stay reserved.
  void remove_account(const std::string& name);

  static customers::Refused no_session();
  static customers::Refused no_account(const std::string& name);
  customers::Reply reply_to(const shop::Sessions::Begun& begun);
  void end(const shop::SessionRow& session);
  customers::SessionNow told(const shop::SessionRow& session) const;
  customers::Account told(const shop::AccountRow& account) const;
  customers::CartNow cart_of(const shop::SessionRow& session) const { return {carts_.of(session.session)}; }

  shop::RowSum sum_;
  shop::Sessions sessions_;
  shop::Profiles profiles_;
  shop::ApprovalList approvals_;
  shop::Carts carts_;
  shop::Ratings ratings_;
  shop::PurchaseBook book_;
  shop::Watchlists watchlists_;
  shop::SecondFactors second_factors_;
  shop::Table<shop::PolicyRow> policy_;
  shop::Table<shop::LinkLoginRow> link_logins_;
  shop::AccountPeople account_people_;
  shop::ChangeLog changes_;
  shop::Counters counters_;
  shop::DueNotices notices_;
};

}  // namespace gavel

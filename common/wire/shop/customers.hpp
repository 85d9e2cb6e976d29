// The messages of the customers group: accounts, sessions, carts, purchase history and seller ratings. They use kinds
// 360 to 399, and newer ones start at 4000. A kind is never reused. All times are entry times (PROTOCOL.md §3).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "common/base/features.hpp"
#include "common/base/time.hpp"
#include "common/wire/codec.hpp"
#include "common/wire/shop/account.hpp"
#include "common/wire/shop/logins.hpp"
#include "common/wire/shop/purchase.hpp"
#include "common/wire/shop/registration.hpp"
#include "common/wire/shop/staff_log.hpp"
#include "common/wire/shop/watchers.hpp"

namespace gavel::customers {

using shop::Caller;
using shop::PasswordHash;
using shop::Purchase;
using shop::Refusal;
using shop::SessionKey;

/// A session expires after this idle time, unless its login is remembered.
inline constexpr Duration kIdle = std::chrono::minutes(5);
/// The most sessions of one account. A further login ends the least recently used one.
inline constexpr std::size_t kMaxSessions = 32;
/// After kMaxWrong wrong passwords in a row, an address must wait for kWrongWait. This does not block other addresses.
inline constexpr std::uint32_t kMaxWrong = 5;
inline constexpr Duration kWrongWait = std::chrono::seconds(30);
/// The longest client address (`place`) of a login, in bytes.
inline constexpr std::size_t kMaxPlace = 64;
/// The most aliases of one account. An alias is never released, because earlier bids still show it.
inline constexpr std::size_t kMaxAliases = 16;
/// The page size for purchases, feedback and accounts.
inline constexpr std::size_t kPage = 50;

/// The most lots on one account's watchlist. Adding another removes the oldest.
inline constexpr std::size_t kMaxWatched = 1'000;

struct CartLine {
  std::uint64_t item = 0;
  std::uint32_t units = 1;
  bool operator==(const CartLine&) const = default;
  GAVEL_FIELDS(item, units);
};

// Commands of sellers and buyers. Those with a caller need a session, and keep it alive.

struct CreateAccount {
  static constexpr std::uint64_t kKind = 360;
  std::string name;
  PasswordHash password;
  shop::Likeness likeness = {};
  shop::AccountRole role = shop::AccountRole::usual;
  bool clerk = false;
  GAVEL_FIELDS(name, password, likeness, role, clerk);
  static constexpr std::size_t fields_at(Level level) { return level < 2 ? 2 : level < 3 ? 4 : 5; }
};
/// The result of the gateway's password check. The session begins if the password matched.
struct LogIn {
  static constexpr std::uint64_t kKind = 361;
  std::string name;
  SessionKey session;
  bool matched = false;
  /// The client's address as the gateway sees it, without the port.
  std::string place;
  /// The digest of the hash that the gateway checked, which detects a concurrent password change. 0 skips that test.
  Digest compared = {};
  /// If not empty, this becomes the password, and the account's other sessions end.
  PasswordHash next = {};
  GAVEL_FIELDS(name, session, matched, place, compared, next);
  static constexpr std::size_t fields_at(Level level) { return level < 2 ? 4 : 6; }
};
/// Ends this session, or all sessions of the account.
struct LogOut {
  static constexpr std::uint64_t kKind = 362;
  Caller by;
  bool everywhere = false;
  GAVEL_FIELDS(by, everywhere);
};
/// Keeps the session alive while the caller sends requests only to other groups.
struct Stay {
  static constexpr std::uint64_t kKind = 363;
  Caller by;
  GAVEL_FIELDS(by);
};
struct AddToCart {
  static constexpr std::uint64_t kKind = 364;
  Caller by;
  CartLine line;
  GAVEL_FIELDS(by, line);
};
struct RemoveFromCart {
  static constexpr std::uint64_t kKind = 365;
  Caller by;
  CartLine line;
  GAVEL_FIELDS(by, line);
};
/// Saves the session's cart. The account's later sessions start with it.
struct SaveCart {
  static constexpr std::uint64_t kKind = 366;
  Caller by;
  GAVEL_FIELDS(by);
};
/// Empties the session's cart, but not the saved cart.
struct ClearCart {
  static constexpr std::uint64_t kKind = 367;
  Caller by;
  GAVEL_FIELDS(by);
};
/// Allowed once for each item that the caller has bought.
struct GiveFeedback {
  static constexpr std::uint64_t kKind = 368;
  Caller by;
  std::uint64_t item = 0;
  bool up = true;
  GAVEL_FIELDS(by, item, up);
};
/// Sets the name on the caller's future bids. An empty alias selects the account name. The gateway fills in `likeness`.
struct TakeAlias {
  static constexpr std::uint64_t kKind = 369;
  Caller by;
  std::string alias;
  shop::Likeness likeness = {};
  GAVEL_FIELDS(by, alias, likeness);
};
/// Adds a lot to the caller's watchlist. The reply is Done.
struct WatchLot {
  static constexpr std::uint64_t kKind = 4000;
  static constexpr Level kSince = 3;
  Caller by = {};
  std::string sale = {};
  std::string lot = {};
  GAVEL_FIELDS(by, sale, lot);
};
/// Removes a lot from the caller's watchlist. The reply is Done.
struct UnwatchLot {
  static constexpr std::uint64_t kKind = 4001;
  static constexpr Level kSince = 3;
  Caller by = {};
  std::string sale = {};
  std::string lot = {};
  GAVEL_FIELDS(by, sale, lot);
};

// Commands of admins.

/// Changes only the fields that are present.
struct SetRights {
  static constexpr std::uint64_t kKind = 373;
  std::string name;
  std::optional<shop::AccountRole> role = {};
  std::optional<Money> limit = {};
  bool clerk = false;                      ///< Goes with the role bidder. Setting a role without it removes it.
  bool cashier = false;                    ///< Implies `clerk`.
  std::optional<shop::Profile> seen = {};  ///< If set, the command fails unless the account still has this profile.
  GAVEL_FIELDS(name, role, limit, clerk, cashier, seen);
  static constexpr std::size_t fields_at(Level level) {
    if (has(level, Feature::checked_edits)) return 6;
    return level < 3 ? 3 : has(level, Feature::sale_day) ? 5 : 4;
  }
};
/// Ends all sessions of the account. The gateway sends it after hashing the new password.
struct ReplacePassword {
  static constexpr std::uint64_t kKind = 374;
  std::string name;
  PasswordHash password;
  GAVEL_FIELDS(name, password);
};

// Commands of nodes. They are idempotent.

/// A purchase that was paid.
struct RecordPurchase {
  static constexpr std::uint64_t kKind = 370;
  Purchase purchase;
  GAVEL_FIELDS(purchase);
};
/// Confirms that the products group has counted this feedback.
struct FeedbackCounted {
  static constexpr std::uint64_t kKind = 371;
  std::string buyer;
  std::uint64_t item = 0;
  GAVEL_FIELDS(buyer, item);
};
/// Removes the sessions that have expired by the entry's time. The leader proposes it.
struct Sweep {
  static constexpr std::uint64_t kKind = 372;
  GAVEL_FIELDS();
};
using Command = std::variant<CreateAccount, LogIn, LogOut, Stay, AddToCart, RemoveFromCart, SaveCart, ClearCart,
                             GiveFeedback, RecordPurchase, FeedbackCounted, Sweep, TakeAlias, SetRights,
                             ReplacePassword, WatchLot, UnwatchLot, RevokeLogin, SetSignInPolicy, ResetTotp, BeginLogin,
                             OpenAccount, SetPassword, SetPasswordByLink, SetTotp, SetPerson, SetRegistrationRules,
                             ListWatchers, RecordChange, SecurityNoticesQueued, BeginLoginByLink>;

// Replies to commands.

struct Refused {
  static constexpr std::uint64_t kKind = 375;
  Refusal refusal = Refusal::malformed;
  std::string message;
  std::string code = {};  ///< See refusal_code.hpp.
  GAVEL_FIELDS(refusal, message, code);
  static constexpr std::size_t fields_at(Level at) { return has(at, Feature::refusal_codes) ? 3 : 2; }
};
/// The reply to commands that return no data. `changed` is false if the command had no effect.
struct Done {
  static constexpr std::uint64_t kKind = 376;
  bool changed = false;
  GAVEL_FIELDS(changed);
};
/// The reply to LogIn, Stay and AskSession.
struct SessionNow {
  static constexpr std::uint64_t kKind = 377;
  std::string account;
  /// When the session expires. Each use postpones that, unless the login is remembered.
  WallTime until;
  shop::Profile profile = {};
  /// For a remembered login, when its use was last recorded. 0 for other logins.
  WallTime remembered_use = {};
  /// The account is an admin's or a clerk's, but `profile` shows a bidder until it has a second factor.
  bool totp_missing = false;
  Eligibility eligibility = {};
  WallTime began = {};  ///< 0 for a login that began below feature level 3.
  GAVEL_FIELDS(account, until, profile, remembered_use, totp_missing, eligibility, began);
  static constexpr std::size_t fields_at(Level level) { return level < 2 ? 2 : level < 3 ? 3 : 7; }
  bool is_remembered() const { return remembered_use != WallTime{}; }
};
struct LoggedOut {
  static constexpr std::uint64_t kKind = 378;
  /// The number of sessions that ended.
  std::uint32_t sessions = 0;
  GAVEL_FIELDS(sessions);
};
/// The session's cart, sorted by item. It is the reply to cart commands and to AskCart.
struct CartNow {
  static constexpr std::uint64_t kKind = 379;
  std::vector<CartLine> lines;
  GAVEL_FIELDS(lines);
};
/// An account, as admins see it.
struct Account {
  std::string name;
  WallTime made;
  shop::Profile profile;
  /// Includes former aliases.
  std::vector<std::string> aliases;
  bool totp = false;
  GAVEL_FIELDS(name, made, profile, aliases, totp);
  static constexpr std::size_t fields_at(Level level) { return level < 3 ? 4 : 5; }
};
/// The reply to SetRights.
struct AccountNow {
  static constexpr std::uint64_t kKind = 394;
  Account account;
  GAVEL_FIELDS(account);
};
using Reply =
    std::variant<Refused, Done, SessionNow, LoggedOut, CartNow, AccountNow, SignInPolicy, RegistrationRules, Watchers>;

// Queries. They do not check expiry, so a session is valid for them until Sweep removes it.

struct AskSession {
  static constexpr std::uint64_t kKind = 380;
  Caller by;
  GAVEL_FIELDS(by);
};
struct AskCart {
  static constexpr std::uint64_t kKind = 381;
  Caller by;
  GAVEL_FIELDS(by);
};
/// The caller's purchases with numbers below `before`, newest first. 0 starts at the newest.
struct AskHistory {
  static constexpr std::uint64_t kKind = 382;
  Caller by;
  std::uint64_t before = 0;
  GAVEL_FIELDS(by, before);
};
struct AskRating {
  static constexpr std::uint64_t kKind = 383;
  std::string seller;
  GAVEL_FIELDS(seller);
};
/// For gateways: the hash against which to check a password.
struct AskPassword {
  static constexpr std::uint64_t kKind = 384;
  std::string name;
  std::string place;
  GAVEL_FIELDS(name, place);
};
/// For nodes: feedback that the products' group may not have counted yet.
struct AskUncounted {
  static constexpr std::uint64_t kKind = 385;
  GAVEL_FIELDS();
};
/// For admins: the accounts whose names sort after `after`. An empty name starts at the first.
struct AskAccounts {
  static constexpr std::uint64_t kKind = 386;
  std::string after;
  GAVEL_FIELDS(after);
};
/// For nodes: the account that has this name or alias, or else a name that looks like it.
struct AskHolder {
  static constexpr std::uint64_t kKind = 387;
  std::string name;
  shop::Likeness likeness = {};
  GAVEL_FIELDS(name, likeness);
};
struct AskWatchlist {
  static constexpr std::uint64_t kKind = 4002;
  static constexpr Level kSince = 3;
  Caller by = {};
  GAVEL_FIELDS(by);
};
using Question = std::variant<AskSession, AskCart, AskHistory, AskRating, AskPassword, AskUncounted, AskAccounts,
                              AskHolder, AskWatchlist, AskLogins, AskSignInPolicy, AskCredentials, AskRegistrationRules,
                              AskChanges, AskSetup, AskLastAdmin, AskSecurityNotices, AskNamedAccounts>;

// Responses to queries. The response is Refused if a query is malformed or its subject does not exist.

struct History {
  static constexpr std::uint64_t kKind = 390;
  std::vector<Purchase> purchases;
  /// The cursor for the next page, if there is one.
  std::optional<std::uint64_t> next;
  GAVEL_FIELDS(purchases, next);
};
/// Both counts are 0 for a seller without feedback.
struct Rating {
  static constexpr std::uint64_t kKind = 391;
  std::string seller;
  std::uint64_t thumbs_up = 0;
  std::uint64_t thumbs_down = 0;
  GAVEL_FIELDS(seller, thumbs_up, thumbs_down);
};
/// Must never be sent to a client.
struct Password {
  static constexpr std::uint64_t kKind = 392;
  /// Absent if the account does not exist. The gateway still computes a hash, so its timing does not reveal that.
  std::optional<PasswordHash> hash;
  /// Until this time, logins from that address are refused even with the right password.
  WallTime wait;
  /// The stored account name, whose case may differ from the query's.
  std::string name;
  GAVEL_FIELDS(hash, wait, name);
};
struct Feedback {
  std::string buyer;
  std::uint64_t item = 0;
  bool up = true;
  GAVEL_FIELDS(buyer, item, up);
};
struct Uncounted {
  static constexpr std::uint64_t kKind = 393;
  std::vector<Feedback> feedback;
  GAVEL_FIELDS(feedback);
};
struct Accounts {
  static constexpr std::uint64_t kKind = 395;
  std::vector<Account> accounts;
  /// The cursor for the next page, if there is one.
  std::optional<std::string> next;
  GAVEL_FIELDS(accounts, next);
};
struct Holder {
  static constexpr std::uint64_t kKind = 396;
  std::optional<std::string> account;
  GAVEL_FIELDS(account);
};
struct WatchedLot {
  std::string sale = {};
  std::string lot = {};
  WallTime added = {};
  GAVEL_FIELDS(sale, lot, added);
};
/// In the order in which the lots were added. The accounts' group does not know whether the lots exist.
struct Watchlist {
  static constexpr std::uint64_t kKind = 4003;
  static constexpr Level kSince = 3;
  std::vector<WatchedLot> lots = {};
  GAVEL_FIELDS(lots);
};
using Answer = std::variant<Refused, SessionNow, CartNow, History, Rating, Password, Uncounted, Accounts, Holder,
                            Watchlist, Logins, SignInPolicy, Credentials, RegistrationRules, Changes, Setup, LastAdmin,
                            SecurityNotices, NamedAccounts>;

}  // namespace gavel::customers

GAVEL_CODECS(extern, gavel::customers::Command);
GAVEL_CODECS(extern, gavel::customers::Reply);
GAVEL_CODECS(extern, gavel::customers::Question);
GAVEL_CODECS(extern, gavel::customers::Answer);

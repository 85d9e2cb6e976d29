// The customers' messages: accounts and their sessions, carts, what was bought, and what buyers thought of their
// sellers. Kinds 360 to 399; a number on the wire is never reused. Every time is entry time (PROTOCOL.md §3).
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

/// A session that was silent for so long is over.
inline constexpr Duration kIdle = std::chrono::minutes(5);
/// Sessions of one account at a time; a further log-in ends the one that was silent longest.
inline constexpr std::size_t kMaxSessions = 32;
/// Wrong passwords in a row from one place, after which it has to wait; and for how long. Nobody else waits for it.
inline constexpr std::uint32_t kMaxWrong = 5;
inline constexpr Duration kWrongWait = std::chrono::seconds(30);
/// Longest name of the place from which somebody logs in, in bytes.
inline constexpr std::size_t kMaxPlace = 64;
/// Aliases that one account can take. Each stays its own, for the bids that were made under it stay too.
inline constexpr std::size_t kMaxAliases = 16;
/// Purchases, feedback or accounts in one answer.
inline constexpr std::size_t kPage = 50;

/// The most lots on one account's watchlist. Adding another removes the oldest.
inline constexpr std::size_t kMaxWatched = 1'000;

/// So many units of an item.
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
/// The gateway's verdict on a password, and the session that begins if it was right.
struct LogIn {
  static constexpr std::uint64_t kKind = 361;
  std::string name;
  SessionKey session;
  bool matched = false;
  /// From where, as the gateway sees it: the client's address without its port.
  std::string place;
  /// Of the hash that it was compared with: the password may have been changed meanwhile. 0: not said.
  Digest compared = {};
  /// The password from now on; all other sessions end. Empty: it stays.
  PasswordHash next = {};
  GAVEL_FIELDS(name, session, matched, place, compared, next);
  static constexpr std::size_t fields_at(Level level) { return level < 2 ? 4 : 6; }
};
/// Ends this session, or all of the account.
struct LogOut {
  static constexpr std::uint64_t kKind = 362;
  Caller by;
  bool everywhere = false;
  GAVEL_FIELDS(by, everywhere);
};
/// Nothing but that the caller is still there: for what is done in other groups.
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
/// The session's cart becomes the one with which the account's next sessions begin.
struct SaveCart {
  static constexpr std::uint64_t kKind = 366;
  Caller by;
  GAVEL_FIELDS(by);
};
/// The session's cart; the saved one stays.
struct ClearCart {
  static constexpr std::uint64_t kKind = 367;
  Caller by;
  GAVEL_FIELDS(by);
};
/// Once for each item that the caller bought.
struct GiveFeedback {
  static constexpr std::uint64_t kKind = 368;
  Caller by;
  std::uint64_t item = 0;
  bool up = true;
  GAVEL_FIELDS(by, item, up);
};
/// The caller bids under that name from now on; empty: under the account's own. The gateway fills in `likeness`.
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

// Commands of the house.

/// Changes what is given.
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
/// All sessions of the account end. From the gateway, which has seen the password.
struct ReplacePassword {
  static constexpr std::uint64_t kKind = 374;
  std::string name;
  PasswordHash password;
  GAVEL_FIELDS(name, password);
};

// Commands of nodes: each may be said again, and changes nothing then.

/// A purchase that was paid.
struct RecordPurchase {
  static constexpr std::uint64_t kKind = 370;
  Purchase purchase;
  GAVEL_FIELDS(purchase);
};
/// The products' group has counted it.
struct FeedbackCounted {
  static constexpr std::uint64_t kKind = 371;
  std::string buyer;
  std::uint64_t item = 0;
  GAVEL_FIELDS(buyer, item);
};
/// Proposed by the leader when a session's time is over; without effect in an entry that is earlier.
struct Sweep {
  static constexpr std::uint64_t kKind = 372;
  GAVEL_FIELDS();
};
using Command =
    std::variant<CreateAccount, LogIn, LogOut, Stay, AddToCart, RemoveFromCart, SaveCart, ClearCart, GiveFeedback,
                 RecordPurchase, FeedbackCounted, Sweep, TakeAlias, SetRights, ReplacePassword, WatchLot, UnwatchLot,
                 RevokeLogin, SetSignInPolicy, ResetTotp, BeginLogin, OpenAccount, SetPassword, SetPasswordByLink,
                 SetTotp, SetPerson, SetRegistrationRules, ListWatchers, RecordChange, SecurityNoticesQueued>;

// Replies to commands.

struct Refused {
  static constexpr std::uint64_t kKind = 375;
  Refusal refusal = Refusal::malformed;
  /// What was wrong and what would be right.
  std::string message;
  std::string code = {};  ///< See refusal_code.hpp.
  GAVEL_FIELDS(refusal, message, code);
  static constexpr std::size_t fields_at(Level at) { return has(at, Feature::refusal_codes) ? 3 : 2; }
};
/// To a node's command, to CreateAccount and to GiveFeedback; `changed` is false for what was known already.
struct Done {
  static constexpr std::uint64_t kKind = 376;
  bool changed = false;
  GAVEL_FIELDS(changed);
};
/// To LogIn, Stay and AskSession.
struct SessionNow {
  static constexpr std::uint64_t kKind = 377;
  std::string account;
  /// When it is over if nobody hears of it before.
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
  /// How many ended.
  std::uint32_t sessions = 0;
  GAVEL_FIELDS(sessions);
};
/// The session's cart after the command, by item; to AskCart too.
struct CartNow {
  static constexpr std::uint64_t kKind = 379;
  std::vector<CartLine> lines;
  GAVEL_FIELDS(lines);
};
/// An account, as the house sees it.
struct Account {
  std::string name;
  WallTime made;
  shop::Profile profile;
  /// All that it ever had.
  std::vector<std::string> aliases;
  bool totp = false;
  GAVEL_FIELDS(name, made, profile, aliases, totp);
  static constexpr std::size_t fields_at(Level level) { return level < 3 ? 4 : 5; }
};
/// To SetRights.
struct AccountNow {
  static constexpr std::uint64_t kKind = 394;
  Account account;
  GAVEL_FIELDS(account);
};
using Reply =
    std::variant<Refused, Done, SessionNow, LoggedOut, CartNow, AccountNow, SignInPolicy, RegistrationRules, Watchers>;

// Questions. One asks nothing of a session's age: it is there until it is swept.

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
/// What the caller bought: the latest first, before the purchase `before` (0: all).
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
/// For gateways: what to compare a password with.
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
/// For the house: accounts by name, after that one; empty: from the first.
struct AskAccounts {
  static constexpr std::uint64_t kKind = 386;
  std::string after;
  GAVEL_FIELDS(after);
};
/// For nodes: the account that has this name or alias, or else a name of that likeness.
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

// Answers; a question that was not understood, or asks for what is not there, is answered with Refused.

struct History {
  static constexpr std::uint64_t kKind = 390;
  std::vector<Purchase> purchases;
  /// Where to go on asking, when there is more.
  std::optional<std::uint64_t> next;
  GAVEL_FIELDS(purchases, next);
};
/// A seller of whom nobody said anything has none of either.
struct Rating {
  static constexpr std::uint64_t kKind = 391;
  std::string seller;
  std::uint64_t thumbs_up = 0;
  std::uint64_t thumbs_down = 0;
  GAVEL_FIELDS(seller, thumbs_up, thumbs_down);
};
/// Never for a client.
struct Password {
  static constexpr std::uint64_t kKind = 392;
  /// Nothing: there is no such account. A gateway takes as long for its answer all the same.
  std::optional<PasswordHash> hash;
  /// Nobody logs in from that place before; a log-in is refused until then, whatever the password.
  WallTime wait;
  /// The account's own, which may differ from what was asked for in upper and lower case.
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
  /// Where to go on asking, when there is more.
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

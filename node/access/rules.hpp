// The rules for single requests, beyond the role in their rows. Each service has its rules in SERVICE_rules.cpp.
// Services trust the names that they receive, so the rules check or replace every name that stands for the sender.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>

#include "common/base/features.hpp"
#include "node/access/name_matcher.hpp"
#include "node/access/permissions.hpp"
#include "node/directory/directory_state.hpp"

namespace gavel::access {

/// This node's replica of a sale.
struct LocalSale {
  bool has_state = false;
  std::function<Bytes(BytesView)> query = {};
  std::function<Bytes()> terms = {};
  Level level = kFirstLevel;
};

/// Returns 0 if the bidder is not registered.
std::uint32_t paddle_in(const LocalSale& local, const std::string& bidder, bool logged_in);

/// Whether the sale has reserved the name for an account, or for a bidder whom staff registered.
bool is_reserved_in(const LocalSale& local, const std::string& name, bool is_own_account);

/// The result of looking up an account.
struct FoundAccount {
  std::string_view account = {};  ///< Empty if there is none, or if `doubt` is set.
  std::string_view doubt = {};    ///< Why this node cannot tell yet.
};

/// A client that has the public key and is not staff, where accounts are not required. It types the name that it uses.
struct Claimant {
  FoundAccount login = {};
  bool cluster_reserves_names = false;  ///< Every node knows Feature::reserved_names.
  bool names_own_account = false;       ///< Set by the rules of a sale.
};

/// What a rule can ask the node. These are functions, so that a request pays only for the facts that it needs. The
/// target is the group that the request is sent to.
class NodeFacts {
 public:
  virtual ~NodeFacts() = default;

  virtual bool target_is_draft() const = 0;
  /// Starts to observe the target if necessary. Returns nothing unless it is a sale with a replica here.
  virtual std::optional<LocalSale> target_sale() const = 0;
  /// Returns an empty response if this node has no working replica of the accounts.
  virtual Bytes query_accounts(BytesView question) const = 0;
  /// The account that has this name or alias. The result is valid until the next call.
  virtual FoundAccount holder_of(const customers::AskHolder& ask) const = 0;
  /// Whether the sender's key makes them a moderator of every room.
  virtual bool sender_moderates() const = 0;
  virtual bool takes_payments() const = 0;
  /// Returns nothing if this node cannot generate secrets.
  virtual std::optional<Bytes> new_secret() const = 0;
  /// Signs with the cluster key. The result is empty without one.
  virtual Bytes sign(BytesView words) const = 0;
};

/// A request whose sender has the role that its row requires.
struct Request {
  std::uint64_t kind;
  const requests::Row& row;
  Bytes& body;  ///< Rules may rewrite it. Most leave a malformed body for the service to refuse.
  GroupId group;
  const customers::SessionNow* log_in;  ///< Null without a login, and if the cluster ignores the login.
  Claimant* claimant;                   ///< Null if the sender may use any name, or must use their login's.
  BytesView client_key;                 ///< Empty if the client has none.
  Level client_level;
  bool from_visitor;
  WallTime now;
  const DirectoryState& metadata;
  const NodeFacts& node;
  NameMatcher& names;

  bool has_name() const { return row.subject.name != nullptr; }
};

/// Why a request goes no further.
struct Denial {
  enum class Type : std::uint8_t {
    forbidden,
    busy,
    reply  ///< The gateway refuses as the service would. `text` is the encoded reply.
  };
  Type type = Type::forbidden;
  RefusalCode code = {};
  std::string text = {};
};
/// Empty if the request passes.
using Ruling = std::optional<Denial>;

/// The request passes if `why` is empty.
inline Ruling forbid_if(RefusalCode code, std::string why) {
  if (why.empty()) return {};
  return Denial{Denial::Type::forbidden, code, std::move(why)};
}
Ruling require_payment_service(const Request& request);
Ruling wait_for_sale();
/// Refuses a claimant the name of an account that they are not logged in to. It passes every other sender.
Ruling check_name(const Request& request, std::string_view name, shop::Likeness likeness = {});
/// Tells the request's claimant to log in, or to wait if their login cannot be checked yet.
Ruling refuse_name(const Request& request, std::string_view name);

/// The gateway calls these in order. Each may be null.
struct ServiceRules {
  /// For every request, including public ones and those of operators.
  Ruling (*check)(const Request&) = nullptr;
  /// For a request whose outcome depends on the sender's account. Writes what the gateway vouches for into it.
  Ruling (*attribute)(const Request&) = nullptr;
};
extern const ServiceRules kAuctionRules;
extern const ServiceRules kDirectoryRules;
extern const ServiceRules kLedgerRules;
extern const ServiceRules kPeopleRules;
extern const ServiceRules kRoomRules;
extern const ServiceRules kSaleRules;

/// The rules of the service that owns this message number.
const ServiceRules& rules_for(std::uint64_t kind);

/// Whether everybody may send this query, but its response depends on the login.
bool depends_on_log_in(BytesView body);

inline bool is_admin(const customers::SessionNow& log_in) { return log_in.profile.role == shop::AccountRole::house; }

}  // namespace gavel::access

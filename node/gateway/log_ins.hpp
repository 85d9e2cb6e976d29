// The gateway's cache of logins. It reads the local replica of the customers group. Without one, it queries another
// node and trusts the response for kBelieved. Each lookup counts as activity, and keeps the session alive. The cache is
// bounded (PROTOCOL.md, invariant 10). It also finds the account that has a name, in the same way.
#pragma once

#include <map>
#include <optional>
#include <string_view>
#include <unordered_map>

#include "common/hosting/gathered.hpp"
#include "common/wire/shop/customers.hpp"
#include "node/access/rules.hpp"
#include "node/gateway/passing.hpp"
#include "node/gateway/request_ids.hpp"

namespace gavel::gateway {

/// The 32-byte BLAKE2b digest that replaces a login token beyond the gateway.
shop::SessionKey digest_of_session(const shop::SessionKey& id);

inline bool is_staff_login(const customers::SessionNow* session) {
  return session != nullptr && (session->profile.role == shop::AccountRole::house || session->profile.clerk);
}

class LogIns {
 public:
  /// The minimum interval between two Stay commands for a session.
  static constexpr Duration kStay = std::chrono::minutes(1);
  /// A remembered login needs no keeping alive. Its use is recorded this often, for the list of logins.
  static constexpr Duration kStayRemembered = std::chrono::hours(1);
  /// How long an unknown session is given to replicate to this node before it is refused.
  static constexpr Duration kUnheard = 250ms;
  /// How long another node's response is trusted. It is refreshed after half of this, so an active bidder does not
  /// wait.
  static constexpr Duration kBelieved = 2s;
  /// The retry delay for a client while this node waits for information.
  static constexpr Duration kMoment = 20ms;
  static constexpr std::string_view kNoAccountsYet = "this node cannot read the accounts yet";

  LogIns(host::Replicas& replicas, host::Placement& placement, Passing& passing, Gathered& gathered)
      : replicas_(replicas), placement_(placement), passing_(passing), gathered_(gathered) {}

  struct Found {
    /// Null if the caller is not logged in, or if `doubt` is set. Valid until the next call to this object.
    const customers::SessionNow* session = nullptr;
    /// Why the login cannot be checked yet, or empty if the result is certain.
    std::string_view doubt = {};
  };
  /// `by.session` must already be the token's digest.
  Found find(Now now, const shop::Caller& by, host::NodeEffects& effects);
  /// Whether the latest find() showed an admin or a clerk. It looks nothing up, so a made-up token costs no work.
  bool is_known_staff(const shop::Caller& by) const;
  /// Call it when a client presents a login. It discards any cached response from another node, and checks again.
  void expect(Now now, const shop::Caller& by, host::NodeEffects& effects);
  /// Needs no quorum of the accounts. Call it only after this node has received the cluster settings.
  access::FoundAccount find_holder(Now now, const customers::AskHolder& ask, host::NodeEffects& effects);
  /// After a restart, this node's replica lacks the latest accounts until it has reached a leader. Call it
  /// periodically.
  bool has_caught_up(TimePoint at);
  void on_answer(order::SubmitId id, const wire::Answer& answer);
  /// Call it periodically to evict logins that are no longer looked up.
  void forget_idle(TimePoint at);

 private:
  static constexpr std::size_t kMost = 32768;

  struct Known {
    std::string account;
    std::optional<customers::SessionNow> session;
    Slot slot;                  ///< The local replica's commit index when `session` was read.
    TimePoint said = kLongAgo;  ///< When the last successful query to another node was sent.
    TimePoint asked = kNever;   ///< When the pending query was sent, or kNever.
    TimePoint missed = kNever;  ///< When the session was first found missing, or kNever.
    Slot awaited;               ///< The group's last known index then. A refusal waits until it commits here.
    TimePoint kept_alive = kLongAgo;
    TimePoint used;
  };
  struct KnownHolder {
    std::string account;        ///< Empty if the name is free.
    std::optional<Slot> slot;   ///< The local replica's commit index when `account` was read.
    TimePoint said = kLongAgo;  ///< As in Known.
    TimePoint asked = kNever;
    bool read(BytesView response);
  };
  Found find_here(Now now, const host::Hosted& hosted, const shop::Caller& by, Known& known);
  Found find_elsewhere(Now now, GroupId group, const shop::Caller& by, Known& known);

  host::Replicas& replicas_;
  host::Placement& placement_;
  Passing& passing_;
  Gathered& gathered_;
  std::map<shop::SessionKey, Known> known_;
  struct Question {
    shop::SessionKey session;
    TimePoint at;
  };
  std::map<order::SubmitId, Question> questions_;
  std::unordered_map<Bytes, KnownHolder> holders_;  ///< By the encoded query.
  std::map<order::SubmitId, Bytes> holder_queries_;
  bool has_caught_up_ = false;
  RequestIds<Requester::logins> ids_;
};

}  // namespace gavel::gateway

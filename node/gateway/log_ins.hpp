// Who is logged in, as this gateway knows it: by its own replica of the customers, or, on a node without one, by what a
// node that has one said at most kBelieved ago. Whoever is asked about counts as active, and their session goes on.
// Bounded (invariant 10).
#pragma once

#include <map>
#include <optional>
#include <string_view>

#include "common/wire/shop/customers.hpp"
#include "node/gateway/gathered.hpp"
#include "node/gateway/passing.hpp"
#include "node/gateway/request_ids.hpp"

namespace gavel::gateway {

/// What stands for a session wherever its id must not: 32 bytes of BLAKE2b.
shop::SessionKey digest_of_session(const shop::SessionKey& id);

class LogIns {
 public:
  /// A session is kept alive so often at most.
  static constexpr Duration kStay = std::chrono::minutes(1);
  /// A remembered login needs no keeping alive. Its use is recorded this often, for the list of logins.
  static constexpr Duration kStayRemembered = std::chrono::hours(1);
  /// For so long a session that is not known here may be one that this node has not heard of yet.
  static constexpr Duration kUnheard = 250ms;
  /// What another node said. It is asked again after half of this, so that who keeps bidding never waits for it.
  static constexpr Duration kBelieved = 2s;
  /// How long a client is to wait for what this node is about to hear.
  static constexpr Duration kMoment = 20ms;
  static constexpr std::string_view kNoAccountsYet = "this node cannot read the accounts yet";

  LogIns(host::Replicas& replicas, host::Placement& placement, Passing& passing, Gathered& gathered)
      : replicas_(replicas), placement_(placement), passing_(passing), gathered_(gathered) {}

  struct Found {
    /// Null: not logged in, or not known yet. It lasts until the next call here.
    const customers::SessionNow* session = nullptr;
    /// Why it is not known yet; empty: it is.
    std::string_view doubt = {};
  };
  /// `by`: with the digest of the session's id.
  Found find(Now now, const shop::Caller& by, host::NodeEffects& effects);
  /// The caller has just come: what another node said before counts no longer, and it is asked now.
  void expect(Now now, const shop::Caller& by, host::NodeEffects& effects);
  /// False: it answers no question that was asked here.
  bool on_answer(const wire::Answer& answer);
  /// Forgets those whom nobody asks about. Now and then.
  void forget_idle(TimePoint at);

 private:
  static constexpr std::size_t kMost = 32768;

  struct Known {
    std::string account;
    std::optional<customers::SessionNow> session;
    Slot slot;                  ///< of the replica here, when that was read
    TimePoint said = kLongAgo;  ///< when another node was asked that has answered since
    TimePoint asked = kNever;   ///< when one was that has not
    TimePoint missed = kNever;  ///< since when it is not found
    Slot awaited;               ///< how far the group was then: a replica that is behind may still come to it
    TimePoint kept_alive = kLongAgo;
    TimePoint used;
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
  RequestIds<Requester::logins> ids_;
};

}  // namespace gavel::gateway

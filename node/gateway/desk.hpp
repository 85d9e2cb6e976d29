// Checks and completes calls to the shop's two groups. It replaces a session's ID with its digest, checks the caller's
// login and role for the products group, and adds what needs ICU. A request with a password continues in
// password_requests.hpp. A call that is passed on to another node goes through two desks: the client's gateway removes
// the secrets, and the replica's node checks the login.
#pragma once

#include <optional>
#include <string>

#include "common/order/events.hpp"
#include "common/wire/client_messages.hpp"
#include "common/wire/services/kinds.hpp"
#include "common/wire/shop/customers.hpp"
#include "common/wire/shop/desk.hpp"
#include "node/gateway/log_ins.hpp"
#include "node/host/placement.hpp"

namespace gavel::gateway {

class Desk {
 public:
  Desk(host::Replicas& replicas, host::Placement& placement, LogIns& log_ins)
      : replicas_(replicas), placement_(placement), log_ins_(log_ins) {}

  /// Whether calls to the group come here first.
  bool serves(GroupId group) const;

  /// Which of the two desks this is.
  enum class Place { both, at_the_client, at_the_replica };
  struct Seen {
    /// If set, the client gets this response, and the call is not submitted.
    std::optional<wire::Answer> answer = {};
    /// Set if the call contains a password. PasswordRequests then handles it.
    std::optional<desk::Request> request = {};
  };
  /// Checks a call to a group for which serves() is true, and removes the secrets that must not be replicated.
  Seen look_at(Now now, wire::Call& call, Place place, host::NodeEffects& effects);

 private:
  ServiceKind service_of(GroupId group) const;
  Seen look_at_customers(Now now, wire::Call& call, Place place, host::NodeEffects& effects);
  Seen look_at_products(Now now, wire::Call& call, Place place, host::NodeEffects& effects);
  /// Checks the caller's login and role, and keeps the session alive. On success, it clears `by.session`, or sets it to
  /// kAdminSession for an admin.
  Seen check(Now now, const wire::Call& call, shop::Caller& by, host::NodeEffects& effects);
  /// Replaces an account's name in the call with the account's own spelling. This node must have a replica.
  void correct_case(wire::Call& call) const;

  host::Replicas& replicas_;
  host::Placement& placement_;
  LogIns& log_ins_;
};

}  // namespace gavel::gateway

// The marketplace's front desk. A client says its password and its session's id to a gateway, and to nobody else: what
// is ordered holds an Argon2id hash, or the verdict on one, and the session's digest. For the products the desk
// looks whether the caller is logged in (log_ins.hpp), and has the role that it takes. Argon2id takes long, and is
// asked of the world (NodeEffects::hashing). A call that is passed on to a replica elsewhere goes over two desks: the
// one at the client keeps what is secret, the one at the replica knows who is logged in. Bounded (invariant 10). Calls
// to other groups do not come here.
#pragma once

#include <map>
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
  static constexpr std::size_t kMostHashing = 32;      ///< passwords that wait, of all clients
  static constexpr std::size_t kMostHashingOfOne = 4;  ///< of one client

  Desk(host::Replicas& replicas, host::Placement& placement, LogIns& log_ins)
      : replicas_(replicas), placement_(placement), log_ins_(log_ins) {}

  /// Whether calls to the group come here first.
  bool serves(GroupId group) const;

  /// Which of the two desks this is.
  enum class Place { both, at_the_client, at_the_replica };
  struct Seen {
    /// The call goes no further.
    std::optional<wire::Answer> answer = {};
    /// It has a password: begin() takes it.
    std::optional<desk::Request> request = {};
  };
  /// Looks at a call to a group that it serves, and takes out of it what must not be ordered.
  Seen look_at(Now now, wire::Call& call, Place place, const std::string& address, host::NodeEffects& effects);

  /// How long a client is to wait whose password cannot be taken now; nothing: it can.
  std::optional<Duration> wait_for(BytesView routing_id, const std::string& address) const;
  /// Has the password hashed for this submission. Not while wait_for() says something. At the client, the replica may
  /// have to be asked before: that question is returned, and on_known() takes the answer.
  std::optional<Bytes> begin(order::SubmitId id, BytesView routing_id, const std::string& address, const Bytes& owner,
                             const wire::Call& call, desk::Request request, Place place, host::NodeEffects& effects);
  bool asks(order::SubmitId id) const;
  /// What the client is to be told; nothing: the password is being compared.
  std::optional<wire::Answer> on_known(Now now, order::SubmitId id, wire::Answer answer, host::NodeEffects& effects);
  struct Ready {
    GroupId group;
    order::Submission submission;
    Bytes owner;  ///< the client's, for who is to order it elsewhere
  };
  /// What is to be ordered now; nothing if the group has gone, or the password is to be compared again.
  std::optional<Ready> on_hashed(host::Hashed hashed, host::NodeEffects& effects);
  /// Drops a request whose password could not be processed.
  void abandon(order::SubmitId id) { waiting_.erase(id); }
  /// The group's replica went; its clients were told.
  void forget(GroupId group);
  std::size_t hashing() const { return waiting_.size(); }

 private:
  struct Waiting {
    Bytes routing_id;
    GroupId group;
    SessionId session;
    RequestNumber number;
    desk::Request request;
    std::string place;
    Bytes owner;
    Bytes compared_with;
    bool asks = false;  ///< a replica elsewhere what to compare it with
    bool matched = false;
  };

  ServiceKind service_of(GroupId group) const;
  Seen look_at_customers(Now now, wire::Call& call, Place place, const std::string& address,
                         host::NodeEffects& effects);
  Seen look_at_products(Now now, wire::Call& call, Place place, host::NodeEffects& effects);
  Seen look_at_request(Now now, const wire::Call& call, desk::Request request, Place place,
                       const std::string& address) const;
  /// Whether the caller is logged in, by what this node knows. Then the session is kept alive, and its key emptied.
  Seen check(Now now, const wire::Call& call, shop::Caller& by, host::NodeEffects& effects);
  customers::Password password_of(GroupId group, const std::string& name, const std::string& place) const;
  void ask(order::SubmitId id, Waiting& waiting, host::NodeEffects& effects) const;
  /// A password was compared: whether it has to be again, or the next one is hashed now.
  bool hashes_again(order::SubmitId id, Waiting& waiting, bool matched, host::NodeEffects& effects) const;
  static void compare(order::SubmitId id, Waiting& waiting, const customers::Password& known,
                      host::NodeEffects& effects);

  host::Replicas& replicas_;
  host::Placement& placement_;
  LogIns& log_ins_;
  std::map<order::SubmitId, Waiting> waiting_;
};

}  // namespace gavel::gateway

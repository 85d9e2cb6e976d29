// Turns a request that contains a password into a command that contains only a hash, or the verdict on one. That takes
// several steps: queries to the accounts group and the people group, which may be on other nodes, and Argon2id, which
// runs on another thread (NodeEffects::hashing). The number of requests in progress is bounded.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "common/hosting/gathered.hpp"
#include "common/wire/shop/customers.hpp"
#include "common/wire/shop/desk.hpp"
#include "node/gateway/passing.hpp"

namespace gavel::gateway {

class PasswordRequests {
 public:
  static constexpr std::size_t kMost = 32;      ///< Requests in progress, of all clients.
  static constexpr std::size_t kMostOfOne = 4;  ///< Of one client.
  /// A login by a link needs no hash, so it has its own limits, which allow for a whole venue.
  static constexpr std::size_t kMostLinks = 2048;
  static constexpr std::size_t kMostLinksOfOne = 512;

  PasswordRequests(host::Replicas& replicas, host::Placement& placement, Passing& passing, Gathered& gathered)
      : replicas_(replicas), placement_(placement), passing_(passing), gathered_(gathered) {}

  /// Returns what is wrong with the request's fields, or an empty string.
  static std::string check(const desk::Request& request);
  /// How long the client has to wait before its request can begin, or nothing if it can begin now.
  std::optional<Duration> wait_for(const desk::Request& request, BytesView routing_id,
                                   const std::string& address) const;

  struct Sender {
    Bytes routing_id;
    std::string address;
    Bytes owner;
    bool is_visitor = false;  ///< The request comes through a web server.
  };
  /// The response for the client if the request ends here. Otherwise it continues, or its command has been submitted.
  using Outcome = std::optional<wire::Answer>;
  Outcome begin(Now now, order::SubmitId id, Sender sender, const wire::Call& call, desk::Request request,
                host::NodeEffects& effects);
  /// Whether the request waits for another node's answer to a query.
  bool asks(order::SubmitId id) const;
  Outcome on_answer(Now now, wire::Answer answer, host::NodeEffects& effects);
  Outcome on_hashed(Now now, host::Hashed hashed, host::NodeEffects& effects);

  /// Drops a request whose password could not be processed.
  void abandon(order::SubmitId id) { pending_.erase(id); }
  /// Drops the requests to a group whose replica has gone.
  void forget(GroupId group);

 private:
  /// What a request waits for.
  enum class Step : std::uint8_t { link, address, credentials, comparison, new_hash, nothing };
  struct Pending {
    Sender sender = {};
    wire::Call call = {};  ///< Without its body.
    desk::Request request = {};
    Step step = Step::nothing;
    bool asks = false;
    std::string name = {};  ///< As the client typed it, or as the people group resolved it.
    customers::Credentials known = {};
    customers::Proof proof = {};
    std::vector<std::string> forms = {};  ///< The forms of the password that have yet to be compared.
    WallTime link_issued = {};
  };
  /// One call of a public function.
  struct Turn {
    Now now;
    order::SubmitId id;
    Pending& pending;
    host::NodeEffects& effects;
  };

  Outcome start(const Turn& turn);
  Outcome settle(const Turn& turn, Outcome outcome);
  Outcome ask(const Turn& turn, Step step, GroupId group, Bytes question);
  Outcome ask_people(const Turn& turn, Step step, Bytes question);
  Outcome on_read(const Turn& turn, BytesView answer);
  Outcome on_credentials(const Turn& turn);
  Outcome on_compared(const Turn& turn);
  Outcome ask_for_address(const Turn& turn);
  Outcome submit(const Turn& turn, shop::PasswordHash hash);
  /// Returns an empty answer if this node has no replica that can be read.
  Bytes read_here(GroupId group, BytesView question) const;

  static Bytes credentials_question(const Pending& pending);
  static std::optional<customers::Credentials> credentials_in(BytesView answer, const std::string& name);
  static void compare(const Turn& turn);
  static void hash_new_password(const Turn& turn);
  static customers::Command command_for(const Pending& pending, shop::PasswordHash hash);

  host::Replicas& replicas_;
  host::Placement& placement_;
  Passing& passing_;
  Gathered& gathered_;
  std::map<order::SubmitId, Pending> pending_;
};

}  // namespace gavel::gateway

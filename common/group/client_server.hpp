// Serves a member's network clients with the node's protocol (common/hosting/front.hpp). Their sessions and request
// numbers go straight to the replica, which suppresses duplicates. Only group::Host uses this class.
#pragma once

#include <functional>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "common/base/allowance.hpp"
#include "common/bus/bus.hpp"
#include "common/group/attendance.hpp"
#include "common/group/host.hpp"
#include "common/hosting/front.hpp"

namespace gavel::group {

class ClientServer {
 public:
  struct Member {
    std::function<bool()> is_in_group;  ///< The replica exists, and enough members keep what it acknowledges.
    std::function<std::string()> trouble;
  };
  ClientServer(const Settings& settings, const Attendance& attendance, const wire::Member& self, Member member);

  /// Call this first, and again if the bus is replaced, which disconnects all clients.
  void use(bus::Bus& bus);
  /// Call this before the replica's first step.
  void use(const order::Replica& replica);

  /// Handles the frame that the bus is handing over.
  void on_frame(BytesView routing_id, BytesView frame);
  void on_left(BytesView routing_id) { front_.forget(routing_id); }

  /// Returns the requests to submit now.
  std::vector<order::Submission> take_requests();
  /// Removes the answers to those requests, and records the events. It may move from the events' bodies, unless
  /// Settings::on_event needs them.
  void collect(order::Effects& effects);
  void send_responses();
  /// Sends the remaining responses and the events of this turn.
  void send();
  TimePoint next_deadline() const;
  /// Why clients should try another member. Empty if this one can serve them.
  std::string unavailability(TimePoint at) const;
  /// Fills in the counters that concern clients.
  HostCounters add_to(HostCounters counters) const;

 private:
  struct Client : gateway::BasicClient {
    Allowance sessions;  ///< Limits how fast it opens them.
    std::string account;
    Bytes token;
  };
  using Front = gateway::Front<Client>;
  /// The frame that is being handled.
  struct Sender {
    TimePoint at;
    BytesView routing_id;
    Client& client;
    BytesView key;
    const bus::Lock* lock;  ///< Null in a group without keys.
  };

  const bus::Lock* lock_for(BytesView key) const;
  void greet(TimePoint at, BytesView routing_id, const wire::Hello& hello, Level level);
  wire::Welcome welcome() const;
  void on(const Sender& sender, const wire::Credential& credential);
  void on(const Sender& sender, const wire::Watch& watch);
  void take(const Sender& sender, std::span<wire::Call> calls);
  std::optional<wire::Answer> check(const Sender& sender, const wire::Call& call) const;
  std::optional<wire::Answer> check_new_session(const Sender& sender, const wire::Call& call) const;
  std::uint32_t session_rate() const;
  Result<void> ask_policy(const Sender& sender, ClientCall::Kind kind, BytesView body) const;
  std::optional<wire::Answer> ask_policy(const Sender& sender, const wire::Call& call) const;
  std::optional<wire::Answer> submit(const Sender& sender, wire::Call& call);
  void finish(order::Answered&& answered);
  void report_stall(const Sender& sender);

  /// Sends a frame on the bus.
  struct Out {
    ClientServer& server;
    void operator()(BytesView routing_id, const Bytes& frame) const;
  };
  void refuse(BytesView routing_id, wire::Refused refusal, Level level = kFirstLevel);

  const Settings& settings_;
  const Attendance& attendance_;
  const Uid self_;
  const Member member_;
  Front front_;
  host::EventHistory history_{Slot{}};
  Slot collected_;  ///< The history has received the events up to this log index.
  const gateway::Watches::Push push_;
  bus::Bus* bus_ = nullptr;
  const order::Replica* replica_ = nullptr;
  /// The clients that have missed a frame in this turn. They get no later one, which would hide the loss of an event.
  std::set<Bytes, std::less<>> unreachable_;
  Allowance sessions_;  ///< Limits how fast all clients together open them.
  std::uint64_t commands_ = 0, queries_ = 0, refused_ = 0;
  TimePoint had_leader_at_ = kLongAgo;
  TimePoint upkeep_at_ = kLongAgo;
};

}  // namespace gavel::group

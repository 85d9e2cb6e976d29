// A few nodes in one process: virtual time, pipes for sockets, a store in memory for the disk. Messages take a
// millisecond, syncs another. Nothing is lost here; what loss does is the simulator's subject (tests/sim).
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "common/store/memory_store.hpp"
#include "common/wire/client_messages.hpp"
#include "common/wire/envelope.hpp"
#include "node/auction/auction_service.hpp"
#include "node/core/node.hpp"
#include "node/directory/directory_service.hpp"

namespace gavel::host {

class SmallWorld {
 public:
  struct Member {
    Uid uid;
    std::uint64_t starts = 0;
    Lives took_part;  ///< as its disk knows
    std::unique_ptr<Node> node;
    store::MemoryStore disk;
    bool disk_fails = false;
    Duration sync_time = 1ms;
    bool cut_off = false;        ///< nothing reaches it, and nothing that it says reaches others
    Duration off{};              ///< by which its machine's clock is ahead
    bool stopped = false;        ///< its process stands still, and what is sent to it meanwhile is lost
    TimePoint awake = kLongAgo;  ///< when it last had something to do
    std::uint64_t wakes = 0;     ///< moments at which it had
    NodeEffects effects;
    std::set<Uid> linked;
    std::multiset<Bytes> subscribed;
    std::optional<Exit> exit;
    std::vector<std::string> notes;
  };

  /// Starts a node, or starts it again on what its disk kept.
  Member& start(std::uint64_t uid, bool bootstrap = false, const std::function<void(NodeSetup&)>& change = {});
  /// The process dies: what was not synced is gone, and so is whatever was on its way to it.
  void kill(std::uint64_t uid);

  Member& at(std::uint64_t uid) { return members_.at(Uid{uid}); }
  Node& node(std::uint64_t uid) { return *at(uid).node; }
  /// As the node sees it whose turn it is.
  Now now() const { return {at_, true_time() + off_}; }
  WallTime true_time() const { return {1'700'000'000'000'000 + at_.time_since_epoch().count()}; }

  void act(Member& m, const std::function<void(Node&, NodeEffects&)>& what);
  /// What happens now is done by a node, not by the world around it.
  bool node_acts() const { return node_acts_; }
  /// Lets time pass.
  void run(Duration duration);
  /// Lets time pass until it holds; false if it does not within the limit.
  bool run_until(const std::function<bool()>& holds, Duration limit = 10s);

  // ---- a client, with a connection to one node: its id names both
  void client_sends(std::uint64_t uid, const std::string& client, const wire::FromClient& message);
  void client_sends_bytes(std::uint64_t uid, const std::string& client, const Bytes& frame);
  std::vector<wire::ToClient> received(const std::string& client) { return std::exchange(inbox_[client], {}); }
  /// The next message of that type to the client; others before it are dropped.
  template <class T>
  std::optional<T> next(const std::string& client, Duration limit = 5s) {
    std::optional<T> found;
    run_until(
        [&] {
          auto& inbox = inbox_[client];
          while (!inbox.empty() && !found) {
            if (auto* message = std::get_if<T>(&inbox.front())) found = std::move(*message);
            inbox.erase(inbox.begin());
          }
          return found.has_value();
        },
        limit);
    return found;
  }
  /// Calls until something else than "busy" is answered.
  wire::Answer call(std::uint64_t uid, const std::string& client, wire::Call call);
  SessionId open_session(std::uint64_t uid, const std::string& client, GroupId group);

  bool beacons = true;
  /// Called with all that a node asks of the world.
  std::function<void(const Member& member, const NodeEffects& effects)> on_effects;
  /// The payment service of all nodes; none: what they ask of it is lost.
  std::function<payment::Outcome(const payment::Call&)> pays;
  /// Whether a node runs out of memory for this hash; none: it never does.
  std::function<bool(const HashPassword& work)> hash_fails;
  bool clients_read = true;

 private:
  struct Event {
    Uid to;
    std::uint64_t life;
    std::function<void(Node&, NodeEffects&)> what;
  };

  void after(Duration delay, Uid to, std::function<void(Node&, NodeEffects&)> what);

  bool step(TimePoint end);

  void carry_out(Member& m);

  static bool reaches(const Member& from, const Member& to) {
    return from.uid == to.uid || (!from.cut_off && !to.cut_off);
  }

  void write(Member& m, const NodeEffects& effects);

  void to_peer(Uid uid, Bytes frame);

  void to_client(Member& m, const SendClient& client);

  TimePoint at_{};
  Duration off_{};
  bool node_acts_ = false;
  std::map<Uid, Member> members_;
  std::multimap<TimePoint, Event> events_;
  std::map<std::string, Uid> where_;
  std::map<Uid, Bytes> beacon_;
  std::map<std::string, std::vector<wire::ToClient>> inbox_;
  std::map<std::string, Incarnation> levels_;  ///< What each client announced with its Hello.
  std::uint64_t calls_ = 0;
};

}  // namespace gavel::host

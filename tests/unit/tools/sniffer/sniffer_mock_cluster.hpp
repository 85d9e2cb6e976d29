// The traffic of five nodes that host lot-1, with faults that a test can switch on.
#pragma once

#include <functional>
#include <map>
#include <set>

#include "tests/unit/tools/sniffer/sniffer_bus.hpp"

namespace gavel::sniffer {

/// `Listener` has take() and tick().
template <class Listener>
struct MockCluster : MadeBus {
  static constexpr Duration kStep = 50ms;
  using Nodes = std::set<std::uint64_t>;

  template <class... Arguments>
  explicit MockCluster(Arguments... arguments) : listener(names, arguments...) {
    names.learn_voters(kLot, {Uid{1}, Uid{2}, Uid{3}, Uid{4}});
  }

  void block(const Nodes& receivers, const Nodes& senders) {
    for (const auto receiver : receivers)
      for (const auto sender : senders) blocked.insert({receiver, sender});
  }

  /// Every step has one log entry if `busy` is set.
  void run(Duration time) {
    for (const WallTime end = now + time; now < end; now = now + kStep) {
      listener.tick(now);
      if (busy) listener.take(heard(leader.uid.value, order(leader, last++, leader, {entry(leader, {})})));
      for (std::uint64_t node = 1; node <= 5; ++node)
        if (!down.contains(node) && !hidden.contains(node)) send_from(node);
    }
  }

  void send_from(std::uint64_t node) {
    Seen mark;
    mark.at = now;
    mark.from = Uid{node};
    listener.take(mark);
    if (busy) listener.take(heard(node, ack(leader, last - static_cast<std::uint64_t>(delays[node] / kStep))));
    for (const GroupId group : groups) {
      wire::Beat beat = node == leader.uid.value ? leader_beat(leader, last, last) : follower_beat(leader);
      std::erase_if(beat.hears, [&](Uid peer) {
        return peer.value == node || down.contains(peer.value) || blocked.contains({node, peer.value});
      });
      if (adjust) adjust(node, group, beat);
      if (beat.rest > 0us && now.micros % beat.rest.count() != 0) continue;
      Seen seen = heard(node, beat);
      seen.group = group;
      listener.take(seen);
    }
  }

  Listener listener;
  std::vector<GroupId> groups{kDirectoryGroup, kLot};
  wire::Term leader = term(1, 3);
  Nodes down;
  Nodes hidden;  ///< Only the sniffer cannot reach them.
  std::set<std::pair<std::uint64_t, std::uint64_t>> blocked;
  std::map<std::uint64_t, Duration> delays;
  std::function<void(std::uint64_t node, GroupId group, wire::Beat& beat)> adjust;
  bool busy = false;
  std::uint64_t last = 100;
};

}  // namespace gavel::sniffer

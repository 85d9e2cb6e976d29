// The virtual network between numbered endpoints. It carries sealed frames and may lose, double, delay, reorder or hold
// them back, drop bursts at one subscriber, cut any link in either direction, and leave subscribers with connections
// that their publishers have dropped. What it does is drawn from its generators.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <vector>

#include "common/base/bytes.hpp"
#include "common/base/random.hpp"
#include "tests/sim/statistics.hpp"
#include "tests/sim/timeline.hpp"

namespace gavel::sim {

/// The place of a node (or of a client program) in a world; not its uid.
using Index = std::size_t;

/// On which socket a frame travels; only the PUB/SUB ones drop bursts. A client's connection keeps order and loses
/// nothing, until it breaks.
enum class Path : std::uint8_t { unicast, batch, order, ack, beat, client, datagram };
inline constexpr std::size_t kPaths = 7;
constexpr bool is_published(Path path) { return path >= Path::batch && path <= Path::beat; }

/// Whoever is stopped for so long may find that others have dropped its subscriptions.
inline constexpr Duration kSleep = 400ms;

/// A transport finds out by then that its connection is half open.
inline constexpr Duration kLongestHalfOpen = 2s;

/// What all links do at present.
struct Weather {
  double loss = 0;
  double duplicate = 0;
  double tail = 0;  ///< share of messages that are delayed by up to `tail_most` more
  Duration least = 50us;
  Duration most = 400us;
  Duration tail_most = 30ms;
  std::array<double, kPaths> path_loss{};
};

struct TimeRange {
  Duration least{};
  Duration most{};
};

/// A lasting fault of one link.
struct Impairment {
  TimeRange delay = {};  ///< Delayed messages keep their order, as over TCP.
  double loss = 0;
  Duration up{};  ///< The link repeatedly works for `up` and then fails for `down`.
  Duration down{};
};

class Network {
 public:
  using Deliver = std::function<void(Index from, Index to, const SharedBytes& frame)>;
  Network(Timeline& timeline, Random random, std::size_t endpoints, Statistics& statistics, Deliver deliver);

  Weather weather;
  /// How many of the subscriptions over a link that was cut, or to a node that slept, are half open afterwards: the
  /// publisher knows of none, and the subscriber hears nothing of it until its transport finds out, a second or two
  /// after the link came back. Everything else gets through.
  double half_open = 0;

  /// A frame from one endpoint to another.
  void send(Index from, Index to, Path path, const SharedBytes& frame);

  void cut(Index from, Index to, bool on = true);
  /// Both ways, between every node and `one`.
  void isolate(Index one, bool on = true);
  /// Everything between the two sides is cut, everything within them is not. `side[i]`: on which side endpoint i is.
  void split(const std::vector<bool>& side);
  /// What is sent on this link until then arrives then.
  void clog(Index from, Index to, TimePoint until) { link(from, to).clogged_until = until; }
  /// PUB/SUB frames on this link are dropped until then.
  void drop(Index from, Index to, TimePoint until) { link(from, to).dropped_until = until; }
  /// What `from` publishes on this path reaches nobody until then.
  void mute(Index from, Path path, TimePoint until) { muted_[from][static_cast<std::size_t>(path)] = until; }
  /// For tens of seconds, whatever becomes of other cuts. What is sent to one node meanwhile waits in its queue and
  /// arrives afterwards; what is published is lost.
  void cut_until(Index from, Index to, TimePoint until);
  void impair(Index from, Index to, const Impairment& fault) { link(from, to).impairment = fault; }
  /// All links into `to` share this many bits per second. Frames wait in one queue, so bulk data delays heartbeats.
  void limit_bandwidth(Index to, std::int64_t bits_per_second) { lines_[to].bits_per_second = bits_per_second; }
  std::size_t bytes_sent_to(Index to) const { return lines_[to].bytes; }
  bool is_cut(Index from, Index to) const { return links_[from * endpoints_ + to].cut; }
  /// The node sleeps until then: others may drop its subscriptions, and it does not know.
  void sleeps(Index one, TimePoint until);
  /// A new process connects anew.
  void restarted(Index one);
  /// No link is cut, clogged, dropped or muted any more; the weather stays.
  void clear_links();

 private:
  struct Link {
    bool cut = false;
    Impairment impairment;
    TimePoint clogged_until = kLongAgo;
    TimePoint dropped_until = kLongAgo;
    TimePoint last_in_order = kLongAgo;
    TimePoint out_until = kLongAgo;
    TimePoint deaf_until = kLongAgo;  ///< the subscription over it is half open
  };
  struct Line {
    std::int64_t bits_per_second = 0;  ///< 0 means no limit.
    TimePoint busy_until = kLongAgo;
    std::size_t bytes = 0;
  };
  /// Queues a frame on the line into `to`, and returns when it has been transmitted.
  TimePoint transmit(Index to, std::size_t bytes);
  Link& link(Index from, Index to) { return links_[from * endpoints_ + to]; }
  bool lost(Index from, Index to, Path path);
  /// The link, or the node at its end, is back then.
  void comes_back(Link& link, TimePoint when);
  void send_in_order(Index from, Index to, const SharedBytes& frame);
  Duration delay();

  Timeline& timeline_;
  Random random_;
  Random connections_;
  std::size_t endpoints_;
  Statistics& statistics_;
  Deliver deliver_;
  std::vector<Link> links_;
  std::vector<Line> lines_ = std::vector<Line>(endpoints_);
  std::vector<std::array<TimePoint, kPaths>> muted_;
};

}  // namespace gavel::sim

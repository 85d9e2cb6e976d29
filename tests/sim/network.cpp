#include "tests/sim/network.hpp"

#include <algorithm>
#include <utility>

namespace gavel::sim {

Network::Network(Timeline& timeline, Random random, std::size_t endpoints, Statistics& statistics, Deliver deliver)
    : timeline_(timeline),
      random_(random),
      connections_(random.next()),
      endpoints_(endpoints),
      statistics_(statistics),
      deliver_(std::move(deliver)),
      links_(endpoints * endpoints),
      muted_(endpoints) {
  for (auto& paths : muted_) paths.fill(kLongAgo);
}

bool Network::lost(Index from, Index to, Path path) {
  const auto& state = link(from, to);
  if (state.cut) return true;
  const auto& fault = state.impairment;
  if (fault.down > 0us && timeline_.now().time_since_epoch() % (fault.up + fault.down) >= fault.up) return true;
  if (fault.loss > 0 && random_.chance(fault.loss)) return statistics_.count(Fault::loss), true;
  if (muted_[from][static_cast<std::size_t>(path)] > timeline_.now()) return true;
  const bool published = is_published(path);
  if (state.out_until > timeline_.now() && path != Path::unicast) return true;
  if (published && state.deaf_until > timeline_.now()) return true;
  if (published && state.dropped_until > timeline_.now()) return statistics_.count(Fault::drop), true;
  const double rate = weather.path_loss[static_cast<std::size_t>(path)];
  if ((rate > 0 && random_.chance(rate)) || (weather.loss > 0 && random_.chance(weather.loss)))
    return statistics_.count(Fault::loss), true;
  return false;
}

Duration Network::delay() {
  Duration out = random_.between(weather.least, weather.most);
  if (weather.tail > 0 && random_.chance(weather.tail)) {
    statistics_.count(Fault::reorder);
    out += random_.between(Duration(0), weather.tail_most);
  }
  return out;
}

void Network::send_in_order(Index from, Index to, const SharedBytes& frame) {
  auto& last = link(from, to).last_in_order;
  last = std::max(last, timeline_.now() + delay());
  timeline_.at(last, [this, from, to, frame] { deliver_(from, to, frame); });
}

TimePoint Network::transmit(Index to, std::size_t bytes) {
  Line& line = lines_[to];
  line.bytes += bytes;
  if (line.bits_per_second == 0) return timeline_.now();
  const Duration takes = Duration(8s) * static_cast<std::int64_t>(bytes) / line.bits_per_second;
  return line.busy_until = std::max(line.busy_until, timeline_.now()) + takes;
}

void Network::send(Index from, Index to, Path path, const SharedBytes& frame) {
  ++statistics_.messages;
  statistics_.bytes += frame->size();
  if (path == Path::client) return send_in_order(from, to, frame);
  if (lost(from, to, path)) return;
  int copies = 1;
  if (weather.duplicate > 0 && random_.chance(weather.duplicate)) {
    statistics_.count(Fault::duplicate);
    copies = 2;
  }
  for (; copies > 0; --copies) {
    auto& state = link(from, to);
    auto when = std::max({transmit(to, frame->size()), state.clogged_until, state.out_until}) + delay();
    if (const auto& extra = state.impairment.delay; extra.most > 0us)
      when = state.last_in_order = std::max(state.last_in_order, when + random_.between(extra.least, extra.most));
    timeline_.at(when, [this, from, to, frame] {
      // What was under way when a link was cut may still get through, or not.
      if (is_cut(from, to) && random_.chance(0.5)) return;
      deliver_(from, to, frame);
    });
  }
}

void Network::cut(Index from, Index to, bool on) {
  auto& state = link(from, to);
  if (state.cut && !on) comes_back(state, timeline_.now());
  state.cut = on;
}

void Network::cut_until(Index from, Index to, TimePoint until) {
  auto& state = link(from, to);
  state.out_until = until;
  comes_back(state, until);
}

void Network::comes_back(Link& link, TimePoint when) {
  if (half_open <= 0 || !connections_.chance(half_open)) return;
  statistics_.count(Fault::half_open);
  link.deaf_until = when + connections_.between(Duration(500ms), kLongestHalfOpen);
}

void Network::sleeps(Index one, TimePoint until) {
  for (Index other = 0; other < endpoints_; ++other)
    if (other != one) comes_back(link(other, one), until);
}

void Network::restarted(Index one) {
  for (Index other = 0; other < endpoints_; ++other)
    link(one, other).deaf_until = link(other, one).deaf_until = kLongAgo;
}

void Network::isolate(Index one, bool on) {
  for (Index other = 0; other < endpoints_; ++other)
    if (other != one) cut(one, other, on), cut(other, one, on);
}

void Network::split(const std::vector<bool>& side) {
  for (Index a = 0; a < side.size(); ++a)
    for (Index b = 0; b < side.size(); ++b)
      if (a != b) cut(a, b, side[a] != side[b]);
}

void Network::clear_links() {
  for (auto& state : links_) {
    if (state.cut) comes_back(state, timeline_.now());
    state.cut = false;
    state.clogged_until = state.dropped_until = kLongAgo;
  }
  for (auto& paths : muted_) paths.fill(kLongAgo);
}

}  // namespace gavel::sim

#include "tools/sniffer/stories/causes.hpp"

#include <algorithm>
#include <queue>

namespace gavel::sniffer {
namespace {

/// What was seen so much later than what it may have caused did not cause it.
constexpr Duration kTooLate = std::chrono::milliseconds(20);

class Causes {
 public:
  using Kind = Told::Kind;

  explicit Causes(const std::vector<Told>& told) : told_(told) {}

  bool lead_to(std::size_t cause, std::size_t effect) const {
    const Told& c = told_[cause];
    const Told& e = told_[effect];
    if (c.step.from == e.step.from) return cause < effect;
    switch (e.kind) {
      case Kind::silent:
        return c.kind == Kind::last_beat;
      case Kind::token:
        return is_next_hop(c, e) || (e.hops == 1 && starts(cause, e));
      case Kind::rejected:
        return c.kind == Kind::token && c.step.to == e.step.from && c.term.uid == e.step.to.uid && in_time(c, e);
      case Kind::question:
        return is_home(c) && c.term == e.term && came_home_for(c, e);
      case Kind::answer:
        return c.kind == Kind::question && c.step.to == e.step.from && c.step.from == e.step.to && c.rank == e.rank;
      case Kind::vote:
        return c.kind == Kind::ask_vote && c.step.to == e.step.from && c.step.from == e.step.to && c.rank == e.rank;
      case Kind::view:
        if (c.kind == Kind::vote) return c.decides && c.term == e.term;
        if (c.kind == Kind::answer) return c.step.to == e.step.from && in_time(c, e);
        return is_home(c) && c.term == e.term && came_home_for(c, e);
      case Kind::ack:
        if (c.kind == Kind::answer) return c.step.to == e.step.from && in_time(c, e);
        return c.kind == Kind::view && c.term == e.term;
      case Kind::last_beat:
      case Kind::hand_over:
      case Kind::ask_vote:
        break;
    }
    return false;
  }

 private:
  static bool in_time(const Told& cause, const Told& effect) { return cause.step.at - effect.step.at <= kTooLate; }
  static bool is_home(const Told& token) { return token.kind == Kind::token && token.step.to.uid == token.term.uid; }

  /// Passed on by whom it came to; or by the same, when that one did not answer.
  static bool is_next_hop(const Told& before, const Told& after) {
    return before.kind == Kind::token && after.kind == Kind::token && before.term == after.term &&
           before.direct == after.direct && before.hops + 1 == after.hops &&
           (before.step.to == after.step.from || before.step.from == after.step.from);
  }

  /// A candidate stands because it is asked to, or instead of a lower one whose token it swallows.
  bool starts(std::size_t cause, const Told& token) const {
    const Told& c = told_[cause];
    if (c.step.to != token.step.from) return false;
    if (c.kind == Kind::hand_over) return token.by_request;
    return c.kind == Kind::token && c.term < token.term && in_time(c, token) && swallowed(c);
  }
  bool swallowed(const Told& token) const {
    return !is_home(token) && std::none_of(told_.begin(), told_.end(), [&token](const Told& other) {
      if (other.step.from != token.step.to) return false;
      return is_next_hop(token, other) || (other.kind == Kind::rejected && other.step.to.uid == token.term.uid);
    });
  }

  /// The way round the ring brings the votes. Only a candidate that asked voters directly may lead without some of
  /// them.
  bool came_home_for(const Told& token, const Told& effect) const {
    return in_time(token, effect) || std::none_of(told_.begin(), told_.end(), [&token](const Told& other) {
             return other.kind == Kind::token && other.direct && other.term == token.term;
           });
  }

  const std::vector<Told>& told_;
};

}  // namespace

std::vector<Told> in_order_of_cause(const std::vector<Told>& told) {
  const Causes causes(told);
  std::vector<std::vector<std::size_t>> effects(told.size());
  std::vector<std::size_t> waits_for(told.size());
  for (std::size_t cause = 0; cause < told.size(); ++cause)
    for (std::size_t effect = 0; effect < told.size(); ++effect)
      if (cause != effect && causes.lead_to(cause, effect)) {
        effects[cause].push_back(effect);
        ++waits_for[effect];
      }

  std::vector<Told> ordered;
  ordered.reserve(told.size());
  std::vector<WallTime> at(told.size());
  using Ready = std::pair<WallTime, std::size_t>;
  std::priority_queue<Ready, std::vector<Ready>, std::greater<>> ready;
  std::vector<bool> placed(told.size());
  const auto place = [&](std::size_t index) {
    placed[index] = true;
    ordered.push_back(told[index]);
    ordered.back().step.at = at[index];
    for (const auto effect : effects[index]) {
      at[effect] = std::max(at[effect], at[index]);
      if (--waits_for[effect] == 0 && !placed[effect]) ready.emplace(at[effect], effect);
    }
  };
  for (std::size_t i = 0; i < told.size(); ++i) {
    at[i] = told[i].step.at;
    if (waits_for[i] == 0) ready.emplace(at[i], i);
  }
  // Messages that contradict each other may each seem to be the other's cause: then the one that was seen first goes
  // first.
  for (std::size_t next = 0; ordered.size() < told.size();) {
    if (!ready.empty()) {
      const auto index = ready.top().second;
      ready.pop();
      if (!placed[index]) place(index);
    } else if (placed[next]) {
      ++next;
    } else {
      place(next);
    }
  }
  return ordered;
}

}  // namespace gavel::sniffer

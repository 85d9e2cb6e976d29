#include "common/order/pacer.hpp"

#include <algorithm>

#include "common/order/mistakes.hpp"
#include "common/wire/limits.hpp"

namespace gavel::order {
namespace {

constexpr Duration kFlowExpires = 10s;
/// How much longer than the quickest response a larger one may take.
constexpr Duration kQueueingDelay = 80ms;
constexpr std::size_t kSmallestLimit = 2 * Pacer::kLargeBytes;

}  // namespace

// Distance delays all responses equally, so only a lack of bandwidth reduces their size.
void Pacer::State::adapt(Duration took) {
  wait = std::clamp<Duration>(3 * took, 40ms, 3s);
  quickest = limit == kSmallestLimit ? took : std::min(quickest, took);
  if (took - quickest > kQueueingDelay)
    limit = std::max(limit / 2, kSmallestLimit);
  else if (took - quickest < kQueueingDelay / 2 && bytes >= limit)
    limit = std::min(limit + limit / 2, wire::kMaxEntriesBytes);
}

std::size_t Pacer::allow(const Flow& flow, const wire::Term& term, std::uint64_t position, TimePoint now) {
  if (broken(Mistake::floods_thin_links)) return wire::kMaxEntriesBytes;
  State& state = flows_[flow];
  if (now - state.repeat_at > kFlowExpires) state = {};
  const bool in_flight = state.bytes >= kLargeBytes && state.term == term;
  if (in_flight && position == state.position) {
    if (now < state.repeat_at) return 0;
    if (state.wait < 1s) state.wait *= 2;
  } else {
    if (in_flight && position > state.position) state.adapt(now - state.sent_at);
    state.term = term;
    state.position = position;
    state.sent_at = now;
  }
  state.repeat_at = now + state.wait;
  return state.limit;
}

void Pacer::sent(const Flow& flow, std::size_t bytes) { flows_[flow].bytes = bytes; }

void Pacer::forget(TimePoint now) {
  std::erase_if(flows_, [now](const auto& flow) { return now - flow.second.repeat_at > kFlowExpires; });
}

}  // namespace gavel::order

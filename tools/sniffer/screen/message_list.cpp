#include "tools/sniffer/screen/message_list.hpp"

#include <algorithm>

namespace gavel::sniffer {
namespace {

constexpr std::size_t kRingWeight = 8U << 20U;

}  // namespace

void MessageList::Ring::push(const SharedSeen& seen) {
  messages.push_back(seen);
  weight += weight_of(*seen);
  for (; weight > kRingWeight; messages.pop_front()) weight -= weight_of(*messages.front());
}

bool MessageList::is_match(const Seen& seen, const Names& names) {
  return (with_routine_ || !is_routine(seen)) && filter_.passes(seen, names);
}

void MessageList::add(const SharedSeen& seen, const Names& names) {
  (is_routine(*seen) || seen->lane == Lane::tap ? routine_ : others_).push(seen);
  if (is_match(*seen, names)) matches_.push(seen);
}

void MessageList::select(const Filter& filter, bool with_routine) {
  filter_ = filter;
  with_routine_ = with_routine;
  matches_ = {};
  unexamined_ = all();
}

bool MessageList::work(const Names& names) {
  if (matches_.weight + kWorkSlice > kRingWeight) unexamined_.clear();
  std::size_t done = 0;
  for (; !unexamined_.empty() && done < kWorkSlice; unexamined_.pop_back()) {
    const SharedSeen& seen = unexamined_.back();
    done += weight_of(*seen);
    if (!is_match(*seen, names)) continue;
    matches_.messages.push_front(seen);
    matches_.weight += weight_of(*seen);
  }
  return done > 0;
}

std::vector<SharedSeen> MessageList::all() const {
  std::vector<SharedSeen> merged;
  merged.reserve(routine_.messages.size() + others_.messages.size());
  std::merge(routine_.messages.begin(), routine_.messages.end(), others_.messages.begin(), others_.messages.end(),
             std::back_inserter(merged),
             [](const SharedSeen& a, const SharedSeen& b) { return a->number < b->number; });
  return merged;
}

bool MessageList::still_has(const Seen& seen) const {
  return !others_.messages.empty() && others_.messages.front()->number <= seen.number;
}

}  // namespace gavel::sniffer

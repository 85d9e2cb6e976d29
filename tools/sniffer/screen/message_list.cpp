#include "tools/sniffer/screen/message_list.hpp"

#include <algorithm>

#include "common/wire/services/auction.hpp"
#include "common/wire/services/chat.hpp"
#include "common/wire/services/directory.hpp"
#include "common/wire/shop/customers.hpp"

namespace gavel::sniffer {
namespace {

constexpr std::size_t kRingWeight = 8U << 20U;

bool is_read_round(const Seen& seen) {
  return seen.kind == wire::ReadIndex::kKind || seen.kind == wire::ReadIndexReply::kKind;
}

}  // namespace

void MessageList::Ring::push(const SharedSeen& seen) {
  messages.push_back(seen);
  weight += weight_of(*seen);
  for (; weight > kRingWeight; messages.pop_front()) weight -= weight_of(*messages.front());
}

/// Returns whether the message is a poll, or a successful response to one.
bool MessageList::track_poll(const Seen& seen) {
  constexpr std::size_t kMostOpenPolls = 1024;
  constexpr std::uint64_t kPolled[]{directory::AskAuctions::kKind, directory::AskSales::kKind,
                                    directory::AskStanding::kKind, directory::AskHouseRules::kKind,
                                    auction::AskShow::kKind,       chat::AskRoom::kKind,
                                    customers::AskSession::kKind};
  const auto* frame = seen.as<wire::TappedClient>();
  if (frame == nullptr) return false;
  if (frame->status)
    return open_polls_.erase({frame->client, frame->id}) != 0 && frame->status == wire::AnswerStatus::ok;
  if (std::ranges::count(kPolled, frame->request) == 0) return false;
  if (open_polls_.size() == kMostOpenPolls) open_polls_.clear();
  open_polls_.emplace(frame->client, frame->id);
  return true;
}

bool MessageList::is_match(const Seen& seen, const Names& names) {
  if (!with_polls_ && is_read_round(seen)) return false;
  if (!with_polls_ && seen.lane == Lane::client &&
      std::ranges::binary_search(routine_.messages, seen.number, {},
                                 [](const SharedSeen& kept) { return kept->number; }))
    return false;
  return (with_routine_ || !is_routine(seen)) && filter_.passes(seen, names);
}

void MessageList::add(const SharedSeen& seen, const Names& names) {
  (is_routine(*seen) || seen->lane == Lane::tap || is_read_round(*seen) || track_poll(*seen) ? routine_ : others_)
      .push(seen);
  if (!is_hidden_ && is_match(*seen, names)) matches_.push(seen);
}

void MessageList::select(const Filter& filter, bool with_routine, bool with_polls) {
  is_hidden_ = false;
  filter_ = filter;
  with_routine_ = with_routine;
  with_polls_ = with_polls;
  matches_ = {};
  unexamined_ = all();
}

void MessageList::hide() {
  is_hidden_ = true;
  matches_ = {};
  unexamined_.clear();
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

bool MessageList::still_has(std::uint64_t number) const {
  return !others_.messages.empty() && others_.messages.front()->number <= number;
}

}  // namespace gavel::sniffer

#include "tools/sniffer/screen/trace.hpp"

#include <algorithm>

#include "common/wire/sale/messages.hpp"
#include "common/wire/services/auction.hpp"
#include "tools/sniffer/message/contents.hpp"

namespace gavel::sniffer {
namespace {

constexpr Duration kTracePatience = 10s;
/// A request's first hop can be this much earlier than the message that was selected.
constexpr Duration kTraceLookBack = 1s;

/// Whether this is a client's bid. Below feature level 4 the tap names no request, so any command counts.
bool is_bid_call(const Seen& seen) {
  const auto* call = seen.as<wire::TappedClient>();
  return call != nullptr && call->incoming && call->session && call->number &&
         (call->request == auction::Bid::kKind || call->request == sale::Bid::kKind || call->request == 0);
}

/// The sniffer queries the voters only every few seconds, so a trace also reads the earlier changes.
bool changes_members(const Seen& seen, GroupId group) {
  const auto* order = seen.group == group ? seen.as<wire::Order>() : nullptr;
  return order != nullptr &&
         std::ranges::any_of(order->entries, [](const wire::Entry& entry) { return entry.config.has_value(); });
}

const Seen* call_answered_by(const Seen& response, const std::vector<SharedSeen>& kept) {
  auto earlier = std::ranges::lower_bound(kept, response.number, {}, [](const SharedSeen& one) { return one->number; });
  while (earlier != kept.begin()) {
    const Seen& seen = **--earlier;
    const auto* call = seen.as<wire::TappedClient>();
    if (call && call->incoming && seen.client == response.client && call->id == response.as<wire::TappedClient>()->id)
      return &seen;
  }
  return nullptr;
}

}  // namespace

std::optional<TraceStart> command_in(const Seen& seen, const std::vector<SharedSeen>& kept, Filter& filter,
                                     const Names& names) {
  if (const auto* frame = seen.as<wire::TappedClient>()) {
    if (frame->session && frame->number)
      return TraceStart{seen.group, {false, frame->session, frame->number}, seen.number, seen.at};
    const Seen* call = frame->status ? call_answered_by(seen, kept) : nullptr;
    return call ? command_in(*call, kept, filter, names) : std::nullopt;
  }
  std::optional<TraceStart> first;
  for (const wire::Batch& batch : batches_in(seen)) {
    Seen single = seen;
    single.body.emplace<std::monostate>();
    for (const wire::Request& request : requests_of(batch)) {
      if (request.kind != wire::RequestKind::command) continue;
      const TraceStart start{seen.group, {false, request.session, request.number}, seen.number, seen.at};
      single.command = request.body;
      if (filter.passes(single, names)) return start;
      if (!first) first = start;
    }
  }
  return first;
}

Trace::Trace(const Names& names) : way_(names, {}, kTracePatience, is_bid_call) {}

Trace::Trace(const Names& names, const TraceStart& start, const std::vector<SharedSeen>& kept)
    : way_(names, start.request, kTracePatience,
           [group = start.group](const Seen& seen) { return seen.group == group; }) {
  for (const SharedSeen& seen : kept)
    if (start.at - seen->at < kTraceLookBack || changes_members(*seen, start.group)) unread_.push_back(seen);
}

void Trace::take(const SharedSeen& seen) {
  if (way_.done()) return;
  unread_.push_back(seen);
  read_one();  // The queue never grows.
}

void Trace::tick(WallTime now) {
  if (unread_.empty()) way_.tick(now);
}

bool Trace::work() {
  if (!unread_.empty()) way_.tick(unread_.front()->at);
  if (way_.done()) unread_.clear();
  std::size_t done = 0;
  while (!unread_.empty() && done < kWorkSlice) done += read_one();
  return done > 0;
}

std::size_t Trace::read_one() {
  const SharedSeen seen = std::move(unread_.front());
  unread_.pop_front();
  way_.take(*seen);
  return weight_of(*seen);
}

}  // namespace gavel::sniffer

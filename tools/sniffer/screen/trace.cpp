#include "tools/sniffer/screen/trace.hpp"

#include "common/wire/sale/messages.hpp"
#include "common/wire/services/auction.hpp"
#include "tools/sniffer/message/contents.hpp"

namespace gavel::sniffer {
namespace {

constexpr Duration kTracePatience = 10s;
/// A request's first hop can be this much earlier than the message that was selected.
constexpr Duration kTraceLookBack = 1s;

}  // namespace

bool is_bid_call(const Seen& seen) {
  const auto* call = seen.as<wire::TappedClient>();
  return call != nullptr && call->incoming && call->session && call->number &&
         (call->request == auction::Bid::kKind || call->request == sale::Bid::kKind || call->request == 0);
}

std::optional<FollowRequest> command_in(const Seen& seen) {
  if (const auto* call = seen.as<wire::TappedClient>(); call && call->incoming && call->session && call->number)
    return FollowRequest{false, call->session, call->number};
  for (const wire::Batch& batch : batches_in(seen))
    for (const wire::Request& request : requests_of(batch))
      if (request.kind == wire::RequestKind::command) return FollowRequest{false, request.session, request.number};
  return std::nullopt;
}

Trace::Trace(const Names& names) : way_(names, {}, kTracePatience, is_bid_call) {}

Trace::Trace(const Names& names, const Seen& start, const std::vector<SharedSeen>& kept)
    : way_(names, command_in(start).value(), kTracePatience,
           [group = start.group](const Seen& seen) { return seen.group == group; }) {
  for (const SharedSeen& seen : kept)
    if (start.at - seen->at < kTraceLookBack) unread_.push_back(seen);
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

#include "client/web/cluster_page/bid_account.hpp"

#include "common/wire/sale/messages.hpp"

namespace gavel::web {

GroupId BidAccount::take(const sniffer::Seen& seen) {
  if (const auto* batch = seen.as<wire::Batch>()) note(seen.group, sniffer::requests_of(*batch));
  if (const auto* entries = seen.as<wire::Entries>())
    for (const auto& entry : entries->entries) note(seen.group, sniffer::requests_of(entry));
  const auto* frame = seen.as<wire::TappedClient>();
  if (!frame) return {};
  if (frame->kind == wire::Call::kKind && frame->number) {
    if (calls_.size() == kRemembered) calls_.clear();  // Calls pile up if gateways die before they respond.
    calls_[{seen.from, frame->client, frame->id}] = {frame->group, frame->session, frame->number};
  }
  if (frame->kind != wire::Answer::kKind) return {};
  const auto call = calls_.extract({seen.from, frame->client, frame->id});
  Slot* slot = call && frame->status == wire::AnswerStatus::ok ? slot_of(call.mapped()) : nullptr;
  if (!slot) return {};
  if (*slot && *slot != frame->slot) ++doubled_;
  if (!*slot && frame->refusal.empty()) ++acknowledged_;
  *slot = frame->slot;
  return std::get<GroupId>(call.mapped());
}

void BidAccount::note(GroupId group, const std::vector<wire::Request>& requests) {
  for (const auto& request : requests) {
    const Name name{group, request.session, request.number};
    if (!wire::claims_to_be<std::variant<auction::Bid, sale::Bid>>(request.body) || slot_of(name)) continue;
    if (bids_.size() == kRemembered) older_ = std::exchange(bids_, {});
    bids_.try_emplace(name);
  }
}

Slot* BidAccount::slot_of(const Name& name) {
  for (auto* known : {&bids_, &older_})
    if (const auto found = known->find(name); found != known->end()) return &found->second;
  return nullptr;
}

}  // namespace gavel::web

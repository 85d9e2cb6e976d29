#include "common/order/carrier.hpp"

#include <algorithm>

namespace gavel::order {
namespace {

constexpr Duration kListensFor = 10s;  // of who is no member, since it last asked

}  // namespace

std::unique_ptr<Carrier> make_carrier(wire::Policy policy, Core& core) {
  if (policy == wire::Policy::raft) return std::make_unique<LeaderCarrier>(core);
  return std::make_unique<MulticastCarrier>(core);
}

void LeaderCarrier::publish(wire::Batch batch) {
  if (core_.leads() || !core_.hears_leader()) return;  // it is offered to the next leader
  core_.send(core_.leader_term.uid, std::move(batch));
}

void LeaderCarrier::ack(const wire::Ack& ack) {
  if (!core_.leads() && ack.term.uid != core_.self()) core_.send(ack.term.uid, ack);
}

void LeaderCarrier::caught_up(Uid member, Slot sent) {
  if (!core_.leads()) return;
  auto& known = sent_[member];
  // What is under way is not sent again: what of it was lost is asked for in its turn.
  known = {std::max(known.upto, sent), core_.commit, core_.now.at};
}

bool LeaderCarrier::listens(Uid member, const Sent& sent) const {
  return core_.config().is_member(member) || core_.now.at - sent.asked < kListensFor;
}

void LeaderCarrier::settle() {
  const auto* reign = core_.reign();
  if (reign == nullptr) {
    if (!core_.hears_leader()) offered_ = {};  // nor was it told of what came meanwhile
    if (!core_.hears_leader() || offered_ == core_.leader_term) return;
    offered_ = core_.leader_term;
    for (auto& batch : core_.publisher.in_flight()) core_.send(offered_.uid, std::move(batch));
    return;
  }
  const auto& config = core_.config();
  if (reign_ != core_.promised) {
    reign_ = core_.promised;
    sent_.clear();
    const auto before = core_.log.derived().view.slot.prev();  // most have what a majority had
    for (const auto& members : {config.voters, config.learners})
      for (const auto uid : members) sent_[uid] = {before, {}, kLongAgo};
  }
  for (const auto& members : {config.voters, config.learners})
    for (const auto uid : members) sent_.try_emplace(uid, Sent{core_.log.last(), {}, kLongAgo});
  for (auto it = sent_.begin(); it != sent_.end();) {
    if (!listens(it->first, it->second)) {
      it = sent_.erase(it);
      continue;
    }
    if (it->first != core_.self()) bring(it->first, it->second);
    ++it;
  }
}

// Who lags by a whole window is sent nothing until it acks or asks, and who fell silent nothing until it speaks:
// neither costs more than that.
void LeaderCarrier::bring(Uid member, Sent& sent) {
  const auto* peer = core_.peers.find(member);
  const bool acked = peer != nullptr && peer->ack.term == core_.promised;
  if (peer != nullptr && peer->incarnation && !core_.peers.hears(member, core_.now.at)) return;
  if (acked) sent.upto = std::max(sent.upto, std::min(peer->ack.durable, core_.log.last()));
  const bool news = sent.upto < core_.log.last() || sent.commit < core_.commit;
  if (!news || sent.upto.next() < core_.log.first()) return;
  const auto known = acked ? peer->ack.durable : core_.log.derived().view.slot.prev();
  const bool acks = acked || core_.config().is_member(member);  // an observer never does
  if (acks && sent.upto.since(known) >= core_.options.slots_in_flight) return;
  // A member that has missed much fetches it, at the pace of its link.
  std::size_t missed = 0;
  for (auto slot = sent.upto.next(); slot <= core_.commit; ++slot)
    if ((missed += weight(core_.log.at(slot))) > Pacer::kFirstBytes) return;
  do {
    auto entries = core_.entries_after(sent.upto, core_.log.last());
    sent.upto = sent.upto + entries.entries.size();
    sent.commit = core_.commit;
    core_.send(member, std::move(entries));
  } while (sent.upto < core_.log.last());
}

}  // namespace gavel::order

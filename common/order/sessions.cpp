#include "common/order/sessions.hpp"

#include <algorithm>

#include "common/order/mistakes.hpp"

namespace gavel::order {

namespace {

/// Requests of one entry are fewer than 2^20: batches_per_entry times kMaxBatchRequests.
constexpr unsigned kIndexBits = 20;

}  // namespace

SessionId Sessions::id_at(Slot slot, std::size_t index_in_entry) {
  return SessionId{(slot.value << kIndexBits) | (index_in_entry + 1)};
}

Slot Sessions::slot_of(SessionId id) { return Slot{id.value >> kIndexBits}; }

std::optional<BytesView> Sessions::owner_of(SessionId id) const {
  const auto found = sessions_.find(id);
  if (found == sessions_.end()) return {};
  return found->second->owner;
}

void Sessions::open(SessionId id, WallTime now, BytesView owner) {
  if (sessions_.size() >= options_.sessions) {
    sessions_.erase(order_.front().id);
    order_.pop_front();
  }
  order_.push_back({id, now, {}, {}, Bytes(owner)});
  sessions_.emplace(id, std::prev(order_.end()));
}

const KeptReply* Sessions::kept(const Live& session, RequestNumber number) const {
  const auto index = number.value % options_.reply_window;
  const bool is_there = index < session.replies.size() && session.replies[index].number == number;
  return is_there ? &session.replies[index] : nullptr;
}

Sessions::Found Sessions::find(SessionId id, RequestNumber number, WallTime now) {
  if (order_.empty() || order_.back().id != id) {  // a client's requests come in a row
    const auto found = sessions_.find(id);
    if (found == sessions_.end()) return {Standing::expired};
    order_.splice(order_.end(), order_, found->second);
  }
  auto& session = order_.back();
  session.used = now;
  if (broken(Mistake::no_dedup)) return {Standing::fresh, nullptr, &session};
  const bool below = !number || number + options_.reply_window <= session.highest;
  if (below) return {Standing::stale, nullptr, &session};
  const auto* reply = kept(session, number);
  return {reply != nullptr ? Standing::repeated : Standing::fresh, reply, &session};
}

void Sessions::keep(Live& session, RequestNumber number, Slot slot, BytesView body) {
  session.highest = std::max(session.highest, number);
  const auto index = number.value % options_.reply_window;
  if (index >= session.replies.size()) session.replies.resize(index + 1);
  auto& reply = session.replies[index];
  reply.number = number;
  reply.slot = slot;
  reply.body.assign(body);
  if (index + 1 < session.replies.size()) {
    const Bytes& next = session.replies[index + 1].body;
    __builtin_prefetch(next.data());
    __builtin_prefetch(next.data() + next.size());
  }
}

void Sessions::expire(WallTime now) {
  while (!order_.empty() && order_.front().used + options_.session_ttl < now) {
    sessions_.erase(order_.front().id);
    order_.pop_front();
  }
}

SessionList Sessions::snapshot() const {
  SessionList list;
  list.sessions.reserve(order_.size());
  for (const auto& live : order_) {
    auto& session = list.sessions.emplace_back(Session{live.id, live.used, live.highest, {}, live.owner});
    session.replies.reserve(live.replies.size());
    RequestNumber number{live.highest.value - std::min(live.highest.value, options_.reply_window)};
    while (number < live.highest)
      if (const auto* reply = kept(live, ++number)) session.replies.push_back(*reply);
  }
  return list;
}

void Sessions::restore(SessionList list) {
  order_.clear();
  sessions_.clear();
  for (auto& session : list.sessions) {
    order_.push_back({session.id, session.used, session.highest, {}, std::move(session.owner)});
    sessions_.emplace(session.id, std::prev(order_.end()));
    for (const auto& reply : session.replies) keep(order_.back(), reply.number, reply.slot, reply.body);
    order_.back().highest = session.highest;
  }
}

}  // namespace gavel::order

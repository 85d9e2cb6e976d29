#include "common/hosting/calls.hpp"

#include <algorithm>
#include <utility>

#include "common/base/random.hpp"

namespace gavel::gateway {

template <class Command>
Calls::Link& Calls::chain_of(const Command& command) {
  constexpr std::uint64_t kRow = 32;  // a session's numbers lie side by side, in few lines of the cache
  std::uint64_t hash = seed_;
  for (const std::uint64_t part : {command.group.value, command.session.value, command.number.value / kRow})
    hash = Random(hash ^ part).next();
  return chains_[(hash + command.number.value % kRow) & (chains_.size() - 1)];
}

Calls::UnderWay* Calls::find(order::SubmitId id) {
  const auto place = id.value % kMost;
  return id && place < places_.size() && places_[place].id == id ? &places_[place] : nullptr;
}

Calls::Attached Calls::attach(const Waiter& waiter, const wire::Call& call, bool own) {
  if (call.kind != wire::CallKind::command) return Attached::no;
  const auto is_it = [&](const UnderWay& one) {
    return one.number == call.number && one.session == call.session && one.group == call.group &&
           (!own || one.waiter.routing_id == waiter.routing_id);
  };
  Link known = chain_of(call);
  while (known != 0 && !is_it(places_[known - 1U])) known = next_[known - 1U];
  if (known == 0) return Attached::no;
  auto& under_way = places_[known - 1U];
  auto& others = under_way.others;
  if (under_way.waiter == waiter || std::find(others.begin(), others.end(), waiter) != others.end())
    return Attached::already;
  if (others.size() + 1 >= kMostWaiters) return Attached::refused;
  others.push_back(waiter);
  return Attached::yes;
}

order::SubmitId Calls::begin(TimePoint at, Waiter waiter, const wire::Call& call, Consumer consumer) {
  if (free_.empty()) {
    free_.push_back(places_.size());
    places_.emplace_back();
    next_.emplace_back();
  }
  const auto place = free_.back();
  free_.pop_back();
  const order::SubmitId id{++begun_ * kMost + place};
  const bool commands = call.kind == wire::CallKind::command;
  if (commands) next_[place] = std::exchange(chain_of(call), static_cast<Link>(place + 1));
  places_[place] = {id, at, call.group, call.session, call.number, call.kind, consumer, std::move(waiter), {}};
  return id;
}

std::optional<Calls::UnderWay> Calls::finish(order::SubmitId id) {
  auto* found = find(id);
  if (found == nullptr) return {};
  const auto place = id.value % kMost;
  if (found->is_command()) {
    Link* link = &chain_of(*found);
    while (*link != place + 1) link = &next_[*link - 1U];
    *link = next_[place];
  }
  std::optional finished(std::move(*found));
  found->id = {};
  free_.push_back(place);
  return finished;
}

std::vector<order::SubmitId> Calls::of_group(GroupId group) const {
  std::vector<order::SubmitId> out;
  for (const auto& call : places_)
    if (call.id && call.group == group) out.push_back(call.id);
  std::sort(out.begin(), out.end());
  return out;
}

bool Calls::UnderWay::waited_for(const IsHere& is_here) const {
  return is_here(waiter.routing_id) ||
         std::any_of(others.begin(), others.end(), [&](const Waiter& other) { return is_here(other.routing_id); });
}

bool Calls::any_to(GroupId group, const IsHere& is_here) const {
  return std::any_of(places_.begin(), places_.end(),
                     [&](const auto& call) { return call.id && call.group == group && call.waited_for(is_here); });
}

std::map<GroupId, TimePoint> Calls::waited_for(const IsHere& is_here) const {
  std::map<GroupId, TimePoint> out;
  for (const auto& call : places_) {
    if (!call.id || !call.waited_for(is_here)) continue;
    const auto [it, fresh] = out.try_emplace(call.group, call.since);
    it->second = std::min(it->second, call.since);
  }
  return out;
}

std::map<std::pair<Bytes, GroupId>, std::uint64_t> Calls::delayed(TimePoint before) const {
  std::map<std::pair<Bytes, GroupId>, std::uint64_t> out;
  for (const auto& call : places_) {
    if (!call.id || call.since >= before) continue;
    const auto add = [&](const Waiter& waiter) {
      auto& latest = out[{waiter.routing_id, call.group}];
      latest = std::max(latest, waiter.call);
    };
    add(call.waiter);
    std::ranges::for_each(call.others, add);
  }
  return out;
}

std::map<GroupId, std::vector<Waiter*>> Calls::waiting_for_quorum(TimePoint before) {
  std::map<GroupId, std::vector<Waiter*>> out;
  for (auto& call : places_) {
    if (!call.id || call.since >= before || call.kind == wire::CallKind::local) continue;
    const auto add = [&](Waiter& waiter) {
      if (!waiter.is_answered) out[call.group].push_back(&waiter);
    };
    add(call.waiter);
    std::ranges::for_each(call.others, add);
  }
  return out;
}

}  // namespace gavel::gateway

// Starts and ends the clients' watches, and pushes events to them.
#include <utility>
#include <variant>

#include "common/base/print.hpp"
#include "node/gateway/gateway.hpp"

namespace gavel::gateway {

void Gateway::on(Now now, BytesView routing_id, const wire::Watch& watch, host::NodeEffects& effects) {
  if (auto refusal = objection_to(watch)) return refuse(routing_id, *std::move(refusal), effects);
  if (placement_.given_up(watch.group))
    return send(routing_id, wire::PushedGap{watch.group, wire::kNoMoreEvents, watch.topic}, effects);
  const auto reach = placement_.reach(now, watch.group, effects);
  if (reach == host::Placement::Reach::elsewhere)
    return send(routing_id, passing_.way_to(now.at, watch.group), effects);
  const auto* hosted = replicas_.find(watch.group);
  const Client& client = *front_.clients.find(routing_id);
  const auto most = client.for_visitors ? Watches::kMostOfServer : Watches::kMostOfOne;
  if (auto refusal = front_.watch(now.at, routing_id, watch, most, hosted ? &hosted->history : nullptr,
                                  hosted ? hosted->replica->commit() : Slot{}, pusher(now, effects)))
    return refuse(routing_id, *std::move(refusal), effects);
  report_stall(now, routing_id, watch.group, effects);
  if (!has(client.level, Feature::exact_watches)) return;

  // A draft looks like a group that does not exist. The watch stays, because the group or a login can still come.
  const wire::Call read{.group = watch.group, .kind = wire::CallKind::local, .session = {}, .number = {}, .body = {}};
  const auto hidden = guard_.check_draft(now, client, read, effects);
  const bool is_unknown = reach == host::Placement::Reach::unknown && archives_.archived_sale(watch.group) == nullptr;
  if (is_unknown || (hidden && hidden->status == wire::AnswerStatus::unknown_group))
    send(routing_id,
         wire::WatchRefused{
             .group = watch.group, .topic = watch.topic, .message = "group " + print(watch.group) + " does not exist"},
         effects, client.level);
  else if (!hidden && reach == host::Placement::Reach::here && hosted != nullptr && hosted->serves())
    front_.report_progress(routing_id, watch, hosted->history, hosted->replica->commit(),
                           ClientOutlet{effects, counters_});
}

void Gateway::on(Now /*now*/, BytesView routing_id, const wire::Unwatch& unwatch, host::NodeEffects& /*effects*/) {
  front_.watches.unwatch(routing_id, {unwatch.group, unwatch.topic});
}

void Gateway::report_stall(Now now, BytesView routing_id, GroupId group, host::NodeEffects& effects) {
  const Client& client = *front_.clients.find(routing_id);
  // The cause names the sale, so it must not be sent for a draft that the client may not see.
  if (auto cause = unavailability_.cause(now, group);
      !cause.empty() && !guard_.hides_draft(now, client, group, effects))
    send(routing_id, wire::WatchStalled{group, std::move(cause)}, effects, client.level);
}

Watches::Push Gateway::pusher(Now now, host::NodeEffects& effects) {
  return [this, now, &effects](const Bytes& routing_id, const wire::ToClient& message) {
    // This is checked for each event, because a client can watch a group before it exists, and a login can end.
    if (const auto* pushed = std::get_if<wire::Pushed>(&message); pushed && guard_.is_draft(pushed->group)) {
      const auto* client = front_.clients.find(routing_id);
      if (!client || guard_.hides_draft(now, *client, pushed->group, effects)) return false;
    }
    ++(std::holds_alternative<wire::Pushed>(message) ? counters_.pushes : counters_.push_gaps);
    front_.push(routing_id, message, kFirstLevel, ClientOutlet{effects, counters_});
    return true;
  };
}

void Gateway::on_group_changed(Now now, GroupId group, host::NodeEffects& effects) {
  ledger_.on_group_changed(group);
  // Creating a pusher allocates, and most groups have no watcher.
  if (auto* hosted = replicas_.find(group))
    front_.watches.pump(now.at, group, hosted->history,
                        front_.watches.any_of(group) ? pusher(now, effects) : Watches::Push());
}

void Gateway::push(Now now, host::NodeEffects& effects) {
  const auto history_of = [this](GroupId group) -> const host::EventHistory* {
    const auto* hosted = replicas_.find(group);
    return hosted ? &hosted->history : nullptr;
  };
  front_.watches.pump_due(now.at, history_of, pusher(now, effects));
  front_.held.release_due(now.at, ClientOutlet{effects, counters_});
}

void Gateway::end_watches(host::NodeEffects& effects) {
  for (const GroupId group : front_.watches.groups()) {
    if (!placement_.given_up(group)) continue;
    for (const auto& [routing_id, topic] : front_.watches.end(group))
      send(routing_id, wire::PushedGap{group, wire::kNoMoreEvents, topic.name}, effects);
  }
}

}  // namespace gavel::gateway

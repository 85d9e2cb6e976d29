#include "node/process/network/tap.hpp"

#include <utility>

#include "node/gateway/malformed.hpp"
#include "node/process/network/tap_identity.hpp"

namespace gavel::node {

template <class Message>
void Tap::publish(Message message, BytesView topic) {
  message.published = bus_.counters().published;
  bus_.publish(topic, wire::seal(self_, message));
}

void Tap::on_subscribed(TimePoint now, BytesView prefix, bool wanted) {
  if (prefix == wire::kExtendedTapTopic) wants_labels_ = wanted;
  if (prefix != wire::kTapTopic) return;
  wanted_ = wanted;
  mark_at_ = wanted ? now : kNever;
  clients_.clear();
  pending_calls_.clear();
}

void Tap::tick(TimePoint now) {
  if (now < mark_at_) return;
  mark_at_ = now + wire::kTapMarkInterval;
  publish(wire::TapMark{});
  if (now < repeat_labels_at_) return;
  repeat_labels_at_ = now + kRepeatLabelsAfter;
  labelled_.clear();
}

void Tap::copy(Uid to, BytesView frame) { publish(wire::copy_for_tap(self_.cluster, to, frame)); }

void Tap::announce_label(BytesView routing_id, ClientId client) {
  if (!wants_labels_ || labelled_.contains(client)) return;
  const std::string_view label = label_of_(routing_id);
  if (label.empty()) return;
  labelled_.insert(client);
  publish(wire::TappedLabel{.client = client, .label = std::string(label)}, wire::kExtendedTapTopic);
}

void Tap::explain(BytesView routing_id, const wire::Call& call, wire::TappedClient& tapped) {
  const bool is_check = is_health_check(call, label_of_(routing_id));
  if (is_check) tapped.request = wire::kHealthCheck;
  if (pending_calls_.size() >= kMostClients) pending_calls_.clear();
  pending_calls_.insert_or_assign(
      {tapped.client, call.id},
      PendingCall{tapped.request, call.group, is_check ? "" : gateway::explain_malformed_call(call)});
}

void Tap::explain(BytesView /*routing_id*/, const wire::Answer& answer, wire::TappedClient& tapped) {
  auto entry = pending_calls_.extract({tapped.client, answer.id});
  if (!entry || !is_refusal(answer)) return;
  auto& [kind, group, mistake] = entry.mapped();
  if (mistake.empty()) mistake = gateway::explain_wrong_group(kind, group, answer.body);
  // A group passes a health check by refusing it.
  if (!mistake.empty() || kind == wire::kHealthCheck) tapped.refusal = std::move(mistake);
}

template <class Message>
void Tap::publish_identities(BytesView routing_id, const Message& message, const wire::TappedClient& frame) {
  const auto publish_one = [&](const auto& one, std::size_t share) {
    wire::TappedClient tapped = frame;
    tapped.kind = std::remove_cvref_t<decltype(one)>::kKind;
    tapped.size = frame.size / share;
    note_identity(one, tapped);
    if constexpr (requires { explain(routing_id, one, tapped); }) explain(routing_id, one, tapped);
    publish(std::move(tapped));
  };
  if constexpr (std::same_as<Message, wire::Calls>)
    for (const auto& one : message.calls) publish_one(one, message.calls.size());
  else if constexpr (std::same_as<Message, wire::Answers>)
    for (const auto& one : message.answers) publish_one(one, message.answers.size());
  else if constexpr (std::same_as<Message, wire::VisitorCall>)
    publish_one(message.call, 1);
  else if constexpr (std::same_as<Message, wire::VisitorCalls>)
    for (const auto& one : message.calls) publish_one(one.call, message.calls.size());
  else
    publish_one(message, 1);
}

void Tap::copy_client(BytesView routing_id, BytesView frame, bool incoming) {
  wire::TappedClient tapped;
  tapped.incoming = incoming;
  tapped.size = frame.size();
  if (const auto known = clients_.find(routing_id); known != clients_.end()) tapped.client = known->second;
  if (const auto opened = wire::open(frame, self_.cluster)) {
    tapped.kind = opened->kind;
    if (incoming) {
      tapped.client = ClientId{opened->envelope.from.value};
      if (clients_.size() >= kMostClients) clients_.clear();
      clients_.insert_or_assign(Bytes(routing_id), tapped.client);
      announce_label(routing_id, tapped.client);
    }
    const auto publish_each = [&](const auto& message) { publish_identities(routing_id, message, tapped); };
    if (incoming) {
      if (const auto message = opened->body<wire::FromClient>()) return std::visit(publish_each, *message);
    } else if (const auto message = opened->body<wire::ToClient>()) {
      return std::visit(publish_each, *message);
    }
  }
  if (incoming) tapped.refusal = gateway::explain_malformed_frame(frame, self_.cluster);
  publish(std::move(tapped));
}

}  // namespace gavel::node

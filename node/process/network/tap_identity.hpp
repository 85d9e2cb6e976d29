// What tells one message of the client lane from another, for its copy on the tap lane: no names, no bodies, of a
// reply only why it refuses. Session and number are those of commands only: a query may carry some too, and is answered
// without ever being in the order.
#pragma once

#include <string>

#include "common/wire/kind_ranges.hpp"
#include "common/wire/services/refusals.hpp"
#include "common/wire/services/replies.hpp"
#include "common/wire/tap_messages.hpp"

namespace gavel::node {

/// Returns words such as "too low", or nothing if the command succeeded. The refusals of other services than these five
/// stay private, because they would show a wrong password, for example.
inline std::string refusal_in(BytesView body) {
  const std::uint64_t kind = wire::claimed_kind(body).value_or(0);
  const std::string_view service = wire::service_of_kind(kind);
  const bool is_public =
      service == "auction" || service == "sale" || service == "directory" || service == "chat" || service == "likes";
  const bool answers_query = kind == chat::NoRoom::kKind;
  return is_public && !answers_query ? wire::refusal_words_in(body) : std::string();
}

/// Whether the gateway or a service has finally refused the call.
inline bool is_refusal(const wire::Answer& answer) {
  return answer.status == wire::AnswerStatus::malformed || answer.status == wire::AnswerStatus::forbidden ||
         (answer.status == wire::AnswerStatus::ok && !wire::refusal_code_in(answer.body).empty());
}

/// A health check is an empty query. Only its client's label distinguishes it from a request that lacks its body.
inline bool is_health_check(const wire::Call& call, std::string_view label) {
  return call.kind == wire::CallKind::query && call.body.empty() &&
         (label.starts_with("gavel-health") || label.starts_with("gavel-web"));
}

template <class Message>
void note_identity(const Message& message, wire::TappedClient& out) {
  if constexpr (requires { message.id; }) out.id = message.id;
  if constexpr (requires { message.group; }) out.group = message.group;
  if constexpr (requires { message.slot; }) out.slot = message.slot;
}
inline void note_identity(const wire::Call& call, wire::TappedClient& out) {
  out.id = call.id;
  out.group = call.group;
  out.request = wire::claimed_kind(call.body).value_or(0);
  if (call.kind != wire::CallKind::command) return;
  out.session = call.session;
  out.number = call.number;
}
inline void note_identity(const wire::Answer& answer, wire::TappedClient& out) {
  out.id = answer.id;
  out.slot = answer.slot;
  out.status = answer.status;
  if (answer.status == wire::AnswerStatus::ok) out.refusal = refusal_in(answer.body);
}
inline void note_identity(const wire::Pushed& event, wire::TappedClient& out) {
  out.group = event.group;
  out.slot = event.slot;
  out.request = wire::claimed_kind(event.body).value_or(0);
}
inline void note_identity(const wire::Refused& refused, wire::TappedClient& out) {
  if (refused.why == wire::RefusedFor::unknown_client) out.refusal = "no Hello";
  if (refused.why == wire::RefusedFor::too_much) out.refusal = "over a limit";
}

}  // namespace gavel::node

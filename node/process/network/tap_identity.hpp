// What tells one message of the client lane from another, for its copy on the tap lane: no names, no bodies, of a
// reply only why it refuses. Session and number are those of commands only: a query may carry some too, and is answered
// without ever being in the order.
#pragma once

#include <string>
#include <type_traits>
#include <variant>

#include "common/wire/services/catalogue.hpp"
#include "common/wire/tap_messages.hpp"

namespace gavel::node {

template <class Reply>
std::string refusal_of(const Reply& reply) {
  if constexpr (requires { is_recorded(reply.verdict); })
    return is_recorded(reply.verdict) ? std::string() : std::string(words_for(reply.verdict));
  else if constexpr (requires { reply.verdict; })
    return reply.verdict == decltype(reply.verdict){} ? std::string() : std::string(words_for(reply.verdict));
  else if constexpr (requires { reply.refusal; })
    return std::string(words_for(reply.refusal));
  else
    return wire::type_name<Reply>() == "Refused" ? "not understood" : "";
}

/// "too low"; empty if the command did what it was to do, or if these bytes are no reply to one.
inline std::string refusal_in(BytesView body) {
  std::string refusal;
  const auto look = [&]<class Reply>(std::type_identity<Reply>) {
    if (!wire::claims_to_be<Reply>(body)) return;
    if (const auto reply = wire::decode_any<Reply>(body))
      refusal = std::visit([](const auto& one) { return refusal_of(one); }, *reply);
  };
  look(std::type_identity<directory::Reply>{});
  look(std::type_identity<auction::Reply>{});
  look(std::type_identity<chat::Reply>{});
  look(std::type_identity<likes::Reply>{});
  look(std::type_identity<sale::Reply>{});
  return refusal;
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

}  // namespace gavel::node

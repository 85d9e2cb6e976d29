#include "common/hosting/front.hpp"

#include <algorithm>

#include "common/base/service_event.hpp"
#include "common/order/replica.hpp"
#include "common/order/sessions.hpp"
#include "common/wire/limits.hpp"
#include "common/wire/unavailable.hpp"

namespace gavel::gateway {
namespace {

/// How long a client waits for a replica that has not applied its session yet.
constexpr Duration kCatchUpPause = 5ms;
/// How long it waits before it asks again for a group that is unavailable.
constexpr Duration kUnavailablePause = 100ms;

wire::RequestKind request_kind_for(wire::CallKind kind) {
  switch (kind) {
    case wire::CallKind::open:
      return wire::RequestKind::open;
    case wire::CallKind::command:
      return wire::RequestKind::command;
    case wire::CallKind::mark:
      return wire::RequestKind::mark;
    case wire::CallKind::query:
    case wire::CallKind::local:
      break;
  }
  return wire::RequestKind::query;
}

}  // namespace

wire::Refused too_old(Level client) {
  return {"this client is too old: it announces feature level " + std::to_string(client) + ", and must announce " +
              std::to_string(kOldestClientLevel) +
              " or higher. Upgrade it. If you wrote it, see \"Feature levels\" in WIRE.md",
          wire::RefusedFor::not_understood};
}

std::optional<wire::Answer> objection_to(const wire::Call& call) {
  if (call.body.size() > wire::kMaxRequestBytes)
    return declined(call, wire::AnswerStatus::malformed,
                    "a request of " + std::to_string(call.body.size()) + " bytes exceeds the limit of " +
                        std::to_string(wire::kMaxRequestBytes));
  if (call.kind == wire::CallKind::command && !(call.session && call.number))
    return declined(call, wire::AnswerStatus::malformed,
                    "a command needs a session and a request number, both at least 1");
  return {};
}

std::optional<wire::Refused> objection_to(const wire::Credential& credential) {
  if (credential.secret.size() >= wire::kLeastSecret && credential.secret.size() <= wire::kMostSecret) return {};
  return wire::Refused{"a client's secret must have " + std::to_string(wire::kLeastSecret) + " to " +
                           std::to_string(wire::kMostSecret) + " bytes",
                       wire::RefusedFor::too_much};
}

std::optional<wire::Refused> objection_to(const wire::Hello& hello) {
  if (hello.name.size() <= kMaxHelloNameBytes) return {};
  return wire::Refused{"a client's name may have at most " + std::to_string(kMaxHelloNameBytes) + " bytes",
                       wire::RefusedFor::too_much};
}

std::optional<wire::Refused> objection_to(const wire::Watch& watch) {
  if (watch.topic.size() <= kMaxTopic) return {};
  return wire::Refused{"a topic may have at most " + std::to_string(kMaxTopic) + " bytes", wire::RefusedFor::too_much};
}

std::optional<wire::Refused> objection_to_frame_of(std::size_t calls) {
  if (calls <= wire::kMostGathered) return {};
  return wire::Refused{"a frame may contain at most " + std::to_string(wire::kMostGathered) + " requests",
                       wire::RefusedFor::too_much};
}

std::optional<wire::Answer> objection_to_session(const order::Replica& replica, TimePoint at, BytesView owner,
                                                 const wire::Call& call, SessionRule rule) {
  if (call.kind != wire::CallKind::command) return {};
  const bool owner_only = rule == SessionRule::owner_only;
  if (const auto opener = replica.owner_of(call.session)) {
    if (opener->empty() ? !owner_only : *opener == owner) return {};
    return declined(
        call, wire::AnswerStatus::malformed,
        "that session belongs to another client; open a new session, or send the Credential that opened it");
  }
  // The owner may be in an entry that this replica has not applied yet. Under `owner_only`, a client must not even
  // guess the ID of a session that is still to be opened.
  const Slot opened = order::Sessions::slot_of(call.session);
  if (opened > replica.commit() && (owner_only || opened <= replica.heard_of() || !replica.leader(at)))
    return declined(call, wire::AnswerStatus::busy, "this node is still catching up with the group", kCatchUpPause);
  return {};
}

wire::Request request_for(wire::Call&& call) {
  return {request_kind_for(call.kind), call.session, call.number, std::move(call.body)};
}

wire::Answer response_for(order::Answered&& answered) {
  wire::Answer response;
  response.status = answered.status;
  response.slot = answered.slot;
  response.body = std::move(answered.body);
  response.session = answered.session;
  response.index = answered.index;
  return response;
}

void mark_unavailable(wire::Answer& response, std::string cause) {
  response.message = std::move(cause);
  response.retry_after = std::max(response.retry_after, kUnavailablePause);
  response.body = wire::kUnavailable;
}

}  // namespace gavel::gateway

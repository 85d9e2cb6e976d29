// Requests that a node forwards to a group of which it has no replica, and their responses. They are sent by unicast,
// in group 0.
#pragma once

#include <variant>
#include <vector>

#include "common/wire/client_messages.hpp"

namespace gavel::wire {

/// A request as the gateway would submit it to a local replica. It has no password, and a digest replaces the login
/// token.
struct PassedCall {
  Call call;    ///< The gateway assigns its ID.
  Bytes owner;  ///< Identifies the owner of the client's sessions.
  GAVEL_FIELDS(call, owner);
};
struct PassedCalls {
  static constexpr std::uint64_t kKind = 56;
  static constexpr Level kSince = 2;
  std::vector<PassedCall> calls;
  GAVEL_FIELDS(calls);
};
/// One response for each request. `unknown_group` means that this node lacks the group's state, but another may have
/// it.
struct PassedAnswers {
  static constexpr std::uint64_t kKind = 57;
  static constexpr Level kSince = 2;
  Incarnation life;  ///< The incarnation of the node that sent the requests.
  std::vector<Answer> answers;
  GAVEL_FIELDS(life, answers);
};
/// An outbox command for a group of which the sender has no replica. The receiver proposes it.
struct ForwardedJob {
  static constexpr std::uint64_t kKind = 1031;
  static constexpr Level kSince = 3;
  GroupId group = {};
  std::uint64_t ticket = 0;  ///< Identifies the command at the sender.
  Bytes command = {};
  bool question = false;  ///< `command` is a linearizable read.
  GAVEL_FIELDS(group, ticket, command, question);
};
struct ForwardedJobReply {
  static constexpr std::uint64_t kKind = 1032;
  static constexpr Level kSince = 3;
  Incarnation life = {};  ///< The incarnation of the node that sent the command.
  std::uint64_t ticket = 0;
  Bytes reply = {};
  GAVEL_FIELDS(life, ticket, reply);
};
using Passed = std::variant<PassedCalls, PassedAnswers, ForwardedJob, ForwardedJobReply>;

constexpr bool is_passed(std::uint64_t kind) {
  return kind == PassedCalls::kKind || kind == PassedAnswers::kKind || kind == ForwardedJob::kKind ||
         kind == ForwardedJobReply::kKind;
}

}  // namespace gavel::wire

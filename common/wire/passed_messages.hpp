// What nodes pass on to each other for their clients: calls to a group of which the client's gateway has no replica,
// and is not to get one, and what came of them. By unicast, in group 0.
#pragma once

#include <variant>
#include <vector>

#include "common/wire/client_messages.hpp"

namespace gavel::wire {

/// As the gateway would hand it to a replica of its own: without a password, and with a session's digest for its id.
struct PassedCall {
  Call call;    ///< its id is the gateway's
  Bytes owner;  ///< the word under which the client's sessions are kept
  GAVEL_FIELDS(call, owner);
};
struct PassedCalls {
  static constexpr std::uint64_t kKind = 56;
  static constexpr Level kSince = 2;
  std::vector<PassedCall> calls;
  GAVEL_FIELDS(calls);
};
/// One each. `unknown_group`: there is no state of the group here, or no more; another node may have it.
struct PassedAnswers {
  static constexpr std::uint64_t kKind = 57;
  static constexpr Level kSince = 2;
  Incarnation life;  ///< of the node that asked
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

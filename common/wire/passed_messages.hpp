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
using Passed = std::variant<PassedCalls, PassedAnswers>;

}  // namespace gavel::wire

// Distinguishes "this gateway cannot serve the request" from "this gateway is overloaded". Both responses have the
// status `busy`, so a program that does not know the difference still knows that nothing was done, and retries.
#pragma once

#include <string_view>

#include "common/wire/client_messages.hpp"

namespace gavel::wire {

/// The body of such a response: the MessagePack string "unavailable". The response's message gives the cause, such as a
/// missing quorum. The client should try another gateway, because this one may be on the wrong side of a partition.
inline constexpr std::string_view kUnavailable = "\xabunavailable";

inline bool is_unavailable(const Answer& answer) {
  return answer.status == AnswerStatus::busy && answer.body == kUnavailable;
}

}  // namespace gavel::wire

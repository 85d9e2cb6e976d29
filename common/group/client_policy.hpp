// What a service decides about its network clients (Settings::clients).
#pragma once

#include <cstdint>
#include <functional>

#include "common/base/bytes.hpp"
#include "common/base/ids.hpp"
#include "common/base/result.hpp"

namespace gavel::group {

/// The group number in every client's calls and watches.
inline constexpr GroupId kServedGroup{1};

enum class ClientRequest : std::uint8_t { command, query };

struct ClientPolicy {
  /// Runs on the host's thread before a client's request reaches the log or the state machine. An error refuses the
  /// request, and the client gets its message. So does an exception. `key` is the client's public key, and is empty in
  /// a group without keys.
  ///
  /// It runs again for each retry, possibly on another member, so do not count on it or change anything in it.
  std::function<Result<void>(BytesView key, ClientRequest kind, BytesView body)> admit = {};
};

}  // namespace gavel::group

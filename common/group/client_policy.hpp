// What a service decides about its network clients (Settings::clients).
#pragma once

#include <cstdint>
#include <functional>
#include <string_view>

#include "common/base/bytes.hpp"
#include "common/base/ids.hpp"
#include "common/base/result.hpp"

namespace gavel::group {

/// The group number in every client's calls and watches.
inline constexpr GroupId kServedGroup{1};

enum class ClientRequest : std::uint8_t { command, query };

/// A client's request, with who the client claims to be. The views are valid only during the callback.
struct ClientCall {
  enum class Kind : std::uint8_t { command, query, watch };
  BytesView key;             ///< The client's public key. Empty in a group without keys.
  std::string_view account;  ///< Gavel checks neither this nor the token. Both are empty if the client has set none.
  BytesView token;
  Kind kind = Kind::command;
  BytesView body;  ///< For a watch, the topic.
};

struct ClientPolicy {
  /// Runs on the host's thread before a client's request reaches the log or the state machine. An error refuses the
  /// request, and the client gets its message. So does an exception. `key` is the client's public key, and is empty in
  /// a group without keys.
  ///
  /// It runs again for each retry, possibly on another member, so do not count on it or change anything in it.
  std::function<Result<void>(BytesView key, ClientRequest kind, BytesView body)> admit = {};
  /// Runs after `admit` and under the same rules, and also each time a client starts or resumes a watch.
  std::function<Result<void>(const ClientCall& call)> authorize = {};
};

}  // namespace gavel::group

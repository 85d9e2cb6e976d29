// The rule that no server listens on a network without encryption, unless its operator has chosen that.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>

#include "common/base/result.hpp"
#include "common/bus/endpoint.hpp"
#include "common/bus/interfaces.hpp"

namespace gavel::bus {

/// The environment variable of --allow-plaintext.
inline constexpr const char* kAllowPlaintextVariable = "GAVEL_ALLOW_PLAINTEXT";

/// Whether other machines cannot reach `host`, which is an address, an interface or a name. A name is resolved, which
/// may take seconds. One that does not resolve is not known to be local.
inline bool is_local_only(const std::string& host) {
  if (const auto address = parse_address(host)) return is_loopback(address->host);
  if (const auto all = interfaces())
    if (const auto named = std::ranges::find(*all, host, &Interface::name); named != all->end())
      return is_loopback(named->address);
  const auto addresses = addresses_of(host);
  return addresses && std::ranges::all_of(*addresses, is_loopback);
}

/// Fails if a server without encryption must not listen at `host`. `remedy` says how to turn encryption on, and
/// `choice` names the setting that gives `allowed`.
inline Result<void> check_plaintext(const std::string& host, bool allowed, std::string_view remedy,
                                    std::string_view choice = "--allow-plaintext (GAVEL_ALLOW_PLAINTEXT=1)") {
  if (allowed || is_local_only(host)) return {};
  return fail("refusing to listen at " + host + " without encryption, because other machines can reach that address. " +
              std::string(remedy) + ". If you trust every machine on the network, set " + std::string(choice));
}

}  // namespace gavel::bus

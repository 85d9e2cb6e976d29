// Checks that visitors can use the site at its public address.
#pragma once

#include "client/house/serve/address_history.hpp"
#include "client/house/serve/house.hpp"

namespace gavel::serve {

bool web_server_has_tls(const Config& config);
bool has_own_proxy(const Config& config);

struct AddressVisit {
  AddressState state = AddressState::unclear;
  bool lacks_cluster = false;  ///< Gavel's own web server has responded that it cannot reach a quorum.
  std::optional<WallTime> certificate_until = {};
};
/// Requests site.url or site.domain, and waits only a few seconds. It accepts any certificate.
AddressVisit visit_public_address(const Config& config);
/// Contains the public address while that is lost with a machine.
inline fs::path lost_address_record(const House& house) { return house.data() / "site-lost"; }
bool names_public_address(const House& house, const fs::path& record);

/// Describes the settings that are valid, but probably keep visitors out. It uses no network.
Words public_address_warnings(const Config& config);

/// Requests site.url as a browser would. Returns why bidders cannot use it, or an empty string. Some servers cannot
/// reach their own address, so until a request has succeeded, most failures only raise the advice site_unconfirmed.
std::string probe_public_address(const House& house);

}  // namespace gavel::serve

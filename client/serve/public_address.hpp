// Checks that visitors can use the site at its public address.
#pragma once

#include "client/serve/house.hpp"

namespace gavel::serve {

bool web_server_has_tls(const Config& config);

/// Describes the settings that are valid, but probably keep visitors out. It uses no network.
Words public_address_warnings(const Config& config);

/// Requests site.url as a browser would. Returns why bidders cannot use it, or an empty string. Some servers cannot
/// reach their own address, so until a request has succeeded, most failures only raise the advice site_unconfirmed.
std::string probe_public_address(const House& house);

}  // namespace gavel::serve

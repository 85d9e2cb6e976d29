// The configuration of Caddy, which serves HTTPS in front of gavel-web and obtains the certificates.
#pragma once

#include "client/house/serve/house.hpp"

namespace gavel::serve {

/// In Caddy's JSON format.
std::string caddy_config(const House& house);
/// After a change of site.certificates, copies the certificates and accounts that the new folder lacks.
void carry_certificates_over(const House& house);

}  // namespace gavel::serve

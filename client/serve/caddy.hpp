// The configuration of Caddy, which serves HTTPS in front of gavel-web and obtains the certificates.
#pragma once

#include "client/serve/house.hpp"

namespace gavel::serve {

/// In Caddy's JSON format.
std::string caddy_config(const House& house);

}  // namespace gavel::serve

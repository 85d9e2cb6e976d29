// GET /api/health, for load balancers and outside monitors.
#pragma once

#include "client/web/route.hpp"

namespace gavel::web {

void serve_health(const Call& call);

}  // namespace gavel::web

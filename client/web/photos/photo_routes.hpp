// The routes that serve and accept photographs.
#pragma once

#include "client/web/link.hpp"
#include "client/web/route.hpp"

namespace gavel::web {

void add_download_routes(Routes& routes);
void add_upload_routes(Routes& routes);

}  // namespace gavel::web

// The routes that serve and accept photographs.
#pragma once

#include "client/web/link.hpp"
#include "client/web/route.hpp"

namespace gavel::web {

class ProfileCache;

/// `settings` are those of the worker threads' connections to the cluster.
void add_download_routes(Routes& routes, Loop& loop, Link& link, ProfileCache& profile, const cli::Settings& settings,
                         std::size_t cache_bytes);
void add_upload_routes(Routes& routes, Loop& loop, Link& link, const cli::Settings& settings);

}  // namespace gavel::web

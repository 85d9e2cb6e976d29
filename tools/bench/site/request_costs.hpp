// The rate and the CPU time of the requests that bidders make most often.
#pragma once

#include "tools/bench/runs/paired.hpp"
#include "tools/bench/site/bidder_site.hpp"

namespace gavel::bench {

/// Starts a new site. Bids run for `length`, and each kind of read for a sixth of it.
NamedFigures measure_request_costs(const SiteOptions& options, std::size_t connections, Duration length);

}  // namespace gavel::bench

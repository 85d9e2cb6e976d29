// The last minute of a sale: a crowd of visitors, each of whom makes the requests of a lot's page, the catalogue or
// the account page.
#pragma once

#include "tools/bench/figures/latencies.hpp"
#include "tools/bench/site/bidder_site.hpp"

namespace gavel::bench {

struct RushFigures {
  Latencies bids;  ///< From a bid's scheduled time to its final response.
  std::uint64_t accepted = 0;
  std::uint64_t too_low = 0;   ///< A later bid overtook them.
  std::uint64_t requests = 0;  ///< Attempts of all kinds.
  std::uint64_t limited = 0;   ///< Attempts that a limit refused, even if a retry succeeded.
  std::uint64_t retried = 0;
  std::uint64_t failed = 0;
  std::string first_refusal = {};
  std::uint64_t outbid = 0;  ///< Bidders who lost a lead.
  Latencies first_mails;
  Latencies prices;       ///< From a bid's scheduled time until another visitor who shows its lot has the price.
  Latencies open_prices;  ///< The same, only for visitors on the lot's own page.
  std::uint64_t missed_prices = 0;
  std::uint64_t bidder_bytes = 0;  ///< Received over HTTP and WebSockets.
  std::uint64_t viewer_bytes = 0;
  SiteUsage used;
};

/// The site needs enough bidders that none has to bid on a lot twice.
bool has_enough_bidders(std::size_t bidders, std::int64_t rate, Duration length);

/// Kills the sale's leader halfway. Throws cli::Failure if the sale's bids differ from the acknowledged ones.
RushFigures measure_closing_rush(BidderSite& site, std::size_t viewers, std::int64_t rate, Duration length);

}  // namespace gavel::bench

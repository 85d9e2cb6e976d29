// The metrics server's HTTP, without sockets: parses a request, and renders its response.
#pragma once

#include <optional>

#include "node/process/metrics/metrics_server.hpp"

namespace gavel::node {

inline constexpr std::uint32_t kMostScrapeBytes = 8192;

struct Scrape {
  bool health = false;
  bool ready = false;  ///< The query has the parameter `ready`.
  bool head = false;
  bool keep_alive = false;
  bool http_1_0 = false;
  std::string_view error_status = {};  ///< Empty if the request is valid.
  std::string error_text = {};
};

/// Removes the first request from `input`. Returns nothing while that is incomplete and below the size limit.
std::optional<Scrape> take_scrape(std::string& input);
/// `readings` is null if the node did not provide them in time.
std::string response_to(const Scrape& scrape, const Readings* readings);

}  // namespace gavel::node

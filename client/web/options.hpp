// The command line of gavel-web.
#pragma once

#include <variant>

#include "client/print/settings.hpp"
#include "client/web/http/address_range.hpp"
#include "common/bus/endpoint.hpp"

namespace gavel::web {

struct WebOptions {
  cli::Settings settings;
  bus::Address listen{"127.0.0.1", 7480};
  std::string certificate;
  std::string certificate_key;
  std::vector<AddressRange> proxies;
  std::string webhooks;      ///< ADDRESS:PORT to which Stripe's webhooks are forwarded.
  std::string base_path;     ///< Empty, or a path such as "/auction".
  std::string pages;         ///< A directory that replaces the built-in pages.
  std::string search_index;  ///< A directory. Empty for a temporary file.
  std::vector<std::string> origins;
  std::uint32_t connections = 20'000;
  std::uint32_t per_address = 4'000;  ///< A phone opens up to six connections and three WebSockets.
  std::uint32_t rate = 500;
  std::uint32_t photo_cache = 256;  ///< In MiB.
  std::string house = "nobody";
  std::string operators_key;
  std::string recording;
  bool allows_faults = false;
  bool allows_plaintext = false;
  bool check_config = false;
};

/// The settings of a connection on which the server acts for its visitors.
inline cli::Settings for_visitors(cli::Settings settings) {
  settings.as = "gavel-web";
  settings.for_visitors = settings.stays = true;
  return settings;
}

/// Or the exit code, when all has been said.
std::variant<WebOptions, int> parse_options(int argc, char** argv);

}  // namespace gavel::web

// The command line of gavel-web.
#pragma once

#include <variant>

#include "client/print/settings.hpp"
#include "common/bus/endpoint.hpp"

namespace gavel::web {

struct WebOptions {
  cli::Settings settings;
  bus::Address listen{"127.0.0.1", 7480};
  std::string certificate;
  std::string certificate_key;
  std::vector<std::string> proxies;
  std::vector<std::string> origins;
  std::uint32_t connections = 20'000;
  std::uint32_t per_address = 2'000;
  std::uint32_t rate = 500;
  std::string house = "nobody";
  std::string operators_key;
  std::string recording;
  bool allows_faults = false;
};

/// Or the exit code, when all has been said.
std::variant<WebOptions, int> parse_options(int argc, char** argv);

}  // namespace gavel::web

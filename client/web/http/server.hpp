// Accepts HTTP connections, and reads one request at a time from each. Routing is the handler's job.
#pragma once

#include "client/web/http/exchange.hpp"
#include "client/web/http/loop.hpp"
#include "common/base/result.hpp"
#include "common/bus/endpoint.hpp"

namespace gavel::web {

struct Serving {
  bus::Address address;
  /// The paths of the TLS files, or empty for plain HTTP. They are reloaded when they change, and on SIGHUP.
  std::string certificate;
  std::string certificate_key;
  /// Admits a connection from this address, or returns the response that rejects it.
  std::function<tl::expected<Seat, Response>(const std::string&)> admit;
  std::function<void(const Visit&)> handle;
  /// Decides from the header whether `handle` is called before the body is read.
  std::function<bool(const Request&)> streams;
};

/// The most rejected connections that stay open at a time to receive their error response.
inline constexpr long kMostTurnedAway = 128;

/// Serves for as long as the loop runs. Returns the bound address.
Result<bus::Address> serve(Loop& loop, Serving serving);

/// Reads the files as serve() would. An empty name is valid.
Result<void> check_certificate(const std::string& file, const std::string& key_file);

}  // namespace gavel::web

// Takes connections, and reads one request after the other from each. It knows no address of the site.
#pragma once

#include "client/web/http/exchange.hpp"
#include "client/web/http/loop.hpp"
#include "common/base/result.hpp"
#include "common/bus/endpoint.hpp"

namespace gavel::web {

struct Serving {
  bus::Address address;
  /// Files, which are read again when they change and at SIGHUP; empty: no TLS.
  std::string certificate;
  std::string certificate_key;
  /// A seat for a connection from that address, or what it is told instead.
  std::function<tl::expected<Seat, Response>(const std::string&)> admit;
  std::function<void(const Visit&)> handle;
  /// Decides from the header whether `handle` is called before the body is read.
  std::function<bool(const Request&)> streams;
};

/// Connections at a time that are kept only to tell them that there is no seat.
inline constexpr long kMostTurnedAway = 128;

/// As long as the loop runs. Returns where.
Result<bus::Address> serve(Loop& loop, Serving serving);

/// Reads the files as serve() would. An empty name is valid.
Result<void> check_certificate(const std::string& file, const std::string& key_file);

}  // namespace gavel::web

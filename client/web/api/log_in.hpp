// A visitor's login. The visitor sends it as a cookie or a bearer token, and the cluster validates it, so it works on
// any web server.
#pragma once

#include <optional>

#include "client/web/http/exchange.hpp"
#include "common/wire/client_messages.hpp"

namespace gavel::web {

struct LogIn {
  std::string account;
  Bytes id;

  /// From `Authorization: Bearer`, or else from the cookie.
  static std::optional<LogIn> of(const Request& request);
  /// Generates a random ID for a new login.
  static LogIn draw();

  std::string token() const;
  /// The login owns the visitor's sessions, so they are valid on every web server.
  wire::Visitor visitor(const Request& request) const { return {{id, account, id}, request.address}; }
};

/// The visitor who sent a request. Without a login, the cluster treats the visitor as the public.
inline wire::Visitor visitor_of(const Request& request) {
  return LogIn::of(request).value_or(LogIn{}).visitor(request);
}

inline Response without_log_in() {
  return refusal(401, "no_session", "login required: log in with POST /api/account/login");
}

/// For Set-Cookie; without a token it removes the cookie. Only a remembered cookie survives a restart of the browser.
std::string cookie_with(const Request& request, const std::string& token, bool is_remembered = false);

}  // namespace gavel::web

#include "client/web/api/log_in.hpp"

#include "client/web/api/json.hpp"
#include "client/web/http/headers.hpp"
#include "common/base/ascii.hpp"
#include "common/bus/clock.hpp"
#include "common/wire/shop/account.hpp"
#include "common/wire/shop/logins.hpp"

namespace gavel::web {
namespace {

/// Browsers let no other host set one with that prefix, but want TLS for it.
/// They also require Path=/, which would send the login to other applications on the host of a site with a base path.
std::string cookie_name(const Request& request) {
  return !request.secure ? "gavel=" : request.base.empty() ? "__Host-gavel=" : "__Secure-gavel=";
}

std::string_view token_in(const Request& request) {
  if (const auto given = split(request.header("authorization"), ' ');
      !given.empty() && lower_case(given[0]) == "bearer")
    return given.size() == 2 ? given[1] : std::string_view();
  const std::string name = cookie_name(request);
  for (const auto cookie : split(request.header("cookie"), ';'))
    if (cookie.starts_with(name)) return cookie.substr(name.size());
  return {};
}

}  // namespace

std::optional<LogIn> LogIn::of(const Request& request) {
  const auto bytes = from_hex(token_in(request));
  if (!bytes || bytes->size() <= shop::kSessionKeyBytes ||
      bytes->size() > shop::kSessionKeyBytes + shop::kMaxAccountBytes)
    return {};
  return LogIn{bytes->substr(shop::kSessionKeyBytes), bytes->substr(0, shop::kSessionKeyBytes)};
}

LogIn LogIn::draw() { return {{}, bus::random_bytes(shop::kSessionKeyBytes)}; }

std::string LogIn::token() const { return in_hex(id + account); }

std::string cookie_with(const Request& request, const std::string& token, bool is_remembered) {
  const auto seconds = std::chrono::duration_cast<std::chrono::seconds>(customers::kRemembered).count();
  const std::string lifetime = token.empty()   ? "; Max-Age=0"
                               : is_remembered ? "; Max-Age=" + std::to_string(seconds)
                                               : "";
  return cookie_name(request) + token + "; Path=" + (request.base.empty() ? "/" : request.base) +
         "; HttpOnly; SameSite=Lax" + (request.secure ? "; Secure" : "") + lifetime;
}

}  // namespace gavel::web

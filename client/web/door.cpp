#include "client/web/door.hpp"

#include <arpa/inet.h>

#include <algorithm>
#include <array>

#include "client/web/http/headers.hpp"
#include "common/base/ascii.hpp"
#include "common/base/refusal_code.hpp"

namespace gavel::web {
namespace {

/// An address may send one password for this many of its other requests, because a hash takes a node long.
constexpr std::uint32_t kWeightOfPassword = 100;
/// A sign-up guesses no password, so an address may use a minute's worth at once. That is 300 at the default rate.
constexpr Duration kSignUpBurst = 60s;
/// A login link cannot be guessed, and each mailbox has its own limit. At the default rate, 300 guests can each request
/// and use two links at once.
constexpr std::uint32_t kWeightOfLink = 50;
constexpr Duration kLinkBurst = 120s;
/// The guests of a venue share one address, and open the catalogue together. At the default rate, each of 300 phones
/// gets 25 reads and 100 photographs at once.
constexpr Duration kReadBurst = 15s;
constexpr Duration kPhotoBurst = 60s;

Response address_over_limit(const std::string& reason) {
  return refusal(429, "busy", "rate limit exceeded: your address " + reason, "rate_limited"_code);
}

std::string unmapped(std::string_view address) {
  constexpr std::string_view kMapped = "::ffff:";
  return std::string(address.substr(address.starts_with(kMapped) ? kMapped.size() : 0));
}

/// Under which limits count: in IPv6 everybody has a network of 64 bits.
std::string counted_as(std::string_view given) {
  std::string address = unmapped(given);
  const auto parsed = bus::parse_address(address);  // some proxies add a port
  if (parsed) address = parsed->host;
  std::array<unsigned char, 16> bits{};
  if (bus::is_loopback(address) || inet_pton(AF_INET6, address.c_str(), bits.data()) != 1)
    return parsed || address == "::1" ? address : "unknown";
  std::fill(bits.begin() + 8, bits.end(), 0);
  std::array<char, INET6_ADDRSTRLEN> text{};
  return inet_ntop(AF_INET6, bits.data(), text.data(), text.size());
}

}  // namespace

bool Door::is_proxy(const std::string& peer) const {
  return std::ranges::any_of(options_.proxies, [&](const AddressRange& range) { return range.contains(peer); });
}

Door::Place& Door::place_of(TimePoint now, const std::string& address) {
  if (now >= sweep_at_) {
    sweep_at_ = now + 10s;
    std::erase_if(places_, [now](const auto& each) {
      const Place& place = each.second;
      return place.seat.use_count() == 1 && place.reads.is_whole(now) && place.writes.is_whole(now) &&
             place.passwords.is_whole(now) && place.photos.is_whole(now) && place.sign_ups.is_whole(now) &&
             place.links.is_whole(now);
    });
  }
  return places_[address];
}

tl::expected<Seat, Response> Door::seat_for(TimePoint now, const std::string& address) {
  if (bus::is_loopback(address)) return Seat();
  const Seat& seat = place_of(now, address).seat;
  if (seat.use_count() <= options_.per_address) return seat;
  return tl::unexpected(refusal(429, "busy",
                                "too many connections from your address (limit: " +
                                    std::to_string(options_.per_address) + "); close some and retry",
                                "too_many_connections"_code));
}

tl::expected<Seat, Response> Door::admit(TimePoint now, const std::string& peer) {
  if (all_.use_count() > options_.connections)
    return tl::unexpected(refusal(503, "busy",
                                  "this server has reached its limit of " + std::to_string(options_.connections) +
                                      " connections; retry in a moment",
                                  "too_many_connections"_code));
  if (is_proxy(peer)) return all_;
  return seat_for(now, counted_as(peer)).map([this](const Seat& own) -> Seat {
    return std::make_shared<std::pair<Seat, Seat>>(all_, own);
  });
}

bool Door::spend(TimePoint now, Allowance& allowance, std::size_t weight, Duration burst) const {
  if (allowance.is_spent(now + (burst - Allowance::kSaved))) return false;
  allowance.spend(now, std::min<std::size_t>(weight, options_.rate), options_.rate);
  return true;
}

std::optional<Response> Door::charge(TimePoint now, const Request& request, std::size_t weight) {
  if (bus::is_loopback(request.address)) return {};
  Place& place = place_of(now, request.address);
  if (request.method == "GET" ? spend(now, place.reads, weight, kReadBurst) : spend(now, place.writes, weight))
    return {};
  return address_over_limit("is limited to " + std::to_string(options_.rate) +
                            " requests per second; retry in a moment");
}

std::optional<Response> Door::charge_photo(TimePoint now, const Request& request) {
  if (bus::is_loopback(request.address)) return {};
  if (spend(now, place_of(now, request.address).photos, 1 + request.body.size() / 1024, kPhotoBurst)) return {};
  return address_over_limit("is limited to " + std::to_string(options_.rate) +
                            " photographs per second; retry in a moment");
}

std::optional<Response> Door::charge_password(TimePoint now, const Request& request) {
  if (bus::is_loopback(request.address)) return {};
  if (spend(now, place_of(now, request.address).passwords, kWeightOfPassword)) return {};
  return address_over_limit("has sent too many passwords or links; retry in a moment");
}

std::optional<Response> Door::charge_sign_up(TimePoint now, const Request& request) {
  if (bus::is_loopback(request.address)) return {};
  if (spend(now, place_of(now, request.address).sign_ups, kWeightOfPassword, kSignUpBurst)) return {};
  return address_over_limit("has created too many accounts; retry in a minute");
}

std::optional<Response> Door::charge_link(TimePoint now, const Request& request) {
  if (bus::is_loopback(request.address)) return {};
  if (spend(now, place_of(now, request.address).links, kWeightOfLink, kLinkBurst)) return {};
  return address_over_limit("has requested or used too many links; retry in a moment");
}

std::optional<Response> Door::check(TimePoint now, Exchange& exchange) {
  Request& request = exchange.request;
  const bool proxied = is_proxy(request.address);
  // In a chain of proxies, the first one has the visitor's connection.
  if (const auto schemes = split(request.header("x-forwarded-proto"), ','); proxied && !schemes.empty())
    request.secure = request.secure || lower_case(schemes.front()) == "https";
  // Each proxy adds whom it heard at the end; what stands before the first one's word is the visitor's own.
  for (auto heard = split(request.header("x-forwarded-for"), ','); !heard.empty() && is_proxy(request.address);
       heard.pop_back())
    request.address = heard.back();
  request.address = counted_as(request.address);
  if (auto refused = check_origin(exchange)) return refused;
  if (!proxied || !request.upgrades) return {};
  auto seat = seat_for(now, request.address);
  if (!seat) return seat.error();
  exchange.seats.push_back(*seat);
  return {};
}

std::optional<Response> Door::check_origin(Exchange& exchange) const {
  const Request& request = exchange.request;
  const std::string host(request.header("host"));
  // Any site can give its own name this machine's address.
  const bool for_this_machine = bus::is_loopback(options_.listen.host) && options_.proxies.empty() && !request.secure;
  if (for_this_machine && !host.empty() && host.substr(0, host.find(':')) != "localhost" && !bus::parse_address(host))
    return refusal(421, "forbidden",
                   "unexpected Host header: this server accepts only local requests; use localhost, or restart "
                   "gavel-web with --proxy",
                   "host_not_allowed"_code);
  // Mail providers post a form to this address. It uses no cookie, so another site gains nothing by forging it.
  if (request.path.size() == 1 && request.path.front() == "unsubscribe") return {};
  const std::string origin(request.header("origin"));
  if (std::ranges::count(options_.origins, origin) > 0) {
    exchange.headers["Access-Control-Allow-Origin"] = origin;
    if (request.method == "OPTIONS")
      return Response{204,
                      {},
                      {{"Access-Control-Allow-Headers", "Authorization, Content-Type, Gavel-Request, Gavel-Token"},
                       {"Access-Control-Max-Age", "3600"}}};
  } else if (const std::string own = request.origin(); !origin.empty() && origin != own) {
    return refusal(403, "forbidden",
                   "cross-origin request refused: only " + own + " and sites listed with --origin are allowed",
                   "origin_not_allowed"_code);
  }
  // No form of another site can send JSON, or a request without a content type.
  const std::string type = media_type(request.header("content-type"));
  if (request.method == "POST" && !request.streams && type != kJson && !(type.empty() && request.body.empty()))
    return refusal(415, "malformed", "a POST request with a body must have Content-Type: application/json",
                   "content_type_invalid"_code);
  return {};
}

}  // namespace gavel::web

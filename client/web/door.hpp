// What a public site checks before it looks at a request: who sends it, from which page, and how much they have sent. A
// connection from this machine itself has no limit of its own.
#pragma once

#include <optional>

#include "client/web/http/exchange.hpp"
#include "client/web/options.hpp"
#include "common/base/allowance.hpp"

namespace gavel::web {

class Door {
 public:
  explicit Door(const WebOptions& options) : options_(options) {}

  /// For a new connection.
  tl::expected<Seat, Response> admit(TimePoint now, const std::string& peer);
  /// Puts the visitor's address into the request, and the CORS header into the response. Returns any refusal.
  std::optional<Response> check(TimePoint now, Exchange& exchange);
  /// Counts as `weight` requests. Reads have a limit of their own, so that they never use up the allowance for bids.
  std::optional<Response> charge(TimePoint now, const Request& request, std::size_t weight);
  /// A catalogue shows dozens of photographs, so they have a limit of their own too.
  std::optional<Response> charge_photo(TimePoint now, const Request& request);
  /// Passwords, sign-ups and links have limits of their own, so that they cannot keep an address from loading pages.
  std::optional<Response> charge_password(TimePoint now, const Request& request);
  std::optional<Response> charge_sign_up(TimePoint now, const Request& request);
  std::optional<Response> charge_link(TimePoint now, const Request& request);

 private:
  struct Place {
    Seat seat = std::make_shared<int>();  ///< has one more holder for each connection
    Allowance reads;
    Allowance writes;
    Allowance passwords;
    Allowance photos;
    Allowance sign_ups;
    Allowance links;
  };

  /// Returns false, and spends nothing, if the allowance is already used for `burst` ahead.
  bool spend(TimePoint now, Allowance& allowance, std::size_t weight, Duration burst = Allowance::kSaved) const;
  Place& place_of(TimePoint now, const std::string& address);
  tl::expected<Seat, Response> seat_for(TimePoint now, const std::string& address);
  bool is_proxy(const std::string& peer) const;
  std::optional<Response> check_origin(Exchange& exchange) const;

  const WebOptions& options_;
  Seat all_ = std::make_shared<int>();
  std::map<std::string, Place> places_;
  TimePoint sweep_at_ = kLongAgo;
};

}  // namespace gavel::web

#include "tools/bench/commands/load_options.hpp"

#include <cmath>

#include "tools/bench/commands/options.hpp"

namespace gavel::bench {
namespace {

/// Calls of one client that a gateway takes.
constexpr std::size_t kMostOfOneClient = 512;
constexpr std::size_t kDefaultInFlight = 512;
constexpr std::size_t kDefaultClients = 8;

/// Commands of one client that may be under way. Above what a session keeps, one that is sent again might find its
/// reply forgotten, and its outcome unknown: such is said on demand only, for a client that is alone.
std::size_t most_of_one(const TypedLoad& typed) { return typed.clients == 1 ? kMostOfOneClient : kMostOfOneSession; }

std::size_t in_flight_of(const TypedLoad& typed) {
  if (typed.in_flight > 0) return typed.in_flight;
  return std::min(kDefaultInFlight, typed.clients * kMostOfOneSession);
}

std::size_t share_of(const TypedLoad& typed) {
  if (typed.rate > 0) return kMostOfOneSession;
  const std::size_t in_flight = in_flight_of(typed);
  const std::size_t share = (in_flight + typed.clients - 1) / typed.clients;
  if (share <= most_of_one(typed)) return share;
  cli::fail_with(cli::Exit::usage, std::to_string(share) + " requests in flight per client exceed the " +
                                       (typed.clients == 1 ? "gateway" : "session") + " limit of " +
                                       std::to_string(most_of_one(typed)) + "; use --clients " +
                                       std::to_string((in_flight + kMostOfOneSession - 1) / kMostOfOneSession));
}

std::string is_finite(const std::string& text) {
  return std::isfinite(std::strtod(text.c_str(), nullptr)) ? std::string()
                                                           : "invalid rate '" + text + "': expected a number";
}

}  // namespace

void add_load_options(args::Command& command, TypedLoad& typed) {
  add_number(command, "--clients", typed.clients, 1, 10'000,
             "Use N client connections (default: 8, or one per auction with --amounts rising)");
  auto* in_flight = add_number(command, "--in-flight", typed.in_flight, 1, 640'000,
                               "Keep N requests in flight across all clients (default: 512)");
  add_number(command, "--rate", typed.rate, 0.01, 1e7,
             "Send N requests per second, and measure latency from the scheduled send time")
      ->check(is_finite)
      ->excludes(in_flight);
  add_length_options(command, typed.length, typed.warm_up);
}

void add_through_option(args::Command& command, TypedLoad& typed, const std::string& help) {
  add_choice(command, "--through", typed.through,
             {{"all", Through::all}, {"one", Through::one}, {"leader", Through::leader}}, help)
      ->type_name("WHICH");
}

void add_bid_options(args::Command& command, TypedLoad& typed) {
  add_number(command, "--size", typed.size, 1, 65'536, "Pad each bid to N bytes, as far as its fields allow");
  add_choice(command, "--amounts", typed.amounts, {{"race", Amounts::race}, {"rising", Amounts::rising}},
             "Bid the last reported minimum (race) or ever higher amounts (rising)");
  add_through_option(command, typed,
                     "Connect to all nodes, to one, or to the leader of the first auction (default: all, or one if "
                     "several clients send rising bids to an auction)");
  auto* auctions =
      add_number(command, "--auctions", typed.auctions, 1, 900, "Spread the clients evenly over N auctions");
  add_number(command, "--lots", typed.lots, 1, 5000, "Bid on N open lots of one sale instead of auctions")
      ->excludes(auctions);
}

BidsOptions understand(TypedLoad typed) {
  // Rising bids of several clients would overtake each other: by default, each auction has one.
  if (typed.clients == 0) typed.clients = typed.amounts == Amounts::rising ? typed.auctions : kDefaultClients;
  BidsOptions options;
  options.clients = typed.clients;
  options.auctions = typed.auctions;
  options.lots = typed.lots;
  options.load.share = share_of(typed);
  options.load.in_flight = in_flight_of(typed);
  options.load.rate = typed.rate;
  options.load.length = typed.length;
  options.load.warm_up = typed.warm_up;
  options.bidding.amounts = typed.amounts;
  options.bidding.size = typed.size;
  const bool overtake =
      options.bidding.amounts == Amounts::rising && typed.clients > std::max(typed.auctions, typed.lots);
  options.through = typed.through.value_or(overtake ? Through::one : Through::all);
  if (typed.auctions > typed.clients)
    cli::fail_with(cli::Exit::usage,
                   std::to_string(typed.auctions) + " auctions require at least as many clients; raise --clients");
  return options;
}

}  // namespace gavel::bench

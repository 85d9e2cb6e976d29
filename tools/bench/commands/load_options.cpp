#include "tools/bench/commands/load_options.hpp"

#include <cmath>
#include <map>

#include "client/print/options.hpp"
#include "tools/bench/commands/commands.hpp"

namespace gavel::bench {
namespace {

/// Calls of one client that a gateway takes.
constexpr std::size_t kMostOfOneClient = 512;
constexpr std::size_t kDefaultInFlight = 512;
constexpr std::size_t kDefaultClients = 8;

const std::map<std::string, Through> kGateways{
    {"all", Through::all}, {"one", Through::one}, {"leader", Through::leader}};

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
  command
      .add_option("--clients", typed.clients,
                  "Use N client connections (default: 8, or one per auction with --amounts rising)")
      ->check(args::Range(1, 10'000).description(""))
      ->type_name("C");
  auto* in_flight =
      command.add_option("--in-flight", typed.in_flight, "Keep N requests in flight across all clients (default: 512)")
          ->check(args::Range(1, 640'000).description(""))
          ->type_name("N");
  command
      .add_option("--rate", typed.rate, "Send N requests per second, and measure latency from the scheduled send time")
      ->check(args::Range(0.01, 1e7).description(""))
      ->check(is_finite)
      ->excludes(in_flight)
      ->type_name("R");
  command.add_option("--for", typed.length, "Measure for this long")->capture_default_str()->type_name("DURATION");
  command.add_option("--warm-up", typed.warm_up, "Apply load for this long before measuring")
      ->capture_default_str()
      ->type_name("DURATION");
}

void add_through_option(args::Command& command, TypedLoad& typed, const std::string& help) {
  command.add_option("--through", typed.through, help)
      ->check([](const std::string& text) {
        return kGateways.contains(text) ? "" : "invalid value '" + text + "': expected all, one or leader";
      })
      ->type_name("WHICH");
}

void add_bid_options(args::Command& command, TypedLoad& typed) {
  command.add_option("--size", typed.size, "Pad each bid to this size, as far as its fields allow")
      ->check(args::Range(1, 65'536).description(""))
      ->capture_default_str()
      ->type_name("BYTES");
  command
      .add_option("--amounts", typed.amounts, "Bid the last reported minimum (race) or ever higher amounts (rising)")
      ->check([](const std::string& text) {
        return text == "race" || text == "rising" ? "" : "invalid value '" + text + "': expected race or rising";
      })
      ->capture_default_str()
      ->type_name("HOW");
  add_through_option(command, typed,
                     "Connect to all nodes, to one, or to the leader of the first auction (default: all, or one if "
                     "several clients send rising bids to an auction)");
  command.add_option("--auctions", typed.auctions, "Spread the clients evenly over N auctions")
      ->check(args::Range(1, 900).description(""))
      ->capture_default_str()
      ->type_name("N");
  command.add_option("--lots", typed.lots, "Bid on N open lots of one sale instead of auctions")
      ->check(args::Range(1, 5000).description(""))
      ->excludes(command.find_option("--auctions"))
      ->type_name("N");
}

BidsOptions understand(TypedLoad typed) {
  // Rising bids of several clients would overtake each other: by default, each auction has one.
  if (typed.clients == 0) typed.clients = typed.amounts == "rising" ? typed.auctions : kDefaultClients;
  BidsOptions options;
  options.clients = typed.clients;
  options.auctions = typed.auctions;
  options.lots = typed.lots;
  options.load.share = share_of(typed);
  options.load.in_flight = in_flight_of(typed);
  options.load.rate = typed.rate;
  options.load.length = length_option("--for", typed.length);
  options.load.warm_up = cli::duration_option("--warm-up", typed.warm_up);
  options.bidding.amounts = typed.amounts == "rising" ? Amounts::rising : Amounts::race;
  options.bidding.size = typed.size;
  const bool overtake =
      options.bidding.amounts == Amounts::rising && typed.clients > std::max(typed.auctions, typed.lots);
  options.through = !typed.through.empty() ? kGateways.at(typed.through) : overtake ? Through::one : Through::all;
  if (typed.auctions > typed.clients)
    cli::fail_with(cli::Exit::usage,
                   std::to_string(typed.auctions) + " auctions require at least as many clients; raise --clients");
  return options;
}

}  // namespace gavel::bench

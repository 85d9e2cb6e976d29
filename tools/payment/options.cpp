#include "tools/payment/options.hpp"

#include <algorithm>
#include <array>
#include <iostream>

#include "client/print/options.hpp"
#include "client/print/output.hpp"
#include "client/print/times.hpp"
#include "common/args/args.hpp"
#include "common/base/version.hpp"
#include "common/bus/endpoint.hpp"
#include "common/bus/plaintext.hpp"
#include "common/wire/envelope.hpp"
#include "tools/payment/troubles.hpp"

namespace gavel::payment {
namespace {

constexpr const char* kAbout =
    "Take card payments for a Gavel cluster, through Stripe Checkout or through a simulator. The simulator\n"
    "approves or declines each charge once, and moves no money. Its own options imply --provider simulator.\n\n"
    "Examples:\n"
    "  gavel-payment --data-dir pay --provider none                          Decline all charges\n"
    "  gavel-payment --data-dir pay --provider simulator                     Approve 90% of charges\n"
    "  gavel-payment --data-dir pay --approve 100 --delay 200ms              Approve all charges, slowly\n"
    "  gavel-payment --data-dir pay --allow-faults                           Accept the commands below\n"
    "  gavel-payment faults 127.0.0.1:7430 --outage silent --duration 10s    Ignore requests for 10 seconds\n"
    "  gavel-payment faults 127.0.0.1:7430 --outage refunds                  Fail every refund\n"
    "  gavel-payment faults 127.0.0.1:7430                                   Clear all faults\n"
    "  gavel-payment --data-dir pay --checkout --allow-faults                Send buyers to a simulated checkout\n"
    "  gavel-payment simulate 127.0.0.1:7430 dispute KEY                     Dispute a simulated payment\n"
    "  gavel-payment --data-dir pay --provider stripe --stripe-key stripe.key --site-url https://example.com\n\n"
    "Exit codes: 0 ok, 1 cannot use a file or an address, 2 usage, 3 the service refused the fault or incident,\n"
    "5 no response, 130 interrupted.";

std::string check_cluster(const std::string& name) {
  const auto checked = wire::checked_cluster_name(name);
  return checked ? std::string() : checked.error().message;
}

std::string check_address(const std::string& text) {
  const auto address = bus::parse_address(text);
  return address ? std::string() : address.error().message;
}

std::string check_time(const std::string& text) {
  const auto length = cli::parse_duration(text);
  if (!length) return length.error().message;
  return *length <= kLongestFault ? std::string() : "'" + text + "' exceeds the limit of " + cli::print(kLongestFault);
}

std::string check_outage(const std::string& text) {
  return std::find(kOutageNames.begin(), kOutageNames.end(), text) != kOutageNames.end()
             ? std::string()
             : "unknown outage '" + cli::harmless(text.substr(0, 40)) +
                   "'; use none, silent, mute, refusing or refunds";
}

void add_faults(args::Command& app, SetFaults& faults) {
  app.add_option_function<std::string>(
         "--delay", [&faults](const std::string& text) { faults.delay = *cli::parse_duration(text); },
         "Delay each response, for example by 200ms (default: 0s)")
      ->check(check_time)
      ->type_name("TIME");
  app.add_option_function<std::string>(
         "--outage",
         [&faults](const std::string& text) {
           const auto* at = std::find(kOutageNames.begin(), kOutageNames.end(), text);
           faults.outage = static_cast<Outage>(at - kOutageNames.begin());
         },
         "Simulate an outage: silent (ignore requests), mute (process requests but drop the responses), refusing "
         "(respond \"unavailable\"), refunds (fail every refund) or none")
      ->check(check_outage)
      ->type_name("KIND");
  app.add_option_function<std::string>(
         "--duration,--for", [&faults](const std::string& text) { faults.length = *cli::parse_duration(text); },
         "End the delay and the outage after this time, such as 10s (default: never)")
      ->check(check_time)
      ->type_name("TIME");
}

std::string check_url(const std::string& text) {
  const bool has_host = is_checkout_url(text) && text.find_first_not_of('/', text.find("//")) != std::string::npos;
  if (has_host && text.find_first_of("?#@") == std::string::npos) return {};
  return "expected an address such as https://auctions.example.com";
}

/// The API key must not cross a network unencrypted.
std::string check_api_url(const std::string& text) {
  if (auto wrong = check_url(text); !wrong.empty() || text.starts_with("https://")) return wrong;
  const std::size_t host = text.find("//") + 2;
  const auto address = bus::parse_address(text.substr(host, text.find('/', host) - host));
  return address && bus::is_loopback(address->host) ? "" : "use https://, or http:// with a loopback IP address";
}

void add_url(args::Command& app, const std::string& name, std::string& url, const std::string& help,
             std::string (*check)(const std::string&)) {
  app.add_option_function<std::string>(
         name, [&url](const std::string& text) { url = text.substr(0, text.find_last_not_of('/') + 1); }, help)
      ->check(check)
      ->type_name("URL");
}

void add_time(args::Command& app, const std::string& name, Duration& time, const std::string& help) {
  app.add_option_function<std::string>(
         name, [&time](const std::string& text) { time = *cli::parse_duration(text); }, help)
      ->check(check_time)
      ->type_name("TIME");
}

void add_provider(args::Command& app, Settings& settings) {
  app.add_option("--provider", settings.provider,
                 "Take payments through this provider: stripe, stripe-test (for a test key) or simulator. With none, "
                 "decline every payment (required)")
      ->envname("GAVEL_PAYMENT_PROVIDER")
      ->check([](const std::string& name) -> std::string {
        return name == "simulator" || is_stripe_provider(name) || name == "none"
                   ? ""
                   : "unknown provider; use stripe, stripe-test, simulator or none";
      })
      ->type_name("NAME");
  app.add_flag("--checkout", settings.checkout, "Make the simulator send buyers to a checkout page of its own");
  add_time(app, "--checkout-time", settings.checkout_time,
           "Keep each checkout open for this time, up to 24h. Stripe requires at least 30m (default: 30m)");
  add_url(app, "--site-url", settings.site_url, "Return buyers to gavel-web at this address after a checkout",
          check_url);
  app.add_option("--http", settings.http, "Serve Stripe's webhooks or the simulated checkout on ADDRESS:PORT")
      ->check(check_address)
      ->capture_default_str()
      ->type_name("ADDRESS");
  app.add_option("--stripe-key", settings.stripe_key, "Read Stripe's secret or restricted API key from this file")
      ->check(cli::given)
      ->type_name("FILE");
  app.add_option("--stripe-webhook-secret", settings.webhook_secret,
                 "Accept webhooks that are signed with a secret in this file. Without it, only poll Stripe")
      ->check(cli::given)
      ->type_name("FILE");
  add_url(app, "--stripe-api", settings.stripe_api,
          "Call Stripe's API at this address (default: https://api.stripe.com)", check_api_url);
  add_time(app, "--poll", settings.poll,
           "Poll Stripe about a new checkout at this interval, and less often later (default: 10s)");
}

bool has_simulator_option(const args::Command& app) {
  return std::ranges::any_of(
      std::array{"--approve", "--seed", "--checkout", "--allow-faults", "--delay", "--outage", "--duration"},
      [&app](const char* option) { return app.count(option) > 0; });
}

/// Why the options do not fit together, or an empty string.
std::string conflict_in(const Settings& settings) {
  const bool means_stripe = !settings.stripe_key.empty() || !settings.webhook_secret.empty();
  if (means_stripe && !is_stripe_provider(settings.provider))
    return "the --stripe options require --provider stripe or stripe-test";
  if (settings.provider.empty())
    return "--provider is required. Use stripe to take card payments, none to decline them, or simulator to mark "
           "invoices as paid without money";
  if (settings.checkout_time <= Duration{} || settings.poll <= Duration{})
    return "--checkout-time and --poll must be more than 0";
  if (settings.provider == "none" && (settings.checkout || settings.allow_faults))
    return "--checkout and --allow-faults require the simulator";
  if (!is_stripe_provider(settings.provider)) return {};
  if (settings.stripe_key.empty()) return "--provider " + settings.provider + " requires --stripe-key";
  if (settings.site_url.empty())
    return "--provider " + settings.provider + " requires --site-url, the address to which buyers return";
  if (settings.checkout_time < 30min) return "Stripe requires a --checkout-time of at least 30m";
  if (settings.allow_faults || settings.faults.outage != Outage::none || settings.faults.delay > Duration{})
    return "only the simulator can inject faults; remove --allow-faults, --outage and --delay";
  return {};
}

args::Command* add_simulate(args::Command& app, FaultsOrder& order, Simulate& simulate) {
  args::Command* command = app.add_subcommand("simulate", "Act as the buyer or the bank of a simulated payment");
  command->add_option("address", order.address, "Connect to the service at this address")
      ->required()
      ->type_name("HOST:PORT");
  const auto index_of = [](const std::string& name) {
    return static_cast<std::size_t>(std::ranges::find(kIncidentNames, name) - kIncidentNames.begin());
  };
  constexpr const char* kNames = "pay, decline, expire, fail-refund, dispute, win-dispute or lose-dispute";
  command
      ->add_option_function<std::string>(
          "incident",
          [&simulate, index_of](const std::string& name) { simulate.incident = static_cast<Incident>(index_of(name)); },
          std::string("Make this happen: ") + kNames)
      ->check([index_of](const std::string& name) {
        return index_of(name) < kIncidentNames.size() ? std::string() : std::string("unknown incident; use ") + kNames;
      })
      ->required()
      ->type_name("INCIDENT");
  command->add_option("payment", simulate.key, "Choose the payment by its key, as gavel ledger card list shows it")
      ->required()
      ->type_name("KEY");
  return command;
}

/// Without a key, any client that connects can request refunds. Webhooks contain the buyer's details.
Result<void> check_listeners(const Settings& settings) {
  const auto check = [&settings](const std::string& address, const char* remedy) {
    return bus::check_plaintext(bus::parse_address(address)->host, settings.allow_plaintext, remedy);
  };
  if (settings.key.empty())
    if (auto allowed = check(settings.listen, "Add --key with the file from gavel cluster keygen --payment"); !allowed)
      return allowed;
  if (!settings.checkout && settings.webhook_secret.empty()) return {};
  return check(settings.http, "Keep --http on loopback, behind gavel-web or your HTTPS proxy");
}

int refuse(const std::string& what) {
  std::cerr << "gavel-payment: " << cli::harmless(what) << "; see gavel-payment --help\n";
  return static_cast<int>(cli::Exit::usage);
}

}  // namespace

std::variant<int, Settings, FaultsOrder> parse_options(int argc, char** argv) {
  Settings settings;
  FaultsOrder order;
  args::Command app(kAbout, "gavel-payment");
  app.set_version_flag("--version", std::string("gavel-payment ") + kVersion);
  app.fallthrough();
  app.add_option("--data-dir", settings.data_directory,
                 "Keep the journal in this directory, which is created if missing")
      ->envname("GAVEL_PAYMENT_DATA_DIR")
      ->type_name("DIR");
  app.add_option("--listen", settings.listen, "Listen on ADDRESS:PORT. Without a port, pick a free one")
      ->envname("GAVEL_PAYMENT_LISTEN")
      ->check(check_address)
      ->capture_default_str()
      ->type_name("ADDRESS");
  app.add_option("--cluster", settings.cluster, "Serve the cluster with this name")
      ->envname("GAVEL_CLUSTER")
      ->check(check_cluster)
      ->capture_default_str()
      ->type_name("NAME");
  app.add_option("--key", settings.key,
                 "Accept only the cluster's nodes, using this payment key (gavel cluster keygen --payment)")
      ->envname("GAVEL_PAYMENT_KEY")
      ->check(cli::given)
      ->type_name("FILE");
  app.add_flag("--allow-plaintext", settings.allow_plaintext, "Listen on a network address without encryption")
      ->envname(bus::kAllowPlaintextVariable);
  add_provider(app, settings);
  app.add_option("--approve", settings.chances.percent, "Approve this percentage of charges")
      ->check(args::Range(0, 100))
      ->capture_default_str();
  app.add_option("--seed", settings.chances.seed, "Seed the choice of which charges are approved")
      ->capture_default_str();
  add_faults(app, settings.faults);
  app.add_flag("--allow-faults", settings.allow_faults,
               "Accept gavel-payment faults and simulate commands from any client");
  app.add_flag("-v,--verbose", settings.verbose, "Log each response to stderr");
  app.add_flag("--check-config", settings.check_config, "Check the options and the keys, then exit");
  args::Command* faults = app.add_subcommand("faults", "Replace the injected faults of a running service");
  faults->add_option("address", order.address, "Connect to the service at this address")
      ->required()
      ->type_name("HOST:PORT");
  add_faults(*faults, order.faults);
  Simulate incident;
  const args::Command* simulate = add_simulate(app, order, incident);
  if (const auto stop = app.parse(argc, argv)) return stop->is_error() ? refuse(cli::what_is_wrong(app, *stop)) : 0;
  if (&app.chosen() == faults || &app.chosen() == simulate) {
    if (&app.chosen() == simulate) order.incident = incident;
    order.cluster = settings.cluster;
    order.key = settings.key;
    return order;
  }
  if (settings.data_directory.empty()) return refuse("--data-dir is required");
  if (settings.provider.empty() && has_simulator_option(app)) settings.provider = "simulator";
  if (const auto conflict = conflict_in(settings); !conflict.empty()) return refuse(conflict);
  if (const auto allowed = check_listeners(settings); !allowed) return refuse(allowed.error().message);
  return settings;
}

}  // namespace gavel::payment

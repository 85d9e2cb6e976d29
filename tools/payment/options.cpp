#include "tools/payment/options.hpp"

#include <algorithm>
#include <iostream>

#include "client/print/options.hpp"
#include "client/print/output.hpp"
#include "client/print/times.hpp"
#include "common/args/args.hpp"
#include "common/base/version.hpp"
#include "common/bus/endpoint.hpp"
#include "common/wire/envelope.hpp"
#include "tools/payment/troubles.hpp"

namespace gavel::payment {
namespace {

constexpr const char* kAbout =
    "Simulate a payment provider for a Gavel cluster. It approves or declines each charge once, and moves no money.\n\n"
    "Examples:\n"
    "  gavel-payment --data-dir /var/lib/gavel-payment                       Approve 90% of charges\n"
    "  gavel-payment --data-dir pay --approve 100 --delay 200ms              Approve all charges, slowly\n"
    "  gavel-payment --data-dir pay --allow-faults                           Accept the commands below\n"
    "  gavel-payment faults 127.0.0.1:7430 --outage silent --duration 10s    Ignore requests for 10 seconds\n"
    "  gavel-payment faults 127.0.0.1:7430 --outage refunds                  Fail every refund\n"
    "  gavel-payment faults 127.0.0.1:7430                                   Clear all faults\n\n"
    "Exit codes: 0 ok, 1 cannot use the data directory or the address, 2 usage, 3 the service does not accept faults,\n"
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
  app.add_option("--approve", settings.chances.percent, "Approve this percentage of charges")
      ->check(args::Range(0, 100))
      ->capture_default_str();
  app.add_option("--seed", settings.chances.seed, "Seed the choice of which charges are approved")
      ->capture_default_str();
  add_faults(app, settings.faults);
  app.add_flag("--allow-faults", settings.allow_faults, "Accept gavel-payment faults commands from any client");
  app.add_flag("-v,--verbose", settings.verbose, "Log each response to stderr");
  args::Command* faults = app.add_subcommand("faults", "Replace the injected faults of a running service");
  faults->add_option("address", order.address, "Connect to the service at this address")
      ->required()
      ->type_name("HOST:PORT");
  add_faults(*faults, order.faults);
  if (const auto stop = app.parse(argc, argv)) return stop->is_error() ? refuse(cli::what_is_wrong(app, *stop)) : 0;
  if (&app.chosen() == faults) {
    order.cluster = settings.cluster;
    order.key = settings.key;
    return order;
  }
  if (settings.data_directory.empty()) return refuse("--data-dir is required");
  return settings;
}

}  // namespace gavel::payment

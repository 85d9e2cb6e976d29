#include "client/house/serve/site_watch.hpp"

#include <algorithm>

#include "client/house/serve/machine_checks.hpp"
#include "client/house/serve/supervisor.hpp"
#include "client/remote/interrupts.hpp"
#include "client/remote/node_answers.hpp"
#include "common/bus/clock.hpp"

namespace gavel::serve {
namespace {

constexpr Duration kSiteWatchInterval = 500ms;
constexpr Duration kAddressWatchInterval = 1s;
constexpr Duration kSiteSilence = 2s;

void report_site_to_nodes(const House& house) {
  const cli::Settings settings = cli::settings_for_one_node(house.operator_settings());
  cli::Cluster cluster = cli::need(cli::Cluster::at(settings));
  const wire::StatusReport own = cli::need(cli::report_of(cluster.connection()));
  const auto nodes = cli::need(cluster.nodes());
  // A node that misses this report gets the next one.
  cli::at_once(nodes.size(), [&](std::size_t i) {
    failure_of([&] { cli::Connection(settings, nodes[i].endpoints.client).report_site_down(own.node); });
  });
}

}  // namespace

SiteWatch::SiteWatch(const House& house)
    : house_(house),
      prober_([this](const std::stop_token& stop) { probe(stop); }),
      address_watcher_([this](const std::stop_token& stop) { watch_address(stop); }),
      reporter_([this](const std::stop_token& stop) { report(stop); }) {}

void SiteWatch::probe(const std::stop_token& stop) {
  for (; !stop.stop_requested() && !cli::interrupted(); std::this_thread::sleep_for(kSiteWatchInterval)) {
    waiting_since_ = std::min(waiting_since_.load(), bus::steady_now());
    if (site_responds(house_)) waiting_since_ = kNever;
  }
}

void SiteWatch::watch_address(const std::stop_token& stop) {
  AddressWatch watch(house_);
  for (TimePoint check_at = kLongAgo; !stop.stop_requested() && !cli::interrupted();
       std::this_thread::sleep_for(100ms)) {
    if (bus::steady_now() < check_at) continue;
    check_at = bus::steady_now() + kAddressWatchInterval;
    address_fault_ = watch.check();
  }
}

std::string SiteWatch::fault() const {
  if (waiting_since_.load() <= bus::steady_now() - kSiteSilence) return "this machine's site does not respond";
  const AddressFault found = address_fault_;
  if (found == AddressFault::certificate_expired) return "the site's certificate has expired";
  if (found == AddressFault::lost_with_machine) return "a machine is unreachable, and the public address is down";
  return {};
}

void SiteWatch::report(const std::stop_token& stop) const {
  std::string last_fault;
  std::string last_failure;
  for (; !stop.stop_requested() && !cli::interrupted(); std::this_thread::sleep_for(kSiteWatchInterval)) {
    const std::string present = fault();
    const bool is_down = !present.empty();
    if (std::exchange(last_fault, present) != present)
      log("serve", is_down ? present + "; lots are extended while every reachable machine reports a fault"
                           : "this machine's site responds");
    const std::string failure = is_down ? failure_of([this] { report_site_to_nodes(house_); }) : "";
    if (std::exchange(last_failure, failure).empty() && !failure.empty() && !cli::interrupted())
      log("serve", "cannot report the site's outage to the cluster: " + failure);
  }
}

}  // namespace gavel::serve

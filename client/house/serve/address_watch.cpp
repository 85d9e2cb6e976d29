#include "client/house/serve/address_watch.hpp"

#include <algorithm>

#include "client/house/serve/findings.hpp"
#include "client/house/serve/machine_checks.hpp"
#include "client/house/serve/supervisor.hpp"
#include "client/remote/interrupts.hpp"
#include "client/remote/node_answers.hpp"
#include "common/bus/clock.hpp"

namespace gavel::serve {
namespace {

constexpr Duration kAddressVisitInterval = 10s;

/// Contains the public address while that is trusted. All machines may lose power, and its machine may not return.
fs::path trusted_address_record(const House& house) { return house.data() / "site-trusted"; }

void update_address_record(const House& house, const fs::path& record, bool applies) {
  if (!applies)
    fs::remove(record);
  else if (!names_public_address(house, record))
    write_file(record, house.config.site_url());
}

void report_expired_certificate(const House& house, bool is_expired) {
  if (!is_expired) return clear_finding(house, wire::finding::kCertificateMissing, "public");
  raise_finding(house, wire::finding::kCertificateMissing,
                "the certificate of " + house.config.site_url() +
                    " has expired. Lots are extended while every machine reports that. Renew the certificate on the "
                    "machine or proxy that serves the address",
                "public");
}

}  // namespace

AddressWatch::AddressWatch(const House& house)
    : house_(house), resumes_trust_(names_public_address(house, trusted_address_record(house))) {}

AddressFault AddressWatch::check() {
  const Config& config = house_.config;
  if (!config.has("site.url") && !config.has("site.domain")) return AddressFault::none;
  if (resumes_trust_) history_.trust(bus::steady_now());
  failure_of([this] { check_machines(); });  // Without a response from the node, its last one still applies.
  if (cluster_ && has_other_machines_ && history_.is_trust_lapsing(bus::steady_now()) && !cluster_->nodes_now())
    history_.note_no_quorum(bus::steady_now());
  const bool has_expired = !has_own_proxy(config) && serves_expired_certificate(config);
  if (std::exchange(own_certificate_expired_, has_expired) != has_expired) visit_at_ = kLongAgo;
  const bool needs_visits = has_other_machines_ || has_expired;
  if (!needs_visits) latest_visit_ = {};
  if (history_.is_at_risk() || (needs_visits && bus::steady_now() >= visit_at_)) visit();
  if (!cli::interrupted()) failure_of([this] { update_records(); });  // The next check tries again.
  const bool is_expired = visitors_get_expired_certificate();
  report_expired_certificate(house_, is_expired);
  if (history_.is_lost()) return AddressFault::lost_with_machine;
  return is_expired ? AddressFault::certificate_expired : AddressFault::none;
}

void AddressWatch::check_machines() {
  if (!cluster_) cluster_.emplace(cli::need(cli::Cluster::at(cli::settings_for_one_node(house_.operator_settings()))));
  auto nodes = cli::need(resumes_trust_ ? cluster_->nodes_now() : cluster_->nodes());
  if (nodes.empty()) return;
  resumes_trust_ = false;
  std::erase_if(nodes, [this](const auto& node) { return node.name == house_.config["machine.name"]; });
  has_other_machines_ = !nodes.empty();
  // A node that has lost its data is listed twice under its name.
  const auto is_unreachable = [&nodes](const directory::NodeRecord& node) {
    return std::ranges::none_of(
        nodes, [&node](const auto& one) { return one.name == node.name && one.life == directory::Life::up; });
  };
  history_.note_machines(bus::steady_now(), static_cast<std::size_t>(std::ranges::count_if(nodes, is_unreachable)));
}

void AddressWatch::visit() {
  latest_visit_ = {};
  const std::string failure = failure_of([this] { latest_visit_ = visit_public_address(house_.config); });
  if (cli::interrupted()) return;
  if (std::exchange(last_failure_, failure) != failure && !failure.empty())
    log_warning("serve", "cannot watch the public address: " + failure);
  if (latest_visit_.state == AddressState::works && !std::exchange(has_worked_, true))
    log("serve", "watching the public address " + house_.config.site_url());
  // The address leads to a machine that is cut off. If no machine has a metadata quorum, bids may still work.
  if (latest_visit_.lacks_cluster && history_.is_at_risk() && site_reaches_cluster(house_.config))
    latest_visit_.state = AddressState::silent;
  history_.note_address(bus::steady_now(), latest_visit_.state);
  visit_at_ = bus::steady_now() + kAddressVisitInterval;
}

void AddressWatch::update_records() const {
  update_address_record(house_, lost_address_record(house_), history_.is_lost());
  update_address_record(house_, trusted_address_record(house_),
                        history_.is_lost() || history_.is_trusted(bus::steady_now()));
}

// What the public address shows takes precedence. It may lead to another machine's Caddy, or to a proxy that the
// settings do not name.
bool AddressWatch::visitors_get_expired_certificate() const {
  if (has_own_proxy(house_.config)) return false;
  if (!latest_visit_.certificate_until) return own_certificate_expired_ && latest_visit_.state != AddressState::works;
  // From inside, the address may lead to a router's own page, whose certificate no visitor gets.
  const bool gavel_responded = latest_visit_.state == AddressState::works || latest_visit_.lacks_cluster;
  return *latest_visit_.certificate_until <= bus::wall_now() &&
         (own_certificate_expired_ || (gavel_responded && house_.config.has("site.domain")));
}

}  // namespace gavel::serve

#include "client/house/serve/payment_role.hpp"

#include <format>

#include "client/house/serve/findings.hpp"
#include "client/house/serve/journals.hpp"
#include "client/house/serve/programs.hpp"
#include "client/remote/pass.hpp"
#include "common/bus/clock.hpp"

namespace gavel::serve {
namespace {

constexpr Duration kJournalCopyInterval = 10min;
constexpr Duration kTimeToMove = 60s;

/// This file names the host as which this machine last started the service.
fs::path host_record(const House& house) { return house.data() / "payment-host"; }

std::string text_of(const directory::PaymentHost& host) {
  return std::format("{} {} {}\n", host.revision, host.node, host.address);
}

bool was_host(const House& house, const directory::PaymentHost& host) {
  return fs::exists(host_record(house)) && read_file(host_record(house)) == text_of(host);
}

}  // namespace

void PaymentRole::turn() {
  // A read from one replica costs no log entry, but may be stale. It only shows when to read properly.
  const auto outcome =
      cluster_.connection().local(kDirectoryGroup, wire::encode_as<directory::Question>(directory::AskDeployment{}));
  const auto hint = cli::need(cli::expect<directory::DeploymentNow, directory::Answer>(outcome)).deployment.payment;
  if (host_.revision == 0 || hint.revision > host_.revision) {
    host_ = read_payment_host(cluster_);
    copy_at_ = kLongAgo;
  }
  const bool has_address = host_.address == bus::to_text(house_.config.address(Port::payment));
  if (!is_here() || !has_address) {
    supervisor_.stop("payment");
    clear_finding(house_, wire::finding::kCannotStart, "payment");
  }
  server_.publish(host_);
  if (is_here() && has_address) return run_service();
  // The journal is here if this machine has created or restored the cluster, or has been renamed.
  const bool inherits =
      (host_.node.empty() || has_address || was_host(house_, host_)) && fs::exists(live_journals(house_));
  if (is_here() || inherits) return take_over();
  if (!host_.address.empty()) stand_by();
}

void PaymentRole::take_over() {
  if (!host_.from.empty()) {
    fetch_journals(house_, agent_of(cluster_, host_.from), spare_journals(house_), host_.revision);
    retire_journals();
  }
  install_journals();
  const std::uint64_t revision = std::exchange(host_.revision, 0);
  cli::need(cluster_.call(directory::SetPaymentHost{
      {revision, house_.config["machine.name"], bus::to_text(house_.config.address(Port::payment))}}));
}

void PaymentRole::install_journals() {
  if (fs::exists(live_journals(house_))) return;
  const fs::path incoming = house_.data() / "payment-new";
  copy_journals(spare_journals(house_), incoming);
  rename_durably(incoming, live_journals(house_));
}

void PaymentRole::run_service() {
  if (supervisor_.has("payment")) return;
  install_journals();
  if (!was_host(house_, host_)) write_file(host_record(house_), text_of(host_));
  start_optional(house_, supervisor_, "payment", payment_program);
}

void PaymentRole::stand_by() {
  if (bus::steady_now() < copy_at_) return;
  copy_at_ = bus::steady_now() + 30s;
  fetch_journals(house_, agent_beside(or_fail(bus::parse_address(host_.address)), Port::payment),
                 spare_journals(house_));
  retire_journals();
  copy_at_ = bus::steady_now() + kJournalCopyInterval;
}

/// After a forced move, the old journal may know more than the new one, so it is kept.
void PaymentRole::retire_journals() {
  if (fs::exists(live_journals(house_)))
    rename_durably(live_journals(house_), house_.data() / ("payment-until-" + time_stamp(bus::wall_now())));
}

directory::PaymentHost move_payment(cli::Cluster& cluster, const std::string& node, bool force) {
  directory::PaymentHost host = read_payment_host(cluster);
  if (host.node.empty())
    fail_with(
        Exit::rejected,
        "gavel serve does not run this cluster's payment service; move gavel-payment and its data directory yourself");
  const auto key = cli::need(cli::key_for(cluster.settings()));
  if (!key || key->secret.empty())
    fail_with(Exit::not_authorised, "moving the payment service needs the operator key; add --key");
  const auto mode_on = [&](const std::string& name) {
    return or_fail(ask_agent(agent_of(cluster, name), *key, {"mode"}), Exit::no_quorum);
  };
  const std::string mode = mode_on(node);
  std::string from = host.from.empty() ? host.node : host.from;
  std::string old_mode = mode;
  const std::string trouble = failure_of([&] { old_mode = mode_on(from); });
  if (!trouble.empty() && !force)
    fail_with(Exit::no_quorum, "cannot get the payment journal from " + from + ": " + trouble +
                                   ". Start that machine. If it is lost, add --force");
  if (mode != old_mode)
    fail_with(Exit::rejected, from + " uses the provider " + old_mode + ", but " + node + " uses " + mode +
                                  "; give both the same settings in house.toml, and restart them");
  if (host.node == node && !host.address.empty()) return host;
  if (from == node || force) from.clear();
  cli::need(cluster.call(directory::SetPaymentHost{{host.revision, node, "", from}}));
  for (const TimePoint deadline = bus::steady_now() + kTimeToMove; bus::steady_now() < deadline;) {
    std::this_thread::sleep_for(200ms);
    host = read_payment_host(cluster);
    if (host.node != node) fail_with(Exit::rejected, "another command has moved the payment service to " + host.node);
    if (!host.address.empty()) return host;
  }
  fail_with(Exit::unknown,
            node + " has not taken over yet, and keeps trying. Payments wait until then; see that machine's log");
}

}  // namespace gavel::serve

#include "node/process/network/payments.hpp"

#include <algorithm>
#include <utility>

#include "common/bus/clock.hpp"
#include "common/bus/endpoint.hpp"
#include "common/wire/finding_codes.hpp"
#include "common/wire/services/directory.hpp"
#include "node/process/settings/settings.hpp"

namespace gavel::node {

Payments::Payments(std::string place, std::string cluster, std::vector<std::optional<bus::Pass>> ways, Log& log)
    : place_(std::move(place)), cluster_(std::move(cluster)), ways_(std::move(ways)), log_(log) {}

void Payments::begin(bus::Bus& bus, Uid self) {
  bus_ = &bus;
  self_ = self;
  if (place_.empty() || place_ == kPaymentFromCluster) return;
  const auto place = bus::parse_host(place_);
  if (!place) return;  // it was checked where it was typed
  port_ = place->port;
  resolver_.emplace(std::vector{place->host});
  bus.watch_fd(resolver_->fd());
}

void Payments::follow(const std::string& address) {
  if (place_ != kPaymentFromCluster) return;
  const auto wanted = bus::parse_address(address);
  if (!wanted || *wanted == bus::Address{address_, port_}) return;
  address_ = wanted->host;
  port_ = wanted->port;
  connect();
}

void Payments::add_counters(std::vector<wire::Counter>& counters) const {
  if (client_) counters.push_back({std::string(directory::kTestPaymentsCounter), is_test_ ? 1U : 0U});
}

bool Payments::on_fd(int fd) {
  const bool is_mine = (resolver_ && fd == resolver_->fd()) || (client_ && fd == client_->fd());
  came_ = came_ || is_mine;
  return is_mine;
}

TimePoint Payments::next() const {
  if (came_) return kLongAgo;
  return client_ ? client_->next() : kNever;
}

/// What finds no room, or no service yet, is wanted again soon.
void Payments::ask(TimePoint now, std::vector<PaymentClient::Call> calls) {
  if (!client_) return;
  for (auto& call : calls)
    if (!client_->ask(std::move(call), now)) return;
}

void Payments::turn(Now now, host::Node& node, host::NodeEffects& effects) {
  if (std::exchange(came_, false) && resolver_) find();
  if (!client_) return;
  for (const auto& outcome : client_->turn(now.at)) {
    const auto* charged = std::get_if<payment::Charged>(&outcome);
    const auto* refunded = std::get_if<payment::Refunded>(&outcome);
    if (charged && charged->verdict == payment::Verdict::other_charge)
      log_.warn("payment key " + charged->key +
                " was already used for a different charge, probably before a restore (" +
                outbox::plain_reason(charged->message) + "). Check that charge at your payment provider");
    if (refunded && logged_refunds_.erase(refunded->key) > 0)
      log_.info("refund of payment " + refunded->key + " succeeded");
    if (const auto* provider = std::get_if<payment::Provider>(&outcome)) is_test_ = provider->info.test;
    node.on_payment(now, outcome, effects);
  }
  log_refunds(node);
  const bool is_out = client_->waits() && !client_->trouble().empty();
  if (is_out == std::exchange(was_out_, is_out)) return;
  is_out ? log_.warn(wire::with_code("payments are pending: " + client_->trouble(), wire::finding::kPaymentsPending))
         : log_.info("the payment service is responding again");
}

void Payments::add_alarms(std::vector<wire::Alarm>& alarms, const host::Node& node) const {
  if (!client_) return;
  if (client_->waits() && !client_->trouble().empty())
    alarms.push_back({wire::finding::kPaymentsPending, "payments are pending: " + client_->trouble()});
  if (!client_->provider_trouble().empty())
    alarms.push_back({wire::finding::kPaymentProvider, "card payments are failing: " + client_->provider_trouble()});
  client_->calls().add_alarms(alarms, [&](const std::string& key) { return node.subject_of_payment(key); });
}

/// Logs each failed refund once. The logged keys are a subset of the failed ones, so equal sizes mean no news.
void Payments::log_refunds(const host::Node& node) {
  const auto& failed = client_->calls().failed_refunds();
  if (failed.size() == logged_refunds_.size()) return;
  for (const auto& [key, reason] : failed) {
    if (!logged_refunds_.insert(key).second) continue;
    const auto alarm = outbox::failed_refund_alarm(key, node.subject_of_payment(key), reason);
    log_.warn(wire::with_code(alarm.text, alarm.code));
  }
}

void Payments::find() {
  for (const auto& news : resolver_->take()) {
    if (news.addresses.empty()) {
      log_.warn("--payment " + place_ + ": " + news.trouble + "; retrying until the name resolves");
      continue;
    }
    if (std::find(news.addresses.begin(), news.addresses.end(), address_) != news.addresses.end()) continue;
    address_ = news.addresses.front();
    connect();
  }
}

void Payments::connect() {
  if (client_) bus_->unwatch_fd(client_->fd());
  client_.emplace(PaymentService{bus::to_endpoint({address_, port_}), cluster_, self_, ways_}, bus::random_seed());
  logged_refunds_.clear();
  bus_->watch_fd(client_->fd());
  log_.info("using the payment service at " + bus::to_text({address_, port_}));
}

}  // namespace gavel::node

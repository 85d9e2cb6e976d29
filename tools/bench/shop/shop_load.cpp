#include "tools/bench/shop/shop_load.hpp"

#include <algorithm>
#include <utility>

#include "client/print/failure.hpp"
#include "client/remote/connection.hpp"
#include "client/remote/shop_purchases.hpp"
#include "common/bus/clock.hpp"
#include "tools/bench/cluster/waiting.hpp"

namespace gavel::bench {
namespace {

constexpr Duration kLookUp = 20ms;
constexpr Duration kAskAgain = 1s;
constexpr Duration kPurchasePatience = 30s;

CrowdOptions pooled(CrowdOptions crowd, std::size_t connections) {
  if (connections == 0 || connections >= crowd.clients) return crowd;
  crowd.window = (crowd.clients + connections - 1) / connections;
  crowd.clients = connections;
  return crowd;
}

}  // namespace

Latencies ShopFigures::all() const {
  Latencies sum;
  for (const Latencies& one : errands) sum += one;
  return sum;
}

ShopLoad::ShopLoad(const CrowdOptions& crowd, const ShopLoadOptions& options, const ShopGroups& groups,
                   Errands& errands)
    : options_(options),
      groups_(groups),
      errands_(errands),
      clients_(crowd.clients),
      crowd_(pooled(crowd, options.connections),
             [this](std::size_t connection, client::CallId call, const client::Outcome& outcome) {
               for (std::size_t client = connection; client < clients_.size(); client += crowd_.size())
                 on_done(client, call, outcome);
             }) {
  crowd_.on_event = [this](std::size_t connection, const client::Event& event) { on_event(connection, event); };
}

ShopFigures ShopLoad::run() {
  crowd_.gather();
  const TimePoint start = bus::steady_now();
  last_answer_ = start;
  stop_at_ = start + options_.most;
  half_at_ = start + options_.most / 2;
  half_ = clients_.size() * options_.calls / 2;
  busy_ = clients_.size();
  for (std::size_t i = 0; i < clients_.size(); ++i) {
    clients_[i].left = options_.calls;
    begin(i, start);
  }
  TimePoint beat_at = start;
  while (busy_ > 0) {
    crowd_.turn(beat_at);
    const TimePoint now = bus::steady_now();
    if (now < beat_at) continue;
    beat_at = now + kLookUp;
    beat(now);
  }
  figures_.took = last_answer_ - start;
  figures_.moves = crowd_.moves();
  return figures_;
}

void ShopLoad::beat(TimePoint now) {
  stop_if_interrupted();
  look_at_purchases(now);
}

void ShopLoad::begin(std::size_t client, TimePoint now) {
  Client& one = clients_[client];
  if (one.left == 0 || now >= stop_at_) {
    figures_.whole = figures_.whole && one.left == 0;
    --busy_;
    return;
  }
  --one.left;
  Errands::Request request = errands_.next(client);
  one.errand = request.errand;
  one.begun = now;
  one.call = request.command ? crowd_.command(now, connection_of(client), request.group, std::move(request.body))
                             : crowd_.query(now, connection_of(client), request.group, std::move(request.body));
}

void ShopLoad::on_done(std::size_t client, client::CallId call, const client::Outcome& outcome) {
  Client& one = clients_[client];
  if (call != one.call) return;
  if (one.buys) return on_purchase(client, outcome);
  const Judged judged = errands_.judge(client, outcome);
  if (one.errand == Errand::purchase && judged == Judged::accepted) return follow_purchase(client, outcome.slot);
  finish(client, judged);
}

void ShopLoad::finish(std::size_t client, Judged judged) {
  const TimePoint now = bus::steady_now();
  Client& one = clients_[client];
  figures_.accepted += judged == Judged::accepted ? 1U : 0U;
  figures_.refused += judged == Judged::refused ? 1U : 0U;
  figures_.failed += judged == Judged::failed ? 1U : 0U;
  if (judged != Judged::failed) {
    figures_.errands[static_cast<std::size_t>(one.errand)].record(now - one.begun);
    figures_.silence = std::max(figures_.silence, now - last_answer_);
    last_answer_ = now;
  }
  const bool half = figures_.accepted + figures_.refused >= half_ || now >= half_at_;
  if (half && on_half) std::exchange(on_half, nullptr)();
  begin(client, now);
}

// ---- purchases ------------------------------------------------------------------------------------------------------

bool ShopLoad::ends_wait(shop::PurchaseState state) const {
  return !cli::is_under_way(state) || (options_.until_paid && state == shop::PurchaseState::paid);
}

void ShopLoad::follow_purchase(std::size_t client, Slot since) {
  const shop::Purchase& purchase = errands_.purchase(client);
  const TimePoint now = bus::steady_now();
  Client& one = clients_[client];
  one.buys = true;
  one.call = {};
  one.ask_at = now + kAskAgain;
  one.give_up = now + kPurchasePatience;
  crowd_.watch(now, connection_of(client), groups_.products, since, products::topic_of(purchase.key));
  if (ends_wait(purchase.state)) end_purchase(client, purchase.state);
}

void ShopLoad::on_event(std::size_t connection, const client::Event& event) {
  const auto decoded = wire::decode_any<products::Event>(event.body);
  const auto* changed = decoded ? std::get_if<products::PurchaseChanged>(&*decoded) : nullptr;
  if (changed == nullptr) return;
  std::size_t client = connection;
  while (client < clients_.size() && changed->key != errands_.purchase(client).key) client += crowd_.size();
  if (client >= clients_.size() || !clients_[client].buys) return;
  if (changed->state == shop::PurchaseState::paid) figures_.paid.record(bus::steady_now() - clients_[client].begun);
  if (ends_wait(changed->state)) end_purchase(client, changed->state);
}

void ShopLoad::look_at_purchases(TimePoint now) {
  for (std::size_t i = 0; i < clients_.size(); ++i) {
    Client& one = clients_[i];
    if (!one.buys || now < one.ask_at) continue;
    if (now >= one.give_up) {
      end_purchase(i, {});
      continue;
    }
    one.ask_at = now + kAskAgain;
    one.call = crowd_.query(now, connection_of(i), groups_.products,
                            wire::encode_any(products::Question(errands_.ask_purchase(i))));
  }
}

void ShopLoad::on_purchase(std::size_t client, const client::Outcome& outcome) {
  if (outcome.kind != client::OutcomeKind::ok) return;
  const auto answer = wire::decode_any<products::Answer>(outcome.body);
  const auto* now = answer ? std::get_if<products::PurchaseNow>(&*answer) : nullptr;
  if (now != nullptr && ends_wait(now->purchase.state)) end_purchase(client, now->purchase.state);
}

void ShopLoad::end_purchase(std::size_t client, std::optional<shop::PurchaseState> state) {
  Client& one = clients_[client];
  one.buys = false;
  one.call = {};
  crowd_.unwatch(connection_of(client), groups_.products, products::topic_of(errands_.purchase(client).key));
  finish(client, errands_.end_purchase(state));
}

}  // namespace gavel::bench

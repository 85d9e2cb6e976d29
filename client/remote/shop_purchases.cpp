#include "client/remote/shop_purchases.hpp"

#include <algorithm>
#include <utility>

#include "common/base/print.hpp"
#include "common/bus/clock.hpp"

namespace gavel::cli {

bool is_under_way(shop::PurchaseState state) {
  return state == shop::PurchaseState::reserved || state == shop::PurchaseState::cancelling ||
         state == shop::PurchaseState::paid;
}

// The key starts with the time, so that new keys share a few pages in the indexes of both groups and of the payment
// service. With fully random keys, each purchase rewrites one page of each index. The random bytes keep it secret.
std::string draw_purchase_key() {
  constexpr std::size_t kBytes = 16;
  constexpr std::uint64_t kEightDigits = std::uint64_t{1} << 32U;
  const auto milliseconds = static_cast<std::uint64_t>(bus::wall_now().micros / 1000);
  std::string key = hex(kEightDigits + milliseconds % kEightDigits).substr(1);
  for (const char byte : bus::random_bytes(kBytes)) {
    const std::uint64_t value = static_cast<unsigned char>(byte);
    key += hex(value >> 4U) + hex(value & 0xFU);
  }
  return key;
}

ClusterResult<std::map<std::uint64_t, products::Delivery>> deliveries_of(Cluster& cluster, const shop::Caller& by,
                                                                         const std::vector<shop::Purchase>& purchases) {
  std::map<std::uint64_t, products::Delivery> all;
  for (std::size_t next = 0; next < purchases.size();) {
    products::AskDeliveries question{by};
    while (next < purchases.size() && question.purchases.size() < products::kPage)
      question.purchases.push_back(purchases[next++].number);
    const auto page = cluster.call(question);
    if (!page) return fail(page.error());
    for (const products::Delivery& delivery : page->deliveries) all[delivery.purchase] = delivery;
  }
  return all;
}

ClusterResult<std::map<std::string, std::string>> read_declines(Cluster& cluster, const shop::Caller& by,
                                                                const std::vector<shop::Purchase>& purchases) {
  std::map<std::string, std::string> reasons;
  std::vector<products::AskDeclines> questions;
  for (const auto& one : purchases) {
    const bool failed_before = one.state == shop::PurchaseState::due && one.attempt > 1;
    if (one.state != shop::PurchaseState::declined && !failed_before) continue;
    if (questions.empty() || questions.back().keys.size() == products::kPage) questions.push_back({by, {}});
    questions.back().keys.push_back(one.key);
  }
  for (const auto& question : questions) {
    auto page = cluster.call(question);
    if (!page) return fail(page.error());
    for (auto& [key, reason] : page->declines) reasons[key] = std::move(reason);
  }
  return reasons;
}

ClusterResult<std::vector<products::Checkout>> open_checkouts(Cluster& cluster, const shop::Caller& by,
                                                              const std::vector<shop::Purchase>& purchases) {
  products::AskCheckouts question{by};
  for (const auto& one : purchases)
    if (one.state == shop::PurchaseState::reserved && question.keys.size() < products::kPage)
      question.keys.push_back(one.key);
  if (question.keys.empty()) return std::vector<products::Checkout>();
  return cluster.call(question).map([](auto found) { return std::move(found.checkouts); });
}

ClusterResult<Told<shop::Purchase>> change_purchase(Cluster& cluster, RequestFor<products::PurchaseNow> command) {
  auto now = cluster.call(command, {Remedy::see_purchases});
  if (!now) return fail(now.error());
  return Told<shop::Purchase>{std::move(now->purchase), cluster.last_outcome()};
}

ClusterResult<shop::Purchase> follow_purchase(Cluster& cluster, const shop::Caller& by, Told<shop::Purchase> begun,
                                              TimePoint until, const std::function<void()>& waiting,
                                              const std::function<void(const products::Checkout&)>& at_checkout) {
  constexpr Duration kPollEvery = 1s;  // where no event came: it may have been lost with a gateway
  constexpr Duration kSlowAfter = 3s;
  shop::Purchase now = std::move(begun.value);
  if (!is_under_way(now.state)) return now;
  const auto open = cluster.open_standing("shop/products");
  if (!open) return fail(open.error());
  Connection& connection = cluster.connection();
  bool changed = false;
  bool has_checkout = false;
  const auto watch = connection.watch(open->group, begun.outcome.slot, client::kWholeSlot, products::topic_of(now.key),
                                      {[&changed](const client::Event& /*event*/) { changed = true; },
                                       [&changed](const client::Resync& /*resync*/) { changed = true; }});
  TimePoint impatient = bus::steady_now() + kSlowAfter;
  TimePoint look = bus::steady_now() + kPollEvery;
  while (is_under_way(now.state) && bus::steady_now() < until) {
    connection.turn(std::min(until, look));
    if (interrupted())
      return fail(ErrorKind::interrupted, "purchase " + std::to_string(now.number) + " is still in progress");
    if (bus::steady_now() >= impatient) {
      impatient = kNever;
      waiting();
    }
    if (!std::exchange(changed, false) && bus::steady_now() < look) continue;
    look = bus::steady_now() + kPollEvery;
    auto answer = cluster.call(products::AskPurchase{by, now.key});
    if (answer)
      now = std::move(answer->purchase);
    else if (answer.error().kind != ErrorKind::unavailable)
      return fail(answer.error());
    if (at_checkout && !has_checkout) {
      const auto found = open_checkouts(cluster, by, {now});
      has_checkout = found && !found->empty();
      if (has_checkout) at_checkout(found->front());
    }
    // The cluster ends the reservation after the checkout, so this wait needs no deadline of its own.
    if (has_checkout && now.state == shop::PurchaseState::reserved) {
      until = bus::steady_now() + products::kReserved;
      impatient = kNever;
    }
  }
  return now;
}

}  // namespace gavel::cli

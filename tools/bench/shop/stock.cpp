#include "tools/bench/shop/stock.hpp"

#include <algorithm>
#include <atomic>
#include <future>

#include "client/remote/shop_items.hpp"
#include "client/remote/shop_purchases.hpp"
#include "common/base/print.hpp"
#include "common/bus/clock.hpp"
#include "tools/bench/cluster/waiting.hpp"
#include "tools/bench/shop/log_in.hpp"

namespace gavel::bench {
namespace {

constexpr std::size_t kAtOnce = 8;
constexpr Duration kUntilCalm = 30s;

}  // namespace

ShopPeople::ShopPeople(Target& target) : target_(target), mark_(hex(bus::random_seed() & 0xFFFFFFU)) {}

ShopGroups ShopPeople::groups() {
  auto& cluster = target_.cluster();
  return {cli::need(cluster.open_standing("shop/products")).group,
          cli::need(cluster.open_standing("shop/customers")).group};
}

std::string ShopPeople::name_of(bool sells, std::size_t number) const {
  return (sells ? "seller-" : "buyer-") + mark_ + "-" + std::to_string(number + 1);
}

void ShopPeople::for_each(std::size_t count, const std::function<void(cli::Cluster&, std::size_t)>& act) const {
  std::atomic<std::size_t> next = 0;
  const auto work = [&] {
    auto cluster = cli::need(cli::Cluster::at(target_.settings()));
    for (std::size_t i = next++; i < count; i = next++) act(cluster, i);
  };
  std::vector<std::future<void>> workers;
  for (std::size_t i = 0; i < std::min(kAtOnce, count); ++i) workers.push_back(std::async(std::launch::async, work));
  for (auto& worker : workers) worker.get();
}

void ShopPeople::offer_items(std::size_t sellers, const Offer& offer) {
  std::vector<std::pair<Visitor*, std::size_t>> missing;
  for (std::size_t i = 0; i < sellers; ++i) {
    for (std::size_t k = sellers_[i].items.size(); k < offer.items; ++k) missing.emplace_back(&sellers_[i], k);
    sellers_[i].items.resize(std::max(offer.items, sellers_[i].items.size()));
  }
  for_each(missing.size(), [&](cli::Cluster& cluster, std::size_t i) {
    const auto& [seller, number] = missing[i];
    Random random(i);
    seller->items[number] =
        cli::need(cluster.call(some_item(seller->by, number, offer.units, random), {cli::Remedy::see_own_items})).item;
  });
  ledger_.offered += static_cast<std::int64_t>(missing.size() * offer.units);
}

std::vector<Visitor> ShopPeople::gather(std::size_t sellers, std::size_t buyers, const Offer& offer) {
  const ShopGroups groups = this->groups();
  sellers_.resize(std::max(sellers_.size(), sellers), {{}, true});
  buyers_.resize(std::max(buyers_.size(), buyers));
  std::vector<Visitor*> visitors;
  for (std::size_t i = 0; i < sellers; ++i) visitors.push_back(&sellers_[i]);
  for (std::size_t i = 0; i < buyers; ++i) visitors.push_back(&buyers_[i]);
  for (std::size_t i = 0; i < visitors.size(); ++i)
    if (visitors[i]->by.account.empty())
      visitors[i]->by.account = name_of(visitors[i]->sells, i < sellers ? i : i - sellers);
  log_in(target_, groups.customers, visitors);
  offer_items(sellers, offer);
  std::vector<Visitor> all(sellers_.begin(), sellers_.begin() + static_cast<std::ptrdiff_t>(sellers));
  all.insert(all.end(), buyers_.begin(), buyers_.begin() + static_cast<std::ptrdiff_t>(buyers));
  return all;
}

bool ShopPeople::Account::holds() const {
  const auto told = static_cast<std::int64_t>(bought);
  const auto unsure = static_cast<std::int64_t>(uncertain);
  return left >= 0 && (uncertain > 0 || offered == left + sold) && told <= sold && sold <= told + unsure;
}

ShopPeople::Account ShopPeople::account() {
  Account account{ledger_.offered, 0, 0, ledger_.bought, ledger_.uncertain};
  std::atomic<std::int64_t> left = 0;
  std::atomic<std::int64_t> sold = 0;
  gather(sellers_.size(), 0, {});  // The sellers' sessions may have expired.
  for_each(sellers_.size(), [&](cli::Cluster& cluster, std::size_t i) {
    const auto under_way = [](const shop::Purchase& purchase) { return cli::is_under_way(purchase.state); };
    std::vector<shop::Purchase> sales;
    const auto is_calm = [&] {
      sales = cli::need(cli::read_purchases(cluster, products::AskSales{sellers_[i].by, 0}));
      return std::ranges::none_of(sales, under_way);
    };
    if (!wait_until(kUntilCalm, is_calm, 200ms))
      cli::fail_with(cli::Exit::no_quorum, "purchases are still pending; check that the payment service is running");
    for (const auto& purchase : sales)
      if (purchase.state == shop::PurchaseState::done)
        for (const auto& line : purchase.lines) sold += line.units;
    for (const auto& item : cli::need(cli::items_of(cluster, sellers_[i].by.account)))
      left += static_cast<std::int64_t>(item.units);
  });
  account.left = left;
  account.sold = sold;
  return account;
}

}  // namespace gavel::bench

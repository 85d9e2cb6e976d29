// Lists purchases with their details, and follows a purchase to its end.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "client/remote/cluster.hpp"
#include "client/remote/pages.hpp"
#include "common/requests/shop.hpp"

namespace gavel::cli {

/// A purchase in this state is not over: somebody is still to pay, to refund or to record it.
bool is_under_way(shop::PurchaseState state);

/// Of a new purchase; nobody else draws the same.
std::string draw_purchase_key();

/// For AskPurchases, AskSales and AskSalesForOthers.
template <class Request>
ClusterResult<std::vector<shop::Purchase>> read_purchases(Cluster& cluster, const Request& request) {
  return read_pages(cluster, request, &Request::before, &products::Purchases::purchases);
}

/// The addresses and shipments, by the purchase's number.
ClusterResult<std::map<std::uint64_t, products::Delivery>> deliveries_of(Cluster& cluster, const shop::Caller& by,
                                                                         const std::vector<shop::Purchase>& purchases);
/// Why payments were declined, by the purchase's key.
ClusterResult<std::map<std::string, std::string>> read_declines(Cluster& cluster, const shop::Caller& by,
                                                                const std::vector<shop::Purchase>& purchases);
ClusterResult<std::vector<products::Checkout>> open_checkouts(Cluster& cluster, const shop::Caller& by,
                                                              const std::vector<shop::Purchase>& purchases);

/// Sends Buy, Pay or CancelCheckout, and returns what follow_purchase() starts from.
ClusterResult<Told<shop::Purchase>> change_purchase(Cluster& cluster, RequestFor<products::PurchaseNow> command);
/// Returns the purchase when it has ended, or at `until`. `waiting` is called once if that takes longer than a person
/// expects. If a checkout opens, `at_checkout` is called once, and the wait lasts until it ends.
ClusterResult<shop::Purchase> follow_purchase(Cluster& cluster, const shop::Caller& by, Told<shop::Purchase> begun,
                                              TimePoint until, const std::function<void()>& waiting,
                                              const std::function<void(const products::Checkout&)>& at_checkout = {});

}  // namespace gavel::cli

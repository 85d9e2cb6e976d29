#include "client/remote/house/card_payments.hpp"

#include <iostream>
#include <utility>

#include "client/print/times.hpp"
#include "client/remote/pages.hpp"

namespace gavel::cli {

ClusterResult<std::vector<cards::CardPayment>> read_card_payments(Cluster& cluster,
                                                                  const cards::AskCardPayments& filter) {
  return read_pages(cluster, filter, &cards::AskCardPayments::after, &cards::CardPayments::payments);
}

std::optional<cards::CardPayment> checkout_of(Cluster& cluster, const std::string& invoice) {
  // The second query serves staff who pay for a buyer, and clusters that require no accounts.
  for (const bool own : {true, false}) {
    const auto found = own ? cluster.call(cards::AskMyCheckouts{}) : cluster.call(cards::AskCardPayments{invoice});
    for (auto& payment : found.value_or(cards::CardPayments{}).payments) {
      if (payment.document != invoice || !cards::is_under_way(payment.state)) continue;
      return payment.url.empty() ? std::nullopt : std::optional(std::move(payment));
    }
  }
  return {};
}

void show_checkout(const std::string& url, Money amount, WallTime expires) {
  std::cerr << "gavel: to pay " + format(amount) + ", open this address before " + moment(expires) + ":\n  " +
                   harmless(url) + "\ngavel: waiting for the payment. If you press Ctrl-C, the checkout stays open\n";
}

}  // namespace gavel::cli

// Finds card payments and open checkouts in the ledger.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "client/remote/cluster.hpp"
#include "common/requests/ledger.hpp"

namespace gavel::cli {

/// For staff.
ClusterResult<std::vector<cards::CardPayment>> read_card_payments(Cluster& cluster,
                                                                  const cards::AskCardPayments& filter);
/// The invoice's payment, if it has an open checkout that this user may see.
std::optional<cards::CardPayment> checkout_of(Cluster& cluster, const std::string& invoice);

/// Prints where to pay on stderr.
void show_checkout(const std::string& url, Money amount, WallTime expires);

}  // namespace gavel::cli

// The ledger's card payments as a client sees them. No call opens the ledger's group.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "client/remote/sale_calls.hpp"
#include "common/wire/ledger/cards.hpp"

namespace gavel::cli {

class CardCalls {
 public:
  explicit CardCalls(Cluster& cluster) : cluster_(cluster) {}

  /// For staff. It reads all pages.
  ClusterResult<std::vector<cards::CardPayment>> payments(cards::AskCardPayments filter);
  ClusterResult<cards::CardNow> refund(const cards::RefundCard& refund);
  ClusterResult<cards::CardNow> assign(const cards::AssignCardPayment& assignment);
  ClusterResult<cards::CardNow> clear_flag(const cards::ClearCardFlag& clear);
  /// The invoice's payment, if it has an open checkout that this user may see.
  std::optional<cards::CardPayment> checkout_of(const std::string& invoice);

 private:
  ClusterResult<cards::CardPayments> ask(const Bytes& question);
  ClusterResult<cards::CardNow> tell(const Bytes& command);

  Cluster& cluster_;
};

/// Prints where to pay on stderr.
void show_checkout(const std::string& url, Money amount, WallTime expires);

}  // namespace gavel::cli

// What must hold of a sale that is over and billed: beside what its clients were told, and what the payment service has
// taken.
#pragma once

#include <vector>

#include "node/sale/sale_book.hpp"
#include "tests/sim/cluster/payment_house.hpp"

namespace gavel::sim {

/// The sale gets this letterhead after its last invoice, so no invoice may show it.
inline constexpr const char* kLaterLetterhead = "A new owner";

struct AnsweredBid {
  SessionId session;
  RequestNumber request;
  sale::Bid bid;
  sale::BidReply reply;
};

/// Throws a Violation.
void check_sale_book(const sale::SaleBook& book, const std::vector<AnsweredBid>& answered,
                     const PaymentHouse::Journal& journal);

}  // namespace gavel::sim

// What must hold of a sale that is over, compared with the replies that its clients received.
#pragma once

#include <vector>

#include "node/house/sale/sale_book.hpp"

namespace gavel::sim {

struct AnsweredBid {
  SessionId session;
  RequestNumber request;
  sale::Bid bid;
  sale::BidReply reply;
};

/// Throws a Violation.
void check_sale_book(const sale::SaleBook& book, const std::vector<AnsweredBid>& answered);

}  // namespace gavel::sim

// Receipts for the lots that consignors have brought or taken back.
#pragma once

#include <vector>

#include "client/house/office/books/books.hpp"
#include "client/house/office/document.hpp"

namespace gavel::office {

struct Consignment {
  ledger::Party consignor = {};
  std::vector<sale::LotTerms> lots = {};
};

/// One row for each lot.
Book consignments_book(const std::vector<Consignment>& all, Currency currency, bool is_return);
/// In the consignor's language, with lines for both signatures.
Document consignor_receipt(const Consignment& consignment, bool is_return, const SaleRecords& records,
                           const ledger::Issuer& issuer, WallTime now);

}  // namespace gavel::office

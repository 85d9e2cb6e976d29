// What staff must know about the dates of a bank statement's lines.
#pragma once

#include "client/house/office/bank/matcher.hpp"

namespace gavel::staff {

struct BankDateNote {
  std::string moved_to = {};     ///< The first open day, if the line's own day is closed.
  std::string before_sale = {};  ///< The day of an invoice's sale, if the line pays it earlier.
};

/// One note for each proposal. It is empty if the line books no money.
std::vector<BankDateNote> bank_date_notes(const std::vector<bank::Proposal>& proposals, const bank::LedgerView& books);

}  // namespace gavel::staff

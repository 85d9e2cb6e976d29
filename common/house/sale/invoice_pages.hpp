// Adapts a page of the ledger's invoices to the feature level of the client that asked for it.
#pragma once

#include <algorithm>
#include <string>
#include <utility>

#include "common/house/sale/charges.hpp"
#include "common/wire/sale/messages.hpp"

namespace gavel::sale {

/// A client of level 2 names an invoice by its position, which after a restore may be the name of a lost one.
inline Answer for_client(Invoices page, const std::string& sale, Level level) {
  const auto is_misnamed = [&sale](const Invoice& one) { return one.name != invoice_name(sale, {}, one.number); };
  if (level < 3 && std::ranges::any_of(page.invoices, is_misnamed))
    return Refused{"this client cannot show invoices that were issued after a restore. Upgrade the client"};
  return page;
}

}  // namespace gavel::sale

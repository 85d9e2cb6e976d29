// Reduces a sale to its entry in a list of sales.
#pragma once

#include "common/wire/sale/messages.hpp"
#include "common/wire/services/sale_lists.hpp"

namespace gavel::sale {

/// `first` is the response to AskLots for one lot. It may be empty if the sale has a cover.
directory::SaleSummary summarize(GroupId group, SaleView view, const Lots& first);

}  // namespace gavel::sale

// Reopens the lots that closed during an outage that the cluster could not see.
#pragma once

#include "common/wire/sale/reopening.hpp"

namespace gavel::sale {

class SaleBook;

Reopenable preview_reopening(const SaleBook& book, const AskReopenable& ask);
Reopened reopened_lots(const SaleBook& book, const AskReopened& ask);

}  // namespace gavel::sale

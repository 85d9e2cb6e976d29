// Advances to consignors.
#pragma once

#include <vector>

#include "client/cli/house/sale/command.hpp"
#include "common/wire/ledger/records.hpp"

namespace gavel::cli {

void add_ledger_advances(args::Command& ledger, Context& context);
/// Names the pending advances of the consignors in a preview.
void mention_advances(Context& context, const std::vector<ledger::Statement>& drafts);

}  // namespace gavel::cli

// `gavel lot reopen SALE --since TIME`, which reopens the lots that closed during an outage.
#pragma once

#include "client/cli/house/sale/command.hpp"

namespace gavel::cli {

void reopen_lots_since(Context& context, const TypedWords& typed);

}  // namespace gavel::cli

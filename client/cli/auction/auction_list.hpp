// gavel auction list
#pragma once

#include "client/cli/commands.hpp"

namespace gavel::cli {

void list_auctions(Context& context, directory::Which which);

}  // namespace gavel::cli

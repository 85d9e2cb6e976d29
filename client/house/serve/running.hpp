// The main process of gavel serve.
#pragma once

#include "client/house/serve/house.hpp"

namespace gavel::serve {

/// Runs the house's programs until SIGTERM or Ctrl-C. Calls `on_ready` once, with the link to the office's set-up,
/// which is empty if the house has an admin. `trusts_clock` confirms the date for the node's first run.
void run_house(const House& house, bool trusts_clock,
               const std::function<void(const std::string& setup_link)>& on_ready);

}  // namespace gavel::serve

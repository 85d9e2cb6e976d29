// The buttons of the house page. It waits for the nodes, so it is not for the loop's thread.
#pragma once

#include "client/print/settings.hpp"
#include "client/web/http/exchange.hpp"
#include "common/base/result.hpp"

namespace gavel::web {

/// `fault`: kill, freeze, cut, slow or heal. `lasting`: which nodes are cut or slow; returns which are now.
Result<Fields> inject_fault(cli::Settings settings, Fields lasting, const std::string& node, const std::string& fault);

}  // namespace gavel::web

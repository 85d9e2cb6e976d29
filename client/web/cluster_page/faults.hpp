// Injects faults for the buttons of the /house page. It blocks, so it must not run on the event loop's thread.
#pragma once

#include "client/print/settings.hpp"
#include "client/web/http/exchange.hpp"
#include "common/base/result.hpp"

namespace gavel::web {

/// `fault` is kill, freeze, cut, slow or heal. `lasting` lists the nodes that are cut off or slow. Returns the updated
/// list.
Result<Fields> inject_fault(cli::Settings settings, Fields lasting, const std::string& node, const std::string& fault);

}  // namespace gavel::web

// `--diagnose`: prints the diagnosis as text or JSON when the capture ends.
#pragma once

#include <memory>
#include <ostream>

#include "tools/sniffer/message/names.hpp"
#include "tools/sniffer/view/view.hpp"

namespace gavel::sniffer {

/// `names` outlives the view. It prints nothing if it has seen too little.
std::unique_ptr<View> make_report(std::ostream& out, const Names& names, bool json);

}  // namespace gavel::sniffer

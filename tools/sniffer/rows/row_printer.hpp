// `--requests`: prints each row once, when it has its result or the input ends.
#pragma once

#include <memory>
#include <ostream>

#include "tools/sniffer/message/filter.hpp"
#include "tools/sniffer/view/view.hpp"

namespace gavel::sniffer {

struct RowPrinterOptions {
  Filter filter = {};
  bool with_routine = false;
  bool jsonl = false;
  bool colour = false;
  std::size_t columns = 80;
  std::uint64_t most = 0;  ///< The number of rows after which to stop, or 0.
};

/// The view needs all messages, because it filters whole rows. `names` outlives it.
std::unique_ptr<View> make_row_printer(std::ostream& out, const Names& names, RowPrinterOptions options);

}  // namespace gavel::sniffer

// Chooses the widths of a table's columns, and sets its rows.
#pragma once

#include <vector>

#include "client/house/office/document.hpp"
#include "client/house/pdf/block.hpp"

namespace gavel::pdf {

struct TableBlocks {
  Block headings;
  std::vector<Block> rows;
};

/// Numbers never wrap. If the columns do not fit into `width` even with wrapped text, the type becomes smaller.
TableBlocks set_table(Typesetter& typesetter, const office::PrintedTable& table, double width);

}  // namespace gavel::pdf

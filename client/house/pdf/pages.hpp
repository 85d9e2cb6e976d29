// Arranges a document's parts on pages.
#pragma once

#include <vector>

#include "client/house/office/document.hpp"
#include "client/house/pdf/block.hpp"

namespace gavel::pdf {

struct Pages {
  double width = 0;
  double height = 0;
  std::vector<Block> contents = {};  ///< One for each page, with positions that include the margins.
};

Pages set_pages(Typesetter& typesetter, const office::Document& document);

}  // namespace gavel::pdf

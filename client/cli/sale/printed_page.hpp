// Tables as one HTML file to print: each document begins a sheet of paper. A column "picture" has the addresses of
// images.
#pragma once

#include <string>
#include <vector>

#include "client/sheet/table.hpp"

namespace gavel::cli {

struct PrintedDocument {
  std::string letterhead;
  std::string heading;
  std::string above;   ///< lines between the heading and the table
  sheet::Table table;  ///< its first line is the header
  bool ends_with_sums = false;
  std::string below = {};
};

std::string printed_page(const std::string& title, const std::vector<PrintedDocument>& documents);

}  // namespace gavel::cli

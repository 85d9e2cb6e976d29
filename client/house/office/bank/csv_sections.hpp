// One file can have several sections, such as pending and booked transfers, or a table for each account.
#pragma once

#include "client/house/office/bank/csv_layout.hpp"

namespace gavel::bank {

/// Rows are given by their numbers, and 0 means none.
struct CsvSections {
  std::size_t earlier_table = 0;  ///< A header with transfers that is above the layout's header.
  std::size_t other_table = 0;    ///< A later header whose transfers the layout would misread.
  /// The currencies that the titles of the tables name. Empty unless a later table has such a title.
  std::vector<Currency> currencies = {};
  /// For each transfer whose heading may mean that the bank has not booked it, that heading.
  std::map<std::size_t, std::string> doubtful_headings = {};
  /// The rows between such a heading and the next date. A later row may belong to the day above it.
  std::set<std::size_t> undated_pending = {};
};

CsvSections find_sections(const std::vector<sheet::SheetRow>& rows, const CsvLayout& layout);

}  // namespace gavel::bank

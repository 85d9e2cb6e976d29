// Reads a spreadsheet of results, such as typed bid sheets or a marketplace's report.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "client/house/office/import/catalogue_file.hpp"
#include "client/house/office/import/result_columns.hpp"
#include "common/wire/sale/records.hpp"

namespace gavel::office {

struct ResultRow {
  std::uint64_t row = 0;
  std::string lot = {};
  sale::Amount price = 0;
  sale::Paddle paddle = 0;
  std::string email = {};  ///< If set, it identifies the buyer, because a marketplace has paddle numbers of its own.
  std::vector<std::string> names = {};  ///< Only for checking the buyer.
  std::string title = {};               ///< Only for checking the lot.
  bool per_piece = false;               ///< The price has yet to be multiplied by the quantity of the sale's lot.
  Phrase problem = {};
};

struct ResultSheet {
  ColumnPlan plan = {};
  std::vector<ResultRow> rows = {};    ///< Without headings, totals and lots that were not sold.
  Phrase problem = {};                 ///< The open questions about the columns. There are no rows then.
  std::set<std::size_t> unclear = {};  ///< The columns that stop the import or a row until the user decides.
};

Result<ResultSheet> read_results(const CatalogueFile& file, Currency currency);

}  // namespace gavel::office

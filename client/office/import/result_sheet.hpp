// Reads a spreadsheet of results, such as typed bid sheets or a marketplace's report.
#pragma once

#include <string>
#include <vector>

#include "client/office/import/catalogue_file.hpp"
#include "common/wire/sale/records.hpp"

namespace gavel::office {

struct ResultRow {
  std::uint64_t row = 0;
  std::string lot = {};
  sale::Amount price = 0;
  sale::Paddle paddle = 0;
  std::string email = {};  ///< If set, it identifies the buyer, because a marketplace has paddle numbers of its own.
  std::string name = {};   ///< Only for checking the paddle.
  std::string problem = {};
};

struct ResultSheet {
  ColumnPlan plan = {};
  std::vector<ResultRow> rows = {};  ///< Without the rows that have neither a price nor a buyer.
  std::string problem = {};          ///< What is wrong with the columns. There are no rows then.
};

/// The fields are lot, price, paddle, email and name.
const Vocabulary& result_vocabulary();
Result<ResultSheet> read_results(const CatalogueFile& file, Currency currency);

}  // namespace gavel::office

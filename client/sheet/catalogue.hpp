// The catalogue in a spreadsheet, beside the one that a sale has: what an import would add and change, and what is
// wrong. Whatever is left out or guessed is said in a remark.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "client/sheet/lot_fields.hpp"
#include "common/wire/sale/records.hpp"

namespace gavel::sheet {

struct CatalogueFile {
  Bytes bytes;
  std::filesystem::path folder = {};
  // What the file cannot tell by itself; each may be empty.
  std::string sheet = {};
  std::string encoding = {};
  char decimal_mark = 0;
};

enum class Finding : std::uint8_t { added, changed, same, bad };

struct CatalogueLine {
  std::size_t number = 0;
  Finding finding = Finding::bad;
  sale::LotTerms lot = {};
  std::string words = {};  ///< what has changed, or what is wrong
};

struct Comparison {
  std::vector<CatalogueLine> lines;
  std::vector<std::string> remarks;
  std::map<Bytes, Bytes> pictures;  ///< that the sale does not have yet, by hash
};

/// An empty cell leaves what a lot has. Error: the file as a whole cannot be read.
Result<Comparison> compare_catalogue(const CatalogueFile& file, const sale::Terms& sale,
                                     const std::vector<sale::LotEntry>& present);

}  // namespace gavel::sheet

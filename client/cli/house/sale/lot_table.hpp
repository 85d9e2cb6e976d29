// The table of lots that `sale view` and the bidding screen share.
#pragma once

#include <string>
#include <vector>

#include "client/screen/frame.hpp"
#include "common/base/time.hpp"

namespace gavel::sale {
struct LotEntry;
}  // namespace gavel::sale

namespace gavel::cli {

class OwnLots;

struct LotCells {
  std::string lot = {};
  std::string title = {};
  std::string price = {};
  std::string bids = {};
  std::string time = {};
  std::string standing = {};  ///< See OwnLots::standing().
  bool below_reserve = false;
};

/// The price has no currency.
LotCells lot_cells(const sale::LotEntry& lot, WallTime now, const OwnLots& own);
/// Returns the heading and one line for each lot. A narrow table omits the titles and the numbers of bids.
std::vector<screen::Span> lot_table(std::vector<LotCells> lots, const std::string& price_heading, std::size_t columns);

}  // namespace gavel::cli

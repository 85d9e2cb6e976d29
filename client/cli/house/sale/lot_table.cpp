#include "client/cli/house/sale/lot_table.hpp"

#include <algorithm>

#include "client/cli/house/sale/own_lots.hpp"
#include "client/cli/house/sale/rows.hpp"

namespace gavel::cli {

LotCells lot_cells(const sale::LotEntry& lot, WallTime now, const OwnLots& own) {
  const sale::LotView view = view_at(lot, now);
  const bool is_sealed = lot.terms.kind >= sale::Kind::sealed && !has_ended(view.state);
  const auto price = own.price(view);
  return {view.number,
          lot.terms.title,
          price ? format_amount(*price) : "",
          is_sealed ? "sealed" : std::to_string(view.bids),
          time_left(view, now),
          own.standing(lot.view),
          view.reserve == sale::Reserve::not_met};
}

std::vector<screen::Span> lot_table(std::vector<LotCells> lots, const std::string& price_heading, std::size_t columns) {
  constexpr std::size_t kLeastTitle = 8;
  constexpr std::size_t kMostTitle = 60;
  lots.insert(lots.begin(), {"LOT", "TITLE", price_heading, "BIDS", "TIME", "YOU"});
  for (LotCells& row : lots) row.title = harmless(row.title);
  const auto widest = [&lots](std::string LotCells::*column, std::size_t least = 0) {
    for (const LotCells& row : lots) least = std::max(least, (row.*column).size());
    return least;
  };
  const std::size_t number = widest(&LotCells::lot);
  const std::size_t price = widest(&LotCells::price);
  const std::size_t bids = widest(&LotCells::bids);
  const std::size_t time = widest(&LotCells::time, 6);
  const std::size_t fixed = number + price + bids + time + widest(&LotCells::standing, 6) + 10;
  const bool wide = columns >= fixed + kLeastTitle;
  const std::size_t title = wide ? std::min({widest(&LotCells::title), columns - fixed, kMostTitle}) : 0;

  std::vector<screen::Span> lines;
  for (const LotCells& row : lots) {
    std::string text = fitted(row.lot, number);
    if (wide) text += "  " + fitted(row.title, title);
    text += screen::fit_right(row.price, price + 1) + (row.below_reserve ? "*" : " ");
    if (wide) text += screen::fit_right(row.bids, bids + 1) + " ";
    text += " " + fitted(row.time, time + 1) + row.standing;
    const Ink ink = lines.empty()                                           ? Ink::faint
                    : row.standing == "leads" || row.standing == "won"      ? Ink::good
                    : row.standing == "outbid" || row.standing == "offered" ? Ink::warning
                                                                            : Ink::plain;
    lines.push_back({std::move(text), ink});
  }
  return lines;
}

}  // namespace gavel::cli

// sale watchlist.
#include <map>

#include "client/cli/house/sale/rows.hpp"
#include "client/cli/house/site/site_commands.hpp"
#include "client/cli/shop/shopping.hpp"
#include "common/house/sale/lot_number.hpp"

namespace gavel::cli {
namespace {

/// Lots of archived sales are left out.
void list_watched(Context& context, const std::vector<customers::WatchedLot>& watched) {
  std::map<std::string, sale::AskListedLots> by_sale;
  for (const auto& one : watched) by_sale[one.sale].lots.push_back(one.lot);
  Section section = sale_section("watchlist", "sale lot title state price bids ends",
                                 "your watchlist is empty. Add a lot with --add SALE/NUMBER");
  const WallTime now = need(context.cluster().now());
  for (const directory::Sale& listed : need(context.cluster().sales())) {
    const auto wanted = by_sale.find(listed.id);
    if (wanted == by_sale.end() || listed.archived) continue;
    for (const auto& lot : need(RemoteSale(context.cluster(), listed).call(wanted->second)).lots)
      section.rows.push_back(lot_row(listed.id, lot, now).row);
  }
  context.output().list(section);
}

void run_watchlist(Context& context, const TypedWords& typed) {
  const auto address = [&typed](const char* option) {
    return typed.has(option) ? std::optional(lot_named(typed[option])) : std::nullopt;
  };
  const auto added = address("--add");
  const auto removed = address("--remove");
  Shopping shopping(context);
  const shop::Caller by = shopping.by();
  if (added) {
    auto opened = open_sale(context, added->sale);
    shopping.call(customers::WatchLot{by, opened.id(), need(opened.sale.call(sale::AskStory{added->lot})).number});
  }
  if (removed)
    for (const auto& one : shopping.call(customers::AskWatchlist{by}).lots)
      if (one.sale == removed->sale && sale::lot_key(one.lot) == sale::lot_key(removed->lot))
        shopping.call(customers::UnwatchLot{by, one.sale, one.lot});
  list_watched(context, shopping.call(customers::AskWatchlist{by}).lots);
}

}  // namespace

void add_watchlist_command(args::Command& sale, Context& context) {
  SaleCommand(sale, context, run_watchlist, "watchlist",
              "List or change the lots that your account watches, in all sales",
              "sale watchlist\nsale watchlist --add winter/12A\nsale watchlist --remove winter/12A")
      .takes("--add LOT", "Add a lot, such as winter/12A")
      .takes("--remove LOT", "Remove a lot");
}

}  // namespace gavel::cli

// sale watchlist.
#include <map>

#include "client/cli/sale/rows.hpp"
#include "client/cli/shop/shopping.hpp"
#include "client/cli/site/site_commands.hpp"
#include "common/sale/lot_number.hpp"

namespace gavel::cli {
namespace {

class WatchlistCalls {
 public:
  explicit WatchlistCalls(Context& context)
      : cluster_(context.cluster()),
        shopping_(context),
        by_(shopping_.by()),
        group_(need(cluster_.open_standing("shop/customers")).group) {}

  std::vector<customers::WatchedLot> read() {
    const auto outcome =
        cluster_.connection().query(group_, wire::encode_as<customers::Question>(customers::AskWatchlist{by_}));
    require_level_3<customers::Answer, customers::Refused>(outcome);
    return shopping_.done(expect<customers::Watchlist, customers::Answer>(outcome)).lots;
  }
  void add(const std::string& sale, const std::string& lot) { send(customers::WatchLot{by_, sale, lot}); }
  void remove(const std::string& sale, const std::string& lot) { send(customers::UnwatchLot{by_, sale, lot}); }

 private:
  void send(wire::MessageRef<customers::Command> command) {
    const auto outcome = cluster_.connection().command(group_, wire::encode_as(command));
    require_level_3<customers::Reply, customers::Refused>(outcome);
    shopping_.done(expect<customers::Done, customers::Reply>(outcome));
  }

  Cluster& cluster_;
  Shopping shopping_;
  shop::Caller by_;
  GroupId group_;
};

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
    for (const auto& lot : need(SaleCalls(context.cluster(), listed).ask<sale::Lots>(wanted->second)).lots)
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
  WatchlistCalls calls(context);
  if (added) {
    auto opened = open_sale(context, added->sale);
    calls.add(opened.id(), need(opened.calls.ask<sale::Story>(sale::AskStory{added->lot})).number);
  }
  if (removed)
    for (const auto& one : calls.read())
      if (one.sale == removed->sale && sale::lot_key(one.lot) == sale::lot_key(removed->lot))
        calls.remove(one.sale, one.lot);
  list_watched(context, calls.read());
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

#include "client/cli/house/sale/reopening.hpp"

#include <iostream>

#include "client/cli/house/sale/rows.hpp"
#include "client/cli/terminal/question.hpp"
#include "client/print/zones.hpp"

namespace gavel::cli {
namespace {

Section reopening_table(const OpenedSale& opened, const sale::Reopenable& preview, WallTime first_end) {
  Section section = sale_section("lots", "lot result paddle price ended ends", "no lot would reopen");
  for (const sale::LotView& lot : preview.lots) {
    const bool is_sold = lot.state == sale::State::sold;
    section.rows.push_back(SaleRow(opened.currency())
                               .text("sale", opened.id())
                               .text("lot", lot.number)
                               .text("result", words_for(lot.state))
                               .number("paddle", is_sold ? lot.leader : 0)
                               .money_if_any("price", is_sold ? lot.price.minor : 0)
                               .time("ended", lot.end)
                               .time("ends", first_end + (lot.end - preview.lots.front().end))
                               .flag("disclosed", preview.disclosed)
                               .row);
  }
  return section;
}

void warn_before_reopening(const sale::Reopenable& preview) {
  if (!preview.skipped.empty())
    std::cerr << "gavel: these lots stay closed, because they may be invoiced, are not English auctions, or were "
                 "changed by staff: "
              << "lot " << harmless(joined(preview.skipped, ", lot ")) << '\n';
  if (preview.disclosed && !preview.lots.empty())
    std::cerr << "gavel: warning: this sale has full disclosure, so bidders may have seen each other's maximum bids\n";
}

}  // namespace

void reopen_lots_since(Context& context, const TypedWords& typed) {
  const LotAddress address(typed["LOT"]);
  if (!address.lot.empty() || !typed.has("--since"))
    fail_with(Exit::usage,
              "to reopen several lots, name only the sale and give --since. For one lot, write SALE/NUMBER and use "
              "--duration or --live");
  if (typed.has("--live") || typed.has("--duration") == typed.has("--until"))
    fail_with(Exit::usage, "give either --duration or --until to set when the first lot closes");
  auto opened = open_sale(context, address.sale);
  const std::string zone = zone_of(context, opened);
  const WallTime since = typed_right("--since", parse_time(typed["--since"], zone));
  const WallTime now = need(context.cluster().now());
  const WallTime end = typed.has("--until") ? typed_right("--until", parse_time(typed["--until"], zone))
                                            : now + typed.duration("--duration");
  if (end <= now) fail_with(Exit::rejected, "the new closing time must be in the future", "schedule_invalid");
  const sale::Reopenable preview = need(opened.sale.call(sale::AskReopenable{since}));
  const Section table = reopening_table(opened, preview, end);
  const bool prompts = needs_confirmation(context) && !preview.lots.empty();
  if (prompts || typed.has("--dry-run")) context.output().list(table);
  warn_before_reopening(preview);
  if (typed.has("--dry-run")) return;
  const std::string lots = plural(preview.lots.size(), "lot");
  if (prompts) confirm(context, "reopen " + lots + ", withdraw the wins and notify all bidders?");
  need(opened.sale.call(sale::ReopenLots{.since = since,
                                         .end = end,
                                         .reason = typed["--reason"],
                                         .through = preview.lots.empty() ? WallTime{} : preview.lots.back().end,
                                         .count = static_cast<std::uint32_t>(preview.lots.size())}));
  if (!prompts) context.output().list(table);
  context.output().text("reopened " + lots + " of " + opened.id());
}

}  // namespace gavel::cli

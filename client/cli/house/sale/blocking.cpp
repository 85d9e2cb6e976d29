#include "client/cli/house/sale/blocking.hpp"

#include <iostream>

#include "client/cli/house/ledger/commands.hpp"
#include "client/cli/house/sale/rows.hpp"
#include "client/remote/house/remote_sale.hpp"

namespace gavel::cli {
namespace {

void list_blocked_paddles(Context& context, OpenedSale& opened) {
  std::vector<sale::BidderEntry> bidders;
  need(opened.sale.more_bidders(bidders));
  Section section = sale_section("blocked", "paddle name", "no paddle is blocked");
  for (const sale::BidderEntry& bidder : bidders)
    if (bidder.blocked) section.rows.push_back(SaleRow().number("paddle", bidder.paddle).text("name", bidder.name).row);
  context.output().list(section);
}

template <bool kBlocked>
void set_paddle_blocked(Context& context, const TypedWords& typed) {
  auto opened = open_sale(context, typed["SALE"]);
  if (!typed.has("PADDLE")) return list_blocked_paddles(context, opened);
  const sale::Paddle paddle = typed_paddle(typed, "PADDLE");
  need(opened.sale.call(sale::BlockBidder{paddle, kBlocked}));
  context.output().record(
      SaleRow().text("sale", opened.id()).number("paddle", paddle).flag("blocked", kBlocked).row,
      "paddle " + std::to_string(paddle) +
          (kBlocked ? " is blocked. Its earlier bids and maximum bids stay valid; to remove one, run: gavel lot void"
                    : " can bid again"));
}

}  // namespace

void add_block_commands(args::Command& sale, Context& context) {
  SaleCommand(sale, context, set_paddle_blocked<true>, "block", "Refuse a paddle's further bids (admin)",
              "sale block winter 218\nsale block winter")
      .of_sale()
      .takes("PADDLE", "The paddle number (default: list the blocked paddles)");
  SaleCommand(sale, context, set_paddle_blocked<false>, "unblock", "Let a blocked paddle bid again (admin)",
              "sale unblock winter 218")
      .of_sale()
      .needs("PADDLE", "The paddle number");
}

}  // namespace gavel::cli

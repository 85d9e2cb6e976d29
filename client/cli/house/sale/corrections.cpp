// Commands that correct a sale (pause, resume, end) or a lot (the same, and withdraw, reopen, offer and void), and a
// bidder's response to an offer.
#include "client/cli/house/sale/blocking.hpp"
#include "client/cli/house/sale/command.hpp"
#include "client/cli/house/sale/reopening.hpp"
#include "client/cli/house/sale/rows.hpp"
#include "client/cli/terminal/question.hpp"

namespace gavel::cli {
namespace {

bool is_billed(OpenedSale& opened, const std::string& lot) {
  int times = 0;
  for (const auto& invoice : opened.sale.invoices({}).value_or(std::vector<sale::Invoice>{}))
    if (std::ranges::count(invoice.lines, lot, &sale::InvoiceLine::lot) > 0) times += invoice.corrects == 0 ? 1 : -1;
  return times > 0;
}

void tell_of_lot(Context& context, OpenedSale& opened, RequestFor<sale::Done> command) {
  const auto lot = need(opened.sale.call(command)).lot.value();
  context.output().record(lot_row(opened.id(), lot).row, describe_lot(opened.id(), lot));
  if (command.kind != sale::Respond::kKind && is_billed(opened, lot.number))
    std::cerr << "gavel: the lot is already invoiced; to correct the invoice, run: gavel sale bill " << opened.id()
              << '\n';
}

void intervene_in_lot(Context& context, const TypedWords& typed, sale::Action action) {
  const LotAddress address = lot_named(typed["LOT"]);
  constexpr const char* kHowItEnds = "give either --duration or --live to set how the lot ends";
  const bool reopens = action == sale::Action::reopen;
  if (reopens && typed.has("--duration") && typed.has("--live")) fail_with(Exit::usage, kHowItEnds);
  const bool is_timed = action >= sale::Action::reopen && typed.has("--duration");
  const Duration length = is_timed ? typed.duration("--duration") : Duration{};
  auto opened = open_sale(context, address.sale);
  if (reopens && !typed.has("--live")) {
    const bool is_live = need(opened.sale.call(sale::AskStory{address.lot})).lot.terms.is_live();
    if (!is_live && !is_timed) fail_with(Exit::usage, kHowItEnds);
    if (is_live && is_timed)
      std::cerr << "gavel: warning: this is a live lot, but with --duration it closes by the clock\n";
  }
  const WallTime end = is_timed ? need(context.cluster().now()) + length : WallTime{};
  tell_of_lot(context, opened, sale::Intervene{address.lot, action, end, typed["--reason"]});
}

template <sale::Action Action>
void with_lot(Context& context, const TypedWords& typed) {
  intervene_in_lot(context, typed, Action);
}

void reopen_one_or_many(Context& context, const TypedWords& typed) {
  if (LotAddress(typed["LOT"]).lot.empty() || typed.has("--since") || typed.has("--until") || typed.has("--dry-run"))
    return reopen_lots_since(context, typed);
  intervene_in_lot(context, typed, sale::Action::reopen);
}

void intervene_in_whole_sale(Context& context, OpenedSale& opened, const sale::Intervene& command) {
  need(opened.sale.call(command));
  const Row all = sale_row(need(opened.sale.view())).row;
  context.output().record(all, opened.id() + ": " + cell(all["state"]));
}

template <sale::Action Action>
void with_sale(Context& context, const TypedWords& typed) {
  auto opened = open_sale(context, typed["SALE"]);
  intervene_in_whole_sale(context, opened, {{}, Action, {}, typed["--reason"]});
}

void end_sale_lots(Context& context, const TypedWords& typed) {
  auto opened = open_sale(context, typed["SALE"]);
  const bool timed_only = typed.has("--timed");
  confirm(context, timed_only ? "end the timed lots of " + opened.id() + " now, and leave the live lots?"
                              : "end every lot of " + opened.id() + " now, and pass the lots that have not opened?");
  intervene_in_whole_sale(context, opened, {{}, sale::Action::end, {}, typed["--reason"], {}, timed_only});
}

void void_bid(Context& context, const TypedWords& typed) {
  const LotAddress address = lot_named(typed["LOT"]);
  const sale::VoidBid command{address.lot, typed.number("BID"), typed["--reason"]};
  auto opened = open_sale(context, address.sale);
  tell_of_lot(context, opened, command);
}

template <bool Takes>
void respond_to_offer(Context& context, const TypedWords& typed) {
  const LotAddress address = lot_named(typed["LOT"]);
  auto opened = open_sale(context, address.sale);
  if (Takes && needs_confirmation(context)) {
    const sale::LotView lot = need(opened.sale.call(sale::AskStory{address.lot})).lot.view;
    if (lot.offered_to != 0)
      confirm(context, "buy " + opened.id() + "/" + lot.number + " at a hammer price of " + format(lot.price) + "?");
  }
  tell_of_lot(context, opened,
              sale::Respond{address.lot, typed.has("--bidder") ? typed["--bidder"] : own_bidder(context), Takes});
}

}  // namespace

void add_sale_corrections(const SaleGroups& under, Context& context) {
  using sale::Action;
  SaleCommand(under.sale, context, with_sale<Action::pause>, "pause", "Pause a sale and all its lots (clerk or admin)",
              "sale pause winter --reason \"the power is out\"")
      .of_sale()
      .with_reason();
  SaleCommand(under.sale, context, with_sale<Action::resume>, "resume",
              "Resume a sale where it paused (clerk or admin)", "sale resume winter --reason \"the power is back\"")
      .of_sale()
      .with_reason();
  SaleCommand(under.sale, context, end_sale_lots, "end", "Close all lots now; unopened lots stay unsold (admin)",
              "sale end winter --reason \"the hall closes\"\n"
              "sale end gala --timed --reason \"dinner is served\"")
      .of_sale()
      .with_reason()
      .flag("--timed", "End only the timed (silent) lots, and leave the live lots to the clerk");
  const auto of_house = [&](SaleCommand::Run run, const char* name, const char* about, const char* example) {
    return SaleCommand(under.lot, context, run, name, about, example).of_lot().with_reason();
  };
  of_house(void_bid, "void", "Void a bid and recalculate the lot (admin)",
           "lot void winter/12A 7 --reason \"typed 4000 for 400\"")
      .needs("BID", "The bid number, from gavel lot bids");
  of_house(with_lot<Action::pause>, "pause", "Pause a lot (clerk or admin)",
           "lot pause winter/12A --reason \"checking a bid\"");
  of_house(with_lot<Action::resume>, "resume", "Resume a lot where it paused (clerk or admin)",
           "lot resume winter/12A --reason \"cleared up\"");
  of_house(with_lot<Action::end>, "end", "End a lot now, at its current price (admin)",
           "lot end winter/12A --reason \"as announced\"");
  of_house(with_lot<Action::withdraw>, "withdraw", "Withdraw a lot and cancel its bids (admin)",
           "lot withdraw winter/12A --reason \"not genuine\"");
  of_house(reopen_one_or_many, "reopen", "Reopen one or many lots with their valid bids (admin)",
           "lot reopen winter/12A --duration 10m --reason \"a bidder was cut off\"\n"
           "lot reopen winter --since \"2027-06-20 18:00\" --duration 1d --reason outage")
      .takes("--since TIME", "Reopen the sale's unbilled English lots that closed by the clock since then")
      .takes("--until TIME", "With --since, close the first lot at this time")
      .flag("--dry-run", "With --since, only list the lots")
      .takes("--duration TIME", "Keep the lot, or the first of several, open for this long")
      .flag("--live", "Keep the lot open until the clerk sells it (default for a live lot)");
  of_house(with_lot<Action::offer_next>, "offer",
           "Offer a lot to the next bidder at their highest bid, in place of its buyer (admin)",
           "lot offer winter/12A --duration 2d --reason \"the buyer does not pay\"")
      .needs("--duration TIME", "Keep the offer open for this long");
  add_block_commands(under.sale, context);
  SaleCommand(under.lot, context, respond_to_offer<true>, "accept", "Buy a lot that is offered to you",
              "lot accept winter/12A")
      .of_lot()
      .takes("--bidder NAME", "Respond on behalf of this bidder (admin)");
  SaleCommand(under.lot, context, respond_to_offer<false>, "decline", "Decline a lot that is offered to you",
              "lot decline winter/12A")
      .of_lot()
      .takes("--bidder NAME", "Respond on behalf of this bidder (admin)");
}

}  // namespace gavel::cli

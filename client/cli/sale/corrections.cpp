// What the house puts right: sale pause, resume, end; lot pause, resume, end, withdraw, reopen, offer, void.
#include "client/cli/sale/command.hpp"
#include "client/cli/sale/rows.hpp"

namespace gavel::cli {
namespace {

bool is_billed(OpenedSale& opened, const std::string& lot) {
  int times = 0;
  for (const auto& invoice : opened.calls.invoices({}).value_or(std::vector<sale::Invoice>{}))
    if (std::ranges::count(invoice.lines, lot, &sale::InvoiceLine::lot) > 0) times += invoice.corrects == 0 ? 1 : -1;
  return times > 0;
}

void tell_of_lot(Context& context, OpenedSale& opened, const sale::Command& command) {
  const auto lot = need(opened.calls.tell(command)).lot.value();
  context.output().record(lot_row(opened.id(), lot).row, describe_lot(opened.id(), lot));
  if (!std::holds_alternative<sale::Respond>(command) && is_billed(opened, lot.number))
    std::cerr << "gavel: the lot stands on an invoice, which gavel sale bill " << opened.id() << " corrects\n";
}

void intervene_in_lot(Context& context, const TypedWords& typed, sale::Action action) {
  const LotAddress address = lot_named(typed["LOT"]);
  if (action == sale::Action::reopen && typed.has("--for") == typed.has("--live"))
    fail_with(Exit::usage, "say how it ends, by one of --for and --live");
  const bool is_timed = action >= sale::Action::reopen && typed.has("--for");
  const Duration length = is_timed ? typed.duration("--for") : Duration{};
  auto opened = open_sale(context, address.sale);
  const WallTime end = is_timed ? need(context.cluster().now()) + length : WallTime{};
  tell_of_lot(context, opened, sale::Intervene{address.lot, action, end, typed["--reason"]});
}

template <sale::Action Action>
void with_lot(Context& context, const TypedWords& typed) {
  intervene_in_lot(context, typed, Action);
}

template <sale::Action Action>
void with_sale(Context& context, const TypedWords& typed) {
  auto opened = open_sale(context, typed["SALE"]);
  need(opened.calls.tell(sale::Intervene{{}, Action, {}, typed["--reason"]}));
  const Row all = sale_row(need(opened.calls.view())).row;
  context.output().record(all, opened.id() + ": " + cell(all["state"]));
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
  tell_of_lot(context, opened,
              sale::Respond{address.lot, typed.has("--for") ? typed["--for"] : own_bidder(context), Takes});
}

}  // namespace

void add_sale_corrections(const SaleGroups& under, Context& context) {
  using sale::Action;
  SaleCommand(under.sale, context, with_sale<Action::pause>, "pause", "For the house: stop all its clocks",
              "sale pause winter --reason \"the power is out\"")
      .of_sale()
      .with_reason();
  SaleCommand(under.sale, context, with_sale<Action::resume>, "resume",
              "For the house: go on; every lot has the time that it had",
              "sale resume winter --reason \"the power is back\"")
      .of_sale()
      .with_reason();
  SaleCommand(under.sale, context, with_sale<Action::end>, "end",
              "For the house: end all its lots now; those that have not opened are passed",
              "sale end winter --reason \"the hall closes\"")
      .of_sale()
      .with_reason();
  const auto of_house = [&](SaleCommand::Run run, const char* name, const char* about, const char* example) {
    return SaleCommand(under.lot, context, run, name, about, example).of_lot().with_reason();
  };
  of_house(void_bid, "void", "For the house: reckon a lot as if that bid had never been",
           "lot void winter/12A 7 --reason \"typed 4000 for 400\"")
      .needs("BID", "Its ordinal, as gavel lot bids shows it");
  of_house(with_lot<Action::pause>, "pause", "For the house: stop its clock",
           "lot pause winter/12A --reason \"a doubt\"");
  of_house(with_lot<Action::resume>, "resume", "For the house: go on, with the time that it had",
           "lot resume winter/12A --reason \"cleared up\"");
  of_house(with_lot<Action::end>, "end", "For the house: end it now, as it stands",
           "lot end winter/12A --reason \"as announced\"");
  of_house(with_lot<Action::withdraw>, "withdraw", "For the house: take it out of the sale; all its bids lapse",
           "lot withdraw winter/12A --reason \"not genuine\"");
  of_house(with_lot<Action::reopen>, "reopen", "For the house: open it again, with the bids that count",
           "lot reopen winter/12A --for 10m --reason \"a bidder was cut off\"")
      .takes("--for TIME", "How long")
      .flag("--live", "Until the clerk's hammer");
  of_house(with_lot<Action::offer_next>, "offer",
           "For the house: take it from its buyer, and offer it to the next bidder at that bidder's highest bid",
           "lot offer winter/12A --for 2d --reason \"the buyer does not pay\"")
      .needs("--for TIME", "How long the offer stands");
  SaleCommand(under.lot, context, respond_to_offer<true>, "accept", "Buy a lot that is offered to you",
              "lot accept winter/12A")
      .of_lot()
      .takes("--for NAME", "For the house: as that bidder has said");
  SaleCommand(under.lot, context, respond_to_offer<false>, "decline", "Turn down a lot that is offered to you",
              "lot decline winter/12A")
      .of_lot()
      .takes("--for NAME", "For the house: as that bidder has said");
}

}  // namespace gavel::cli

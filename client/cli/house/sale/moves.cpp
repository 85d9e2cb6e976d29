#include "client/cli/house/sale/moves.hpp"

#include <algorithm>
#include <iostream>

#include "client/cli/house/sale/command.hpp"
#include "client/cli/house/sale/preparation.hpp"
#include "client/cli/house/sale/rows.hpp"
#include "client/house/staff/lot_moves.hpp"

namespace gavel::cli {
namespace {

Row lot_move_row(const handover::LotMove& move) {
  const std::string& number = move.to.number.empty() ? move.lot : move.to.number;
  return SaleRow()
      .text("sale", move.sale)
      .text("lot", move.lot)
      .text("to", move.to.sale.empty() ? "shop" : move.to.sale + '/' + number)
      .number("item", move.item)
      .text("state", words_for(move.state))
      .time("time", move.started)
      .text("reason", move.reason)
      .row;
}

void print_lot_moves(Context& context, const staff::LotMoves& moves, const std::string& if_empty) {
  Section section = sale_section("moves", "lot to item state time reason", if_empty);
  for (const handover::LotMove& move : moves) section.rows.push_back(lot_move_row(move));
  context.output().list(section);
}

void move_typed_lots(Context& context, const TypedWords& typed) {
  const LotAddress address(typed["LOT"]);
  if (address.lot.empty() != typed.has("--unsold"))
    fail_with(Exit::usage, "specify either one lot, such as winter/12A, or a sale with --unsold");
  if (!typed.has("TARGET")) fail_with(Exit::usage, "specify the sale that receives the lot");
  if (typed.has("--unsold") && typed.has("--number"))
    fail_with(Exit::usage, "--number applies to one lot, so omit --unsold");
  OpenedSale opened = open_sale(context, address.sale);
  staff::LotMover mover(context.cluster(), opened.sale);
  const auto lots = typed.has("--unsold") ? need(mover.unsold(false)) : std::vector{need(mover.read_lot(address.lot))};
  FileClient files(context.cluster().settings());
  staff::LotMoves moved;
  {
    ProgressLine progress("moving the lots");
    moved = need(mover.move(lots, {typed["TARGET"], typed["--number"]}, files,
                            [&](auto done, auto all) { progress.show(done, all); }));
  }
  print_lot_moves(context, moved, "sale " + opened.id() + " has no unsold lots left");
  if (std::ranges::any_of(lots, [](const sale::LotEntry& lot) { return lot.terms.is_live(); }))
    std::cerr << "gavel: a live lot gets no closing time, and waits for the clerk. To make it a timed lot, run: "
              << "gavel lot correct " << typed["TARGET"] << "/NUMBER --live no\n";
}

void append_typed_lots(Context& context, const TypedWords& typed) {
  const auto numbers = typed_lot_numbers(typed);
  OpenedSale opened = open_sale(context, typed["SALE"]);
  FileClient files(context.cluster().settings());
  staff::LotMoves moved;
  {
    ProgressLine progress("moving the lots");
    moved = need(staff::LotMover(context.cluster(), opened.sale)
                     .append_to(typed["--to"], numbers, typed.has("--keep-numbers"), files,
                                [&](auto done, auto all) { progress.show(done, all); }));
  }
  print_lot_moves(context, moved, {});
}

void recall_typed_lot(Context& context, const TypedWords& typed) {
  const LotAddress address = lot_named(typed["LOT"]);
  OpenedSale opened = open_sale(context, address.sale);
  staff::LotMover mover(context.cluster(), opened.sale);
  // A lot that has left a draft may no longer be in its catalogue. The recall reports that.
  if (const auto lot = mover.read_lot(address.lot); !lot && lot.error().kind != ErrorKind::not_found) need(lot);
  const handover::LotMove move = need(mover.recall(address.lot));
  context.output().record(lot_move_row(move), "lot " + move.lot + " is back in sale " + opened.id());
}

void list_lot_moves(Context& context, const TypedWords& typed) {
  OpenedSale opened = open_sale(context, typed["SALE"]);
  print_lot_moves(context, need(staff::LotMover(context.cluster(), opened.sale).list()),
                  "no lot has left sale " + opened.id());
}

}  // namespace

void add_move_commands(args::Command& app, Context& context) {
  args::Command& lot = *app.find_subcommand("lot");
  SaleCommand(lot, context, move_typed_lots, "move", "Move an unsold lot to another sale (admin)",
              "lot move winter/12A spring --number 40\nlot move winter spring --unsold")
      .of_lot()
      .needs("TARGET", "The ID of the sale that receives the lot")
      .takes("--number NUMBER", "Give the lot this number there (default: its current number)")
      .flag("--unsold", "Move all passed lots. LOT is then the ID of their sale");
  SaleCommand(lot, context, append_typed_lots, "assign", "Move lots to the end of another sale's catalogue (admin)",
              "lot assign stock 4 7 12 --to spring")
      .of_sale()
      .takes_many("NUMBER", "The lots, in the order in which they get their new numbers")
      .needs("--to SALE", "Move them to this sale")
      .flag("--keep-numbers", "Keep each lot's number if it is free there");
  SaleCommand(lot, context, recall_typed_lot, "recall", "Bring a lot back from another sale or from the shop (admin)",
              "lot recall winter/12A")
      .of_lot();
  SaleCommand(*app.find_subcommand("sale"), context, list_lot_moves, "moves",
              "List the lots that moved to another sale or to the shop (admin)", "sale moves winter")
      .of_sale();
}

}  // namespace gavel::cli

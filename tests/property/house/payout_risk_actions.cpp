// Sequences that put a payout at risk, and that single random actions rarely form.
#include "common/wire/ledger/transfers.hpp"
#include "node/house/sale/parties.hpp"
#include "tests/property/house/actions.hpp"
#include "tests/property/house/rules.hpp"

namespace gavel::house {
namespace {

bool correct_paper(World& world, const ledger::CorrectDocument& command) {
  return world.did("staff credit " + (command.amount == 0 ? "all" : euros(command.amount)) + " of " + command.document,
                   world.client.send<ledger::OfficeCommand>(ServiceKind::ledger, command));
}

bool review_payouts(World& world) {
  world.come_to_rest();
  check_payouts(world, read_papers(world), false);
  return true;
}

/// The fee is 5%, or one cent more. Staff undo it in the end, because the last round must pay every consignor.
bool pay_less_bank_fee(World& world) {
  const auto [invoice, settlement] = pick_open_trade(world);
  const bool is_tolerated = world.random.chance(0.7);
  const Amount fee = invoice.total / 20 + (is_tolerated ? 0 : 1);
  if (fee == 0 || fee >= invoice.balance || !transfer(world, invoice, invoice.balance - fee)) return false;
  ledger::WriteOff command{invoice.number, fee, "bank fee"};
  world.did("staff write off " + euros(fee), world.client.send<ledger::Command>(ServiceKind::ledger, command));
  review_payouts(world);
  confirm_payout_runs(world);
  const payouts::PayoutCheck shown = shown_before_payout(world, settlement.number);
  const Amount due = shown.settlement.balance.minor;
  if (shown.warnings.empty() && due > 0 && !transfer(world, settlement, due))
    world.violated(Rule::payout, settlement.number + " cannot be paid out after a bank fee");
  command.undo = true;
  return world.did("staff undo that write-off", world.client.send<ledger::Command>(ServiceKind::ledger, command));
}

bool credit_most_of_lot(World& world) {
  const Paper invoice = pick_open_trade(world).invoice;
  const ledger::Line& line = world.pick(invoice.lines, is_for_object);
  const Amount amount = line.amount * 3 / 4;
  if (world.bids.at(line.amount).reduction > 0 ||
      !correct_paper(world, {invoice.number, {line.lot}, amount, "a forgery"}))
    return false;
  world.bids.at(line.amount).reduction += amount;
  return transfer(world, invoice, invoice.balance - amount) && review_payouts(world);
}

/// Gives the buyer another open invoice, to which a payment could move by mistake.
void bill_storage_fee(World& world, Sale& in, sale::Paddle paddle) {
  if (!in.facts.paddles.contains(paddle)) return;
  const ledger::Party party{.person = in.book().bidder(paddle).person,
                            .account = in.book().bidder(paddle).name,
                            .key = holder_of(in.book(), paddle).key};
  const std::string fee = "storage " + std::to_string(++world.serial);
  const ledger::AddExtra add{{0, in.id(), paddle, party, ledger::LineKind::fee, fee, 2'500}};
  if (!world.did("staff charge " + fee, world.client.send<ledger::OfficeCommand>(ServiceKind::ledger, add))) return;
  world.fees[fee] = {in.facts.paddles.at(paddle), in.id()};
  bill_and_settle(world, in);
}

bool reissue_paid_invoice(World& world) {
  const Paper invoice = pick_open_trade(world).invoice;
  if (!transfer(world, invoice, invoice.balance)) return false;
  bill_storage_fee(world, world.sale_named(invoice.sale), invoice.paddle);
  if (!correct_paper(world, {invoice.number, {}, 0, "wrong address"})) return false;
  for (const ledger::Line& line : invoice.lines)
    if (is_for_object(line)) world.objects.at(line.description).invoice_may_change = true;
  const std::size_t before = read_papers(world).size();
  bill_and_settle(world, world.sale_named(invoice.sale));
  Amount total = 0;
  Amount open = 0;
  for (const Paper& paper : read_papers(world)) {
    if (paper.id <= before || !paper.is_invoice()) continue;
    total += paper.total;
    open += paper.balance;
  }
  if (open > std::max<Amount>(total - invoice.balance, 0))
    world.violated(Rule::payout, "the replacement of " + invoice.number + " loses its payment");
  return true;
}

PayoutFile& run_for(World& world, const Paper& settlement) {
  const payouts::DueSettlement due = shown_before_payout(world, settlement.number).settlement;
  payouts::Payout payout{due.person, {due.name, "12345678"}};
  payout.parts.push_back({due.number, due.balance.minor});
  if (!start_payout_run(world, {payout})) throw NoCandidate();
  return world.payout_files.back();
}

bool bounce_during_run(World& world) {
  const auto [invoice, settlement] = pick_open_trade(world);
  if (!transfer(world, invoice, invoice.balance)) return false;
  const auto is_stopped = [&world, number = settlement.number, run = run_for(world, settlement).run] {
    return std::ranges::any_of(shown_before_payout(world, number, run).warnings, &payouts::LotWarning::since_run);
  };
  if (is_stopped()) world.violated(Rule::payout, "a new run cannot be exported");
  if (!world.did(
          "staff reverse the payment of " + invoice.number,
          world.client.send<ledger::TransferCommand>(ServiceKind::ledger, ledger::ReverseTransfer{invoice.number})))
    return false;
  invoice.human().paid_out += invoice.balance;
  world.bank_moves(-invoice.balance, "Returned " + invoice.number);
  invoice.human().bounced += invoice.balance;
  if (read_papers(world).at(invoice.id - 1).balance > 0 && !is_stopped())
    world.violated(Rule::payout, settlement.number + " is exported after its payment bounced");
  return true;
}

bool pay_cancelled_run(World& world) {
  const Paper settlement = pick_open_trade(world).settlement;
  PayoutFile& first = run_for(world, settlement);
  close_payout_run(world, first, false);
  PayoutFile& second = run_for(world, settlement);
  if (!world.did("the bank pays the cancelled run",
                 world.client.send<payouts::Command>(ServiceKind::ledger, payouts::ConfirmPayoutRun{first.run}))) {
    world.violated(Rule::payout, "staff cannot book a cancelled run that the bank paid");
    return false;
  }
  first.transfers = first.cancelled;
  bank_pays(world, first);
  settlement.human().paid_out += settlement.balance;
  if (shown_before_payout(world, settlement.number, second.run).settlement.balance.minor != 0)
    world.violated(Rule::payout, settlement.number + " is exported a second time");
  ++second.earlier_payouts[settlement.number];
  close_payout_run(world, second, false);
  return true;
}

}  // namespace

OpenTrade pick_open_trade(World& world) {
  const ListedLot sold = world.pick_lot([](const ListedLot& one) { return one.is(sale::State::sold); });
  const std::string lot = sold.number();  // NOLINT(performance-unnecessary-copy-initialization): the sale can reload.
  world.come_to_rest();
  if (sold.in->is_archived()) throw NoCandidate();
  bill_and_settle(world, *sold.in);
  OpenTrade trade;
  for (const Paper& paper : read_papers(world))
    for (const ledger::Line& line : paper.lines)
      if (paper.sale == sold.in->id() && is_for_object(line) && line.lot == lot)
        (is_for_consignor(paper.kind) ? trade.settlement : trade.invoice) = paper;
  if (trade.invoice.balance <= 0 || !trade.invoice.payments.empty() || trade.settlement.balance <= 0)
    throw NoCandidate();
  return trade;
}

Actions payout_risk_actions() {
  return {{"review the payouts", 3, review_payouts},
          {"pay less a bank fee", 2, pay_less_bank_fee},
          {"credit most of a lot", 1, credit_most_of_lot},
          {"reissue a paid invoice", 2, reissue_paid_invoice},
          {"bounce a payment during a run", 2, bounce_during_run},
          {"pay a cancelled run", 2, pay_cancelled_run}};
}

}  // namespace gavel::house

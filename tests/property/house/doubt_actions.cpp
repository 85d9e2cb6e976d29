// Doubtful commands that the other actions do not send. Staff sometimes back down when they see the doubt.
#include "common/wire/ledger/transfers.hpp"
#include "common/wire/services/refusals.hpp"
#include "tests/property/house/actions.hpp"

namespace gavel::house {
namespace {

/// The next command must raise this doubt.
void expect_doubt(World& world, const std::string& code, double backs_down) {
  world.doubts.foreseen.insert(code);
  world.doubts.backs_down = world.random.chance(backs_down);
}

Paper pick_open_invoice(World& world) {
  Papers papers = read_papers(world);
  return std::move(
      world.pick(papers, [](const Paper& one) { return one.is_invoice() && !one.sale.empty() && one.balance > 300; }));
}

bool repeat_payment(World& world) {
  const Paper invoice = pick_open_invoice(world);
  const ledger::RecordPayment command{invoice.number, world.random.between(1, invoice.balance / 2)};
  for (const bool is_repeat : {false, true}) {
    if (is_repeat) expect_doubt(world, "payment_repeated", 0.3);
    if (!world.did(
            invoice.human().name + " pays " + euros(command.amount) + " for " + invoice.number + ", without a key",
            world.client.send<ledger::Command>(ServiceKind::ledger, command)))
      return false;
    invoice.human().paid[invoice.sale] += command.amount;
    world.bank_moves(command.amount, invoice.number);
  }
  return true;
}

bool repeat_write_off(World& world) {
  const ledger::WriteOff command{pick_open_invoice(world).number, world.random.between(1, 150), "bank charges"};
  const auto send = [&] {
    return world.did("staff write off " + euros(command.amount) + " of " + command.document + ", without a key",
                     world.client.send<ledger::Command>(ServiceKind::ledger, command));
  };
  if (!send()) return false;
  expect_doubt(world, "entry_repeated", 0.3);
  return send();
}

bool mistype_price(World& world) {
  const ListedLot listed = world.pick_lot([](const ListedLot& one) { return !one.is(sale::State::open); });
  const sale::Paddle paddle = world.pick(listed.in->facts.paddles).first;
  const sale::EnterResults command{{{listed.number(), paddle, 1'000'000'000}}, "the auctioneer's sheet", true, true};
  expect_doubt(world, "unusual_amount", 1);
  const Response response = world.client.send<sale::Command>(listed.in->group, command);
  world.did("staff mistype the price of " + listed.text(), response);
  return wire::refusal_code_in(response.bytes) == "unusual_amount";
}

/// Staff take back an advance that no settlement deducts, so that the documents show all money that has moved.
bool record_advance(World& world) {
  world.come_to_rest();
  const ListedLot sold = world.pick_lot(
      [](const ListedLot& one) { return one.is(sale::State::sold) && one.object->owner->root()->record != 0; });
  const Identity& consignor = *sold.object->owner->root();
  const ledger::RecordAdvance command{.person = consignor.record,
                                      .amount = {world.random.between(1, 3'000), {}},
                                      .method = ledger::Method::cash,
                                      .reference = "till " + std::to_string(++world.serial)};
  const auto send = [&world](const std::string& text, wire::MessageRef<ledger::TransferCommand> one) {
    return world.did(text, world.client.send<ledger::TransferCommand>(ServiceKind::ledger, one));
  };
  if (!send("staff advance " + format(command.amount) + " to " + consignor.text(), command)) return false;
  expect_doubt(world, "entry_repeated", 1);
  send("a colleague records it too", command);
  bill_and_settle(world, *sold.in);
  const auto pending = world.client.ask<ledger::TransferQuestion>(ServiceKind::ledger, ledger::AskAdvances{})
                           .as<ledger::Advances, ledger::TransferAnswer>()
                           .advances;
  for (const ledger::Advance& one : pending) send("staff take the advance back", ledger::RemoveAdvance{one.id});
  if (pending.empty()) consignor.human->paid_out += command.amount.minor;
  return pending.empty();
}

}  // namespace

void pay_out_under_debit(World& world, const Paper& settlement) {
  const ledger::RecordPayment command{.document = settlement.number,
                                      .amount = 1,
                                      .method = ledger::Method::cash,
                                      .reference = "till " + std::to_string(++world.serial)};
  expect_doubt(world, "open_debit", 0.5);
  if (world.did("staff pay out a part of " + settlement.number + " under the debit",
                world.client.send<ledger::Command>(ServiceKind::ledger, command)))
    settlement.human().paid_out += command.amount;
}

void hand_over_under_debit(World& world, const Paper& invoice) {
  expect_doubt(world, "payment_debited", 0.5);
  const ledger::MarkLots command{.sale = invoice.sale,
                                 .lots = {world.pick(invoice.lines, is_for_object).lot},
                                 .state = ledger::Handover::collected,
                                 .allow_unpaid = true};
  world.did("staff hand over lot " + command.lots.front() + " of " + invoice.number + " under the debit",
            world.client.send<ledger::OfficeCommand>(ServiceKind::ledger, command));
}

void type_imported_payment(World& world, const Paper& invoice, Amount amount) {
  expect_doubt(world, "already_imported", 1);
  const ledger::RecordPayment command{.document = invoice.number,
                                      .amount = amount,
                                      .allow_excess = true,
                                      .idempotency_key = "key-" + std::to_string(++world.serial)};
  world.did("staff type the imported payment", world.client.send<ledger::Command>(ServiceKind::ledger, command));
}

Actions doubt_actions() {
  return {{"repeat a payment", 2, repeat_payment},
          {"repeat a write-off", 1, repeat_write_off},
          {"mistype a price", 1, mistype_price},
          {"record an advance", 3, record_advance}};
}

}  // namespace gavel::house

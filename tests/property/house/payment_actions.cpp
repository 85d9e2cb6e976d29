// Payments, payouts, refunds and disputes. Staff ask for refunds without checking what is left.
#include "tests/property/house/actions.hpp"
#include "tests/property/house/closing.hpp"

namespace gavel::house {
namespace {

/// Sometimes sends the command twice, as a script does after a timeout.
template <class Family, class Command>
Response send_with_key(World& world, Command command) {
  if (has(world.options.level, Feature::ledger_corrections))
    command.idempotency_key = "key-" + std::to_string(++world.serial);
  Response response = world.client.send<Family>(ServiceKind::ledger, command);
  if (!command.idempotency_key.empty() && world.random.chance(0.2))
    world.client.send<Family>(ServiceKind::ledger, command);
  return response;
}

template <class Command>
Response send_with_key_and_date(World& world, Command command) {
  return with_typed_date(world, [&](WallTime date) {
    command.date = date;
    return send_with_key<ledger::Command>(world, command);
  });
}

Paper pick_paper(World& world, bool (*fits)(const Paper&)) {
  Papers papers = read_papers(world);
  return std::move(world.pick(papers, fits));
}

bool pay_by_bank(World& world) {
  const Paper invoice = pick_paper(world, [](const Paper& one) { return one.is_invoice() && one.balance > 0; });
  const bool is_exact = invoice.sale.empty() || world.random.chance(0.6);
  return transfer(world, invoice, is_exact ? invoice.balance : world.random.between(1, 2 * invoice.balance));
}

/// Sometimes a visitor enters the number of another person's invoice.
bool pay_by_card(World& world) {
  const Paper invoice = pick_paper(world, [](const Paper& one) { return one.position != 0 && one.balance > 0; });
  const Human& payer =
      invoice.human().account != nullptr && world.random.chance(0.9) ? invoice.human() : world.pick(world.humans);
  const Login login = world.log_in(payer);
  Group& at = world.sale_named(invoice.sale).group;
  if (!world.did(payer.account->text() + " pays " + invoice.number + " by card",
                 world.client.await(at, world.client.to_sale(at, sale::Pay{invoice.position, login.account}, &login))))
    return false;
  if (&payer != &invoice.human())
    world.violated(Rule::person, payer.name + " is charged for the invoice of " + invoice.human().name);
  return true;
}

bool pay_out(World& world) {
  const Paper settlement = pick_paper(world, [](const Paper& one) { return one.is_settlement() && one.balance != 0; });
  return transfer(world, settlement, settlement.balance);
}

Amount amount_to_refund(World& world, const Paper& invoice) {
  const Amount paid = std::abs(invoice.payments.front().amount);
  return world.random.chance(0.6) ? paid : world.random.between(1, paid);
}

bool refund_by_bank(World& world) {
  const Paper invoice = pick_paper(world, [](const Paper& one) { return one.is_invoice() && !one.payments.empty(); });
  return transfer(world, invoice, -amount_to_refund(world, invoice));
}

bool refund_to_card(World& world) {
  const Paper invoice = pick_paper(world, [](const Paper& one) {
    return one.is_invoice() && !one.payments.empty() && one.payments.front().method != ledger::Method::bank &&
           !one.payments.front().is_write_off();
  });
  const Amount amount = amount_to_refund(world, invoice);
  return world.did("staff refund " + euros(amount) + " of " + invoice.number + " to the card",
                   send_with_key<cards::Command>(world, cards::RefundCard{invoice.number, amount}));
}

bool write_off(World& world) {
  const Paper paper = pick_paper(world, [](const Paper& one) { return one.balance != 0; });
  const Amount amount = std::min<Amount>(std::abs(paper.balance), 150);
  return world.did("staff write off " + euros(amount) + " of " + paper.number,
                   send_with_key_and_date(world, ledger::WriteOff{paper.number, amount, "bank charges"}));
}

template <payment::Incident kIncident>
bool bank_reports(World& world) {
  const auto entries = world.cluster.card_payments();
  const payment::Entry& entry = world.pick(entries, [](const payment::Entry& one) {
    if (kIncident == payment::Incident::fail_refund) return !one.details.refunds.empty();
    return one.details.disputes.empty() == (kIncident == payment::Incident::dispute);
  });
  const auto result =
      std::get<payment::FaultsSet>(world.cluster.call_provider(payment::Simulate{entry.key, kIncident}));
  return world.did("the bank reports '" + std::string(payment::kIncidentNames[static_cast<std::size_t>(kIncident)]) +
                       "' for " + entry.key,
                   {{}, result.message});
}

}  // namespace

bool transfer(World& world, const Paper& paper, Amount amount) {
  const ledger::RecordPayment command{.document = paper.number,
                                      .amount = std::abs(amount),
                                      .refund = amount<0, .allow_excess = amount> 0 && amount > paper.balance};
  Human& human = paper.human();
  if (!world.did(human.name + (paper.is_invoice() == (amount > 0) ? " pays " : " receives ") + euros(command.amount) +
                     " for " + paper.number,
                 send_with_key_and_date(world, command)))
    return false;
  (paper.is_invoice() ? human.paid[paper.sale] : human.paid_out) += amount;
  world.bank_moves(paper.is_invoice() ? amount : -amount, paper.number);
  return true;
}

Actions payment_actions() {
  using payment::Incident;
  return {{"pay by bank", 3, pay_by_bank},
          {"pay by card", 5, pay_by_card},
          {"pay out", 2, pay_out},
          {"refund by bank", 2, refund_by_bank},
          {"refund to a card", 3, refund_to_card},
          {"write off", 1, write_off},
          {"dispute", 2, bank_reports<Incident::dispute>},
          {"win a dispute", 1, bank_reports<Incident::win_dispute>},
          {"lose a dispute", 2, bank_reports<Incident::lose_dispute>},
          {"fail a refund", 2, bank_reports<Incident::fail_refund>}};
}

}  // namespace gavel::house

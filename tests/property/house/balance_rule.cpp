// Every balance can be brought to zero by documented commands.
#include "tests/property/house/actions.hpp"
#include "tests/property/house/rules.hpp"

namespace gavel::house {
namespace {

/// A refund can depend on the payment of another invoice, so money comes in first.
void clear_documents(World& world, ledger::DocumentKind kind) {
  const Papers papers = read_papers(world);
  for (const Amount sign : {1, -1})
    for (const Paper& paper : papers)
      if (paper.kind == kind && sign * paper.balance > 0 && !transfer(world, paper, paper.balance))
        world.violated(Rule::balance, "staff cannot clear the balance of " + paper.number);
}

}  // namespace

void clear_balances(World& world) {
  confirm_payout_runs(world);
  for (const payment::Entry& card : world.cluster.card_payments())
    if (std::ranges::count(card.details.disputes, payment::DisputeState::open, &payment::DisputeStatus::state) > 0)
      world.cluster.call_provider(payment::Simulate{
          card.key, world.random.chance(0.5) ? payment::Incident::win_dispute : payment::Incident::lose_dispute});
  world.come_to_rest();
  clear_documents(world, ledger::DocumentKind::invoice);
  if (settle_shop(world)) world.come_to_rest();
  clear_documents(world, ledger::DocumentKind::settlement);
}

void check_balances(World& world, const Papers& papers) {
  for (const Paper& paper : papers) {
    Amount left = paper.total;
    for (const ledger::Payment& one : paper.payments) left -= one.amount;
    if (left != 0 || paper.balance != 0)
      world.violated(Rule::balance, paper.number + " shows a balance of " + euros(paper.balance) +
                                        ", and its lines and payments leave " + euros(left));
  }
  const Response refused = world.client.ask<ledger::Question>(ServiceKind::ledger, ledger::AskUnbalanced{});
  for (const std::string& refusal : refused.as<ledger::Unbalanced, ledger::Answer>().refusals)
    world.violated(Rule::balance, refusal);
}

}  // namespace gavel::house

// Leader changes, stalled jobs, and backups and restores of a sale.
#include "tests/property/house/actions.hpp"

namespace gavel::house {
namespace {

bool replace_leader(World& world) {
  Group& group = world.pick(world.cluster.groups());
  world.narrate(group.name + " gets a new leader");
  if (world.options.reloads && !group.machine->reload()) throw std::runtime_error("a snapshot changes " + group.name);
  Cluster::change_leader(group);
  return true;
}

bool stall_jobs(World& world) {
  Group& group =
      world.random.chance(0.4) ? world.cluster.group(ServiceKind::people) : world.pick(world.cluster.groups());
  group.stalled_for = world.random.between(5, 25);
  world.narrate("the jobs of " + group.name + " stall for " + std::to_string(group.stalled_for) + " turns");
  return true;
}

bool back_up_sale(World& world) {
  back_up(world, world.pick_sale());
  return true;
}

/// The sale loses what happened in it since its backup. Money, documents and moved objects stay where they are.
bool restore_sale(World& world) {
  Sale& in = world.pick(world.sales, [](const Sale& one) { return !one.backup.empty() && !one.is_archived(); });
  world.narrate("an operator restores " + in.id());
  std::map<Object*, Amount> sold_before;
  for (const ListedLot& listed : world.lots())
    if (listed.in == &in && listed.is(sale::State::sold)) sold_before[listed.object] = listed.lot->record().price;
  world.cluster.restore(in.group, in.backup);
  in.restored_in_round = world.round;
  const SaleFacts lost = std::exchange(in.facts, in.backed_up);

  for (const ListedLot& listed : world.lots())
    if (listed.in == &in && listed.is(sale::State::sold) && sold_before[listed.object] == listed.lot->record().price)
      sold_before.erase(listed.object);
  for (const auto& [object, price] : sold_before) object->result_changed();
  for (Object* object : lost.donated) object->donated = in.facts.donated.contains(object);
  for (Identity* typed : lost.confirmed)
    if (!in.facts.confirmed.contains(typed)) typed->joined = nullptr;
  for (const auto& [paddle, holder] : in.facts.paddles)
    holder->may_be_account_again |= holder->unlinked_account != nullptr && holder->root()->asked_for_deletion;
  for (auto& [title, fee] : world.fees) fee.may_lapse = fee.may_lapse || fee.sale == in.id();
  for (AgreedTerm& term : world.terms)
    if (term.sale == in.id() && lost.confirmed.contains(term.with) && term.with->joined == nullptr)
      term.may_lapse = true;
  // Staff would otherwise act on the former sellers and links, which the sale shows until its jobs have run.
  if (in.lacks_corrections) world.come_to_rest();
  return true;
}

}  // namespace

void back_up(World& world, Sale& in) {
  in.backup = *in.group.machine->as_sale()->snapshot().joined();
  in.backed_up = in.facts;
  world.narrate("an operator backs up " + in.id());
}

Actions operator_actions() {
  return {{"change a leader", 4, replace_leader},
          {"stall jobs", 2, stall_jobs},
          {"back up", 5, back_up_sale},
          {"restore", 2, restore_sale}};
}

}  // namespace gavel::house

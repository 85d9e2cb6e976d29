// Staff correct a lot's seller, or take an account from its record. All jobs finish before and after, so that the model
// knows which documents were issued under the mistake.
#include "common/house/sale/parties.hpp"
#include "tests/property/house/actions.hpp"
#include "tests/property/house/rules.hpp"

namespace gavel::house {
namespace {

bool is_in_shop(const ListedLot& listed) {
  const auto* departure = sale::departure_of(listed.in->book().record().moves.departures, listed.number());
  return departure != nullptr && departure->move.to.sale.empty();
}

bool enter_real_owner(World& world, const ListedLot& listed) {
  Sale& in = *listed.in;
  Object& object = *listed.object;
  Identity& owner = seller_meant(world, in, world.pick_party(in));
  if (owner.human == object.owner->human) throw NoCandidate();
  sale::LotTerms terms = listed.lot->terms();
  terms.seller = owner.name;
  if (!world.did("staff correct the seller of " + listed.text() + " to " + owner.text(),
                 world.client.to_sale(in.group, sale::PutLot{terms, "wrong consignor"})))
    return false;
  in.facts.sellers[sale::folded_seller(owner.name)] = &owner;
  object.mistaken_owners.emplace(read_papers(world).size(), object.owner);
  for (const ListedLot& other : world.lots())
    if (other.object == &object && other.text() != listed.text())
      object.uncorrected_sellers.try_emplace({other.text(), other.lot->terms().seller}, object.owner);
  std::erase_if(object.uncorrected_sellers, [&listed](const auto& one) { return one.first.first == listed.text(); });
  object.owner = &owner;
  object.settlement_may_change = true;
  world.come_to_rest();
  return true;
}

bool correct_seller(World& world) {
  world.come_to_rest();
  const ListedLot listed = world.pick_lot([](const ListedLot& one) { return !one.object->has_moved; });
  if (!enter_real_owner(world, listed)) return false;
  back_up(world, *listed.in);  // A restore would lose this correction, like any other edit of the catalogue.
  return true;
}

/// No backup follows, because the ledger keeps this correction.
bool correct_seller_in_shop(World& world) {
  const auto fits = [](const ListedLot& one) {
    return is_in_shop(one) && one.object->first_sale == one.in->id() && !one.object->needs_new_match;
  };
  world.pick_lot(fits);  // Without a candidate, the jobs keep racing.
  world.come_to_rest();
  const ListedLot listed = world.pick_lot(fits);
  if (!enter_real_owner(world, listed)) return false;
  listed.in->lacks_corrections = true;
  for (const Paper& paper : read_papers(world))
    if (paper.is_settlement() && paper.sale.empty() &&
        std::ranges::count(paper.lines, listed.object->title, &ledger::Line::description) > 0)
      world.did("staff cancel " + paper.number,
                world.client.send<ledger::OfficeCommand>(
                    ServiceKind::ledger, ledger::CorrectDocument{paper.number, {}, 0, "wrong consignor"}));
  return true;
}

/// What the account did in sales stays with the person, and the account starts again without details.
bool unlink_account(World& world) {
  Human& human = world.pick(world.humans, [](const Human& one) { return one.account && one.account->joined; });
  world.come_to_rest();
  world.log_in(human);  // The account must still exist.
  Identity& former = *human.account;
  const Identity& record = *former.root();
  if (!world.did("staff unlink " + former.text() + " from " + record.name,
                 world.client.send<people::Command>(ServiceKind::people, people::LinkAccount{record.record, {}})))
    return false;
  human.account = &world.identities.emplace_back(Identity{&human, PartyKind::account, former.name});
  former.unlinked_account = human.account;
  former.kind = PartyKind::person;
  former.name = record.name;
  former.record = record.record;
  for (Sale& in : world.sales) in.lacks_corrections = true;
  world.come_to_rest();

  const Papers papers = read_papers(world);
  const std::set<std::string> seen = documents_seen_by(world, papers, human, world.log_in(human));
  for (const Paper& paper : papers)
    if (!paper.sale.empty() && seen.contains(paper.number))
      world.violated(Rule::person, human.account->text() + " still has " + paper.number + " after the unlink");
  return true;
}

}  // namespace

Actions correction_actions() {
  return {{"correct a seller", 1, correct_seller},
          {"correct a seller in the shop", 3, correct_seller_in_shop},
          {"unlink", 2, unlink_account}};
}

}  // namespace gavel::house

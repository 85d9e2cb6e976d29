// Consigning, selling, correcting and moving lots. Staff also try what the house must refuse, such as reopening a lot
// that has moved.
#include "common/house/sale/parties.hpp"
#include "node/house/sale/parties.hpp"
#include "tests/property/house/actions.hpp"

namespace gavel::house {
namespace {

using sale::State;

bool consign(World& world) {
  Sale& in = world.pick_sale();
  Identity& owner = seller_meant(world, in, world.pick_party(in));
  sale::LotTerms terms;
  terms.number = std::to_string(++world.serial);
  terms.title = "vase " + terms.number;
  terms.seller = owner.name;
  terms.start_price = {1'000, {}};
  const bool is_margin = world.random.chance(0.25);
  if (is_margin) terms.billing.tax_treatment = "margin";
  if (!world.did(owner.text() + " consigns " + terms.title + " to " + in.id(),
                 world.client.to_sale(in.group, sale::PutLot{terms, {}})))
    return false;
  in.facts.sellers[sale::folded_seller(owner.name)] = &owner;
  world.objects[terms.title] = {terms.title, &owner, in.id(), is_margin ? "margin" : in.book().terms().tax_treatment};
  return true;
}

bool intervene(World& world, const ListedLot& listed, sale::Action action, const std::string& verb) {
  const sale::Intervene command{listed.number(), action, world.cluster.time() + 24h, "decided by staff"};
  if (!world.did("staff " + verb + ' ' + listed.text(), world.client.to_sale(listed.in->group, command))) return false;
  listed.object->result_changed();
  return true;
}

/// A visitor bids under their login, or staff bid for the holder of a paddle.
bool place_bid(World& world, const ListedLot& listed) {
  Sale& in = *listed.in;
  const auto [paddle, holder] = world.pick(in.facts.paddles);
  const Identity* account = holder->human->account;
  auto login = world.client.log_in(account != nullptr && world.random.chance(0.3) ? account->name : "");
  const Amount amount = 10'000 + 700 * std::ssize(world.bids);
  const sale::Bid command{listed.number(), login ? login->account : in.book().bidder(paddle).name, {amount, {}}};
  const Response response = world.client.to_sale(in.group, command, login ? &*login : nullptr);
  if (!world.did((login ? account : holder)->text() + " bids " + euros(amount) + " on " + listed.text(), response))
    return false;

  Identity* bidder = in.facts.paddles.at(listed.lot->standing().leader);
  world.bids[amount] = {bidder, listed.object};
  if (bidder->human != holder->human) world.violated(Rule::person, "the bid counts for " + bidder->text());
  Identity& owner = *listed.object->owner;
  const bool sale_knows = in.restored_in_round != world.round && !listed.object->needs_new_match;
  const bool is_gift = listed.object->donated && has(world.options.level, Feature::gala_corrections);
  if (sale_knows && !is_gift && bidder->root_before(world.round) == owner.root_before(world.round))
    world.violated(Rule::object, owner.text() + " bid on their own lot");
  return true;
}

bool auction_lot(World& world) {
  const ListedLot listed = world.pick_lot([](const ListedLot& one) { return !has_ended(one.lot->state()); });
  if (listed.is(State::planned))
    world.did("staff open the planned lots of " + listed.in->id(),
              world.client.to_sale(listed.in->group, sale::Schedule{{}, {}, {}, 24h}));
  for (auto left = world.random.between(0, 3); left > 0; --left) place_bid(world, listed);
  return world.random.chance(0.9) && intervene(world, listed, sale::Action::end, "close") && listed.is(State::sold);
}

bool reopen_lot(World& world) {
  const ListedLot listed = world.pick_lot([](const ListedLot& one) { return has_ended(one.lot->state()); });
  return intervene(world, listed, sale::Action::reopen, "reopen");
}

bool withdraw_lot(World& world) {
  const ListedLot listed = world.pick_lot([](const ListedLot& one) { return !one.is(State::withdrawn); });
  return intervene(world, listed, sale::Action::withdraw, "withdraw");
}

bool void_bid(World& world) {
  const ListedLot listed = world.pick_lot([](const ListedLot& one) { return one.lot->standing().offer != 0; });
  const sale::VoidBid command{listed.number(), listed.lot->standing().offer, "bid by mistake"};
  if (!world.did("staff void the high bid on " + listed.text(), world.client.to_sale(listed.in->group, command)))
    return false;
  listed.object->result_changed();
  return true;
}

bool cancel_sale(World& world) {
  const ListedLot listed = world.pick_lot([](const ListedLot& one) { return one.is(State::sold); });
  const Amount price = listed.lot->record().price;
  if (!world.did("staff cancel the sale of " + listed.text(),
                 world.client.to_sale(listed.in->group, sale::CancelSale{listed.number(), "returned"})))
    return false;
  listed.in->facts.cancelled_bids.insert(price);
  listed.object->result_changed();
  return true;
}

bool donate_proceeds(World& world) {
  const ListedLot listed =
      world.pick_lot([](const ListedLot& one) { return one.is(State::sold) && !one.object->has_moved; });
  sale::LotTerms terms = listed.lot->terms();
  terms.billing.ownership = sale::Ownership::donated;
  if (!world.did("the owner donates " + listed.text(),
                 world.client.to_sale(listed.in->group, sale::PutLot{terms, "donated"})))
    return false;
  listed.object->donated = listed.object->settlement_may_change = true;
  listed.in->facts.donated.insert(listed.object);
  return true;
}

// Moves.

ListedLot pick_lot_to_move(World& world) {
  const bool is_careless = world.random.chance(0.15);
  return world.pick_lot([is_careless](const ListedLot& one) {
    return !one.object->donated && (is_careless || (!one.is(State::sold) && !one.is(State::open)));
  });
}

bool record_move(World& world, const ListedLot& listed, const std::string& where, const Response& response) {
  if (!world.did("staff move " + listed.text() + " to " + where, response)) return false;
  listed.object->has_moved = true;
  return true;
}

bool move_to_sale(World& world) {
  const ListedLot listed = pick_lot_to_move(world);
  const Sale& target = world.pick(world.sales, [&listed](const Sale& one) { return &one != listed.in; });
  const handover::MoveLots command{{listed.number()},
                                   {target.id(), world.random.chance(0.5) ? "" : std::to_string(++world.serial)}};
  if (!record_move(world, listed, target.id(), world.client.send<handover::Command>(listed.in->group, command)))
    return false;
  listed.object->needs_new_match = listed.object->owner->kind == PartyKind::name;
  return true;
}

bool move_to_shop(World& world) {
  const ListedLot listed = pick_lot_to_move(world);
  const handover::MoveLots command{{listed.number()}, {.price = 9'999, .lister = "admin"}};
  return record_move(world, listed, "the shop", world.client.send<handover::Command>(listed.in->group, command));
}

/// Clients of version 1.1.0 send this to the shop, and nothing to the sale.
bool list_in_shop(World& world) {
  const ListedLot listed =
      world.pick_lot([](const ListedLot& one) { return one.is(State::passed) && !one.object->donated; });
  const products::ListLot command{shop_admin(), listed.in->id(), listed.number(), listed.object->title,
                                  "",           "Vases",         {8'888, {}}};
  return record_move(world, listed, "the shop with an old client",
                     world.client.send<products::Command>(ServiceKind::products, command));
}

bool recall_lot(World& world) {
  const ListedLot listed =
      world.pick_lot([](const ListedLot& one) { return one.object->has_moved && has_ended(one.lot->state()); });
  return world.did("staff recall " + listed.text(),
                   world.client.send<handover::Command>(listed.in->group, handover::RecallLot{listed.number()}));
}

}  // namespace

Identity& seller_meant(World& world, Sale& in, Identity& party) {
  if (party.record != 0) return party;
  const std::string name = sale::folded_seller(party.name);
  if (const auto known = in.facts.sellers.find(name); known != in.facts.sellers.end()) return *known->second;
  const bool came_with_a_move = std::ranges::any_of(parties_of(in.book()), [&name](const SaleParty& one) {
    return one.paddle == 0 && sale::folded_seller(one.name) == name;
  });
  if (came_with_a_move || people::id_in(name) != 0) throw NoCandidate();
  for (const Human& human : world.humans) {
    if (human.account == nullptr || human.account->name != party.name) continue;
    world.log_in(human);  // The account must still exist.
    return *human.account;
  }
  return party;
}

Actions lot_actions() {
  return {{"consign", 6, consign},
          {"sell", 12, auction_lot},
          {"reopen", 3, reopen_lot},
          {"withdraw", 1, withdraw_lot},
          {"void", 2, void_bid},
          {"cancel a sale", 2, cancel_sale},
          {"donate", 1, donate_proceeds},
          {"move to a sale", 4, move_to_sale},
          {"move to the shop", 2, move_to_shop},
          {"list with an old client", 1, list_in_shop},
          {"recall", 2, recall_lot}};
}

}  // namespace gavel::house

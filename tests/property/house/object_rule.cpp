// An object has at most one buyer, and its owner is owed the proceeds.
#include "tests/property/house/rules.hpp"

namespace gavel::house {
namespace {

/// Where each object is sold or on offer.
class Whereabouts {
 public:
  explicit Whereabouts(World& world) : world_(world) {}

  void add(const std::string& title, const std::string& place) {
    if (const auto [first, is_new] = places_.emplace(title, place); !is_new)
      world_.violated(Rule::object, title + " is both " + first->second + " and " + place);
  }
  void add(const ListedLot& listed) {
    if (!listed.is(sale::State::passed) && !listed.is(sale::State::withdrawn))
      add(listed.object->title, std::string(words_for(listed.lot->state())) + " in " + listed.in->id());
  }

 private:
  World& world_;
  std::map<std::string, std::string> places_;
};

void check_single_buyer(World& world, const Papers& papers) {
  Whereabouts places(world);
  for (const ListedLot& listed : world.lots()) places.add(listed);
  for (const products::ShopItem& item : world.shop_items())
    for (std::uint64_t unit = 0; unit < item.units; ++unit) places.add(item.name, "in stock in the shop");
  for (const Paper& paper : papers)
    if (paper.is_invoice() && paper.sale.empty() && paper.total != 0)
      places.add(paper.lines.front().description, "sold with " + paper.number);
}

void check_proceeds(World& world, const Papers& papers) {
  std::map<std::string, Amount> fetched;
  std::map<std::string, Amount> settled;
  std::map<std::string, Amount> misdirected;
  std::set<std::string> contested;  // The shop settles nothing while the buyer's payment is in doubt.
  for (const ListedLot& listed : world.lots())
    if (listed.is(sale::State::sold)) fetched[listed.object->title] += listed.lot->record().price;
  for (const Paper& paper : papers) {
    for (const ledger::Line& line : paper.lines) {
      if (line.kind == ledger::LineKind::lot && is_for_consignor(paper.kind))
        (&paper.human() == world.objects.at(line.description).owner->human ? settled : misdirected)[line.description] +=
            line.amount;
      if (line.kind != ledger::LineKind::goods) continue;
      fetched[line.description] += line.amount;
      if (paper.balance > 0) contested.insert(line.description);
    }
  }
  for (const payment::Entry& card : world.cluster.card_payments())
    if (world.orders.contains(card.key) &&
        std::ranges::count(card.details.disputes, payment::DisputeState::open, &payment::DisputeStatus::state) > 0)
      contested.insert(world.orders.at(card.key).object->title);

  for (const auto& [title, object] : world.objects) {
    if (misdirected[title] != 0) world.violated(Rule::object, title + " is still settled with its former seller");
    const Amount owed = object.owner == nullptr || object.donated ? 0 : fetched[title];
    if (settled[title] != owed && (settled[title] != 0 || !contested.contains(title)))
      world.violated(Rule::object, "the owner of " + title + " is owed " + euros(owed) +
                                       " before commission, but is settled for " + euros(settled[title]));
  }
}

void check_commission(World& world, const Paper& settlement, const ledger::Line& line) {
  const Object& object = world.objects.at(line.description);
  if (object.first_sale.empty()) return;
  const Identity* owner = object.owner_on(settlement.id);
  const std::string from = settlement.sale.empty() ? line.lot.substr(0, line.lot.find('/')) : settlement.sale;
  bool may_be_agreed = false;
  bool must_be_agreed = false;
  for (const AgreedTerm& term : world.terms) {
    if (term.is_export || term.with->human != owner->human || term.since > settlement.issued) continue;
    may_be_agreed = true;
    if (term.with == owner && term.sale == from && !term.may_lapse && !object.needs_new_match) must_be_agreed = true;
  }
  const auto is_at = [&line](Amount rate) {
    return -line.premium == (line.amount * rate + sale::kWhole / 2) / sale::kWhole;
  };
  const bool is_usual = is_at(kUsualCommission) || std::ranges::any_of(owner->human->standing_rates, is_at);
  if (is_at(owner->human->commission) ? !may_be_agreed : must_be_agreed || !is_usual)
    world.violated(Rule::object, settlement.number + " has the wrong commission for " + object.title);
}

}  // namespace

void check_single_offer(World& world) {
  Whereabouts places(world);
  // A restored sale shows its old lots until the ledger has told it which have moved.
  for (const ListedLot& listed : world.lots())
    if (listed.object->has_moved && listed.in->restored_in_round != world.round) places.add(listed);
}

void check_objects(World& world, const Papers& papers) {
  check_single_buyer(world, papers);
  check_proceeds(world, papers);
  for (const Paper& paper : papers)
    for (const ledger::Line& line : paper.lines)
      if (paper.is_settlement() && is_for_object(line)) check_commission(world, paper, line);
}

}  // namespace gavel::house

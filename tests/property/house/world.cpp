#include "tests/property/house/world.hpp"

#include <array>

#include "common/house/sale/parties.hpp"
#include "tests/property/house/compared_ledger.hpp"
#include "tests/property/house/rules.hpp"

namespace gavel::house {
namespace {

sale::Terms terms_of_sale(const std::string& id, const Options& options) {
  sale::Terms terms;
  terms.sale = terms.title = id;
  terms.steps = {{0, 100}};
  if (options.draws_doubts) terms.factor = 1'000;  // No bid is that far above its start price.
  terms.premium = {{0, 25'000}};
  terms.commission = {{0, kUsualCommission}};
  terms.tax_treatment = id == "winter" ? "reduced" : "standard";
  terms.secret = id;
  terms.secret.resize(sale::kHashBytes, '.');
  return terms;
}

ledger::Settings house_settings() {
  ledger::Settings settings;
  settings.issuer.party.company = "The auction house";
  settings.tax.treatments = {
      {.name = "standard", .hammer_rate = 19'000, .premium_rate = 19'000, .commission_rate = 19'000},
      {.name = "reduced", .hammer_rate = 7'000, .premium_rate = 19'000, .commission_rate = 19'000},
      {.name = "margin", .premium_rate = 19'000, .included = true, .wording = "Margin scheme"},
      {.name = "export"}};
  settings.tax.rules = {{"export", "", "export"}};
  settings.tax.services = settings.tax.shop = "standard";
  return settings;
}

}  // namespace

World::World(const Options& chosen)
    : options(chosen),
      random(chosen.seed),
      cluster(random.fork(), chosen.level, [this](const std::string& text) { narrate(text); }) {
  if (has(chosen.level, Feature::doubts)) client.submit = std::bind_front(send_with_doubts, std::ref(*this));
  if (chosen.compares_reads) cluster.group(ServiceKind::ledger).machine = std::make_unique<ComparedLedger>();
  for (const char* name : {"Ann", "Bob", "Cleo", "Dan"})
    if (humans.size() < 3 || random.chance(0.5))
      humans.push_back({name, static_cast<sale::Rate>(5 + humans.size()) * 1'000});
  for (const char* id : {"winter", "spring", "summer"})
    if (sales.size() < 2 || random.chance(0.2)) sales.push_back({cluster.add_sale(terms_of_sale(id, chosen))});
  client.send<ledger::OfficeCommand>(ServiceKind::ledger, ledger::PutSettings{house_settings()})
      .as<ledger::OfficeDone, ledger::OfficeReply>();
  client.send<filing::Command>(ServiceKind::ledger, filing::SetAutomaticMail{false});
  client.send<customers::Command>(ServiceKind::customers,
                                  customers::CreateAccount{"admin", {"hash"}, {}, shop::AccountRole::house});
}

bool World::did(const std::string& text, const Response& response) {
  narrate(response.refusal.empty() ? text : "  refused: " + text + ": " + response.refusal);
  return response.refusal.empty();
}

void World::violated(Rule rule, const std::string& text) const {
  if (options.only.value_or(rule) == rule) throw Violation(rule, text);
}

void World::come_to_rest() {
  if (!cluster.come_to_rest()) throw std::runtime_error("the jobs never end");
}

Sale& World::pick_sale() {
  return pick(sales, [](const Sale& one) { return !one.is_archived(); });
}

ListedLot World::pick_lot(const std::function<bool(const ListedLot&)>& fits) {
  const std::vector<ListedLot> all = lots();
  return pick(all, [&fits](const ListedLot& one) { return !one.in->is_archived() && fits(one); });
}

std::string World::pick_name() {
  static constexpr std::array kNames{"miller", "miller", "Miller", "smith", "smith", "jones", "weber"};
  return pick(kNames);
}

Identity& World::pick_party(Sale& in) {
  if (random.chance(0.7)) return pick(identities, [](const Identity& one) { return one.kind != PartyKind::name; });
  const std::string name = pick_name();
  Human* human = in.typed_names.try_emplace(sale::folded_seller(name), &pick(humans)).first->second;
  return identities.emplace_back(Identity{human, PartyKind::name, name});
}

Login World::log_in(const Human& human) {
  auto login = client.log_in(human.account != nullptr ? human.account->name : "");
  if (!login) throw NoCandidate();
  return *std::move(login);
}

void World::join(Identity& one, Identity& into) const {
  Identity* root = one.root();
  if (root == into.root()) return;
  root->joined = &into;
  root->joined_in_round = round;
}

std::vector<ListedLot> World::lots() {
  std::vector<ListedLot> all;
  for (Sale& in : sales) {
    const sale::SaleBook& book = in.book();
    for (sale::LotIndex i = 0; i < book.size(); ++i)
      all.push_back({&in, &book.lot(i), &objects.at(book.lot(i).terms().title)});
  }
  return all;
}

std::vector<products::ShopItem> World::shop_items() {
  return client.ask<products::Question>(ServiceKind::products, products::AskManagedItems{shop_admin()})
      .as<products::Items, products::Answer>()
      .items;
}

}  // namespace gavel::house

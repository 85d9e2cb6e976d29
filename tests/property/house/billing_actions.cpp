// Invoices, settlements, agreements, credits and archiving.
#include "node/house/sale/parties.hpp"
#include "tests/property/house/actions.hpp"

namespace gavel::house {
namespace {

Response to_office(World& world, wire::MessageRef<ledger::OfficeCommand> command) {
  return world.client.send(ServiceKind::ledger, command);
}

bool run_in_ledger(World& world, Sale& in, const std::string& verb, wire::MessageRef<sale::Command> command) {
  return world.did("staff " + verb + ' ' + in.id(),
                   world.client.await(in.group, world.client.to_sale(in.group, command)));
}

/// Half of the commands stay queued, and race with the next actions. Those do not count as successes.
bool run_or_queue(World& world, Sale& in, const std::string& verb, wire::MessageRef<sale::Command> command) {
  if (world.random.chance(0.5)) return run_in_ledger(world, in, verb, command);
  world.did("staff start to " + verb + ' ' + in.id(), world.client.to_sale(in.group, command));
  return false;
}

bool bill_sale(World& world) {
  Sale& in = world.pick_sale();
  if (world.random.chance(0.75)) return run_or_queue(world, in, "bill", sale::IssueInvoices{});
  const std::string bidder = in.book().bidder(world.pick(in.facts.paddles).first).name;
  return run_or_queue(world, in, "bill " + bidder + " in", sale::IssueInvoices{bidder});
}

bool reissue_invoices(World& world) {
  Sale& in = world.pick_sale();
  for (const ListedLot& listed : world.lots())
    if (listed.in == &in) listed.object->result_changed();
  return run_reissue(world, in, "reissue the invoices of", sale::IssueInvoices{{}, 0, true});
}

bool settle_sale(World& world) {
  const sale::IssueSettlements command{{}, world.random.chance(0.2), world.random.chance(0.5)};
  return run_or_queue(world, world.pick_sale(), command.net ? "settle and net" : "settle", command);
}

bool lower_premium(World& world) {
  Sale& in = world.pick_sale();
  sale::SetTerms command{in.book().terms(), in.book().record().revision, "a lower premium"};
  command.terms.premium.front().rate -= 375;
  return world.did("staff lower the premium of " + in.id(), world.client.to_sale(in.group, command));
}

bool raise_tax(World& world) {
  auto settings = world.client.ask<ledger::OfficeQuestion>(ServiceKind::ledger, ledger::AskSettings{})
                      .as<ledger::SettingsNow, ledger::OfficeAnswer>()
                      .settings;
  ledger::Treatment& standard = settings.tax.treatments.front();
  standard.premium_rate = standard.hammer_rate += 125;
  return world.did("staff raise the standard tax rate", to_office(world, ledger::PutSettings{settings}));
}

/// A buyer or a consignor, as the CLI names them to the ledger.
struct Customer {
  std::string sale;
  Identity* identity = nullptr;
  sale::Paddle paddle = 0;
  ledger::Party party;

  std::string text() const {
    return (paddle != 0 ? "the buyer " : "the consignor ") + identity->text() + " in " + sale;
  }
};

Customer pick_buyer(World& world) {
  Sale& in = world.pick_sale();
  const auto [paddle, holder] = world.pick(in.facts.paddles);
  Customer buyer{in.id(), holder, paddle, {in.book().bidder(paddle).person, in.book().bidder(paddle).name}};
  if (has(world.options.level, Feature::party_ids)) buyer.party.key = holder_of(in.book(), paddle).key;
  return buyer;
}

Customer pick_consignor(World& world) {
  const ListedLot listed = world.pick_lot([](const ListedLot& one) { return !one.object->needs_new_match; });
  const std::string& seller = listed.lot->terms().seller;
  Customer consignor{listed.in->id(), listed.object->owner, 0, {people::id_in(seller), seller}};
  const auto& uncorrected = listed.object->uncorrected_sellers;
  if (const auto named = uncorrected.find({listed.text(), seller}); named != uncorrected.end())
    consignor.identity = named->second;
  if (has(world.options.level, Feature::party_ids)) consignor.party.key = seller_key(listed.in->book(), seller);
  return consignor;
}

bool agree_on_export(World& world) {
  const Customer buyer = pick_buyer(world);
  if (!world.did("staff agree on export with " + buyer.text(),
                 to_office(world, ledger::PutAgreement{{buyer.sale, buyer.paddle, buyer.party, "export"}})))
    return false;
  world.terms.push_back({buyer.identity, buyer.sale, true});
  for (const auto& [amount, bid] : world.bids)
    if (bid.bidder->human == buyer.identity->human) bid.object->invoice_may_change = true;
  return true;
}

bool agree_on_commission(World& world) {
  const Customer seller = pick_consignor(world);
  const ledger::Agreement agreement{seller.sale, 0, seller.party, "",
                                    sale::Bands{{0, seller.identity->human->commission}}};
  if (!world.did("staff agree on a commission with " + seller.text(),
                 to_office(world, ledger::PutAgreement{agreement})))
    return false;
  world.terms.push_back({seller.identity, seller.sale, false, world.cluster.time()});
  return true;
}

bool add_fee(World& world) {
  const Customer payer = world.random.chance(0.6) ? pick_buyer(world) : pick_consignor(world);
  const std::string title = "fee " + std::to_string(++world.serial);
  if (!world.did("staff charge " + title + " to " + payer.text(),
                 to_office(world, ledger::AddExtra{{0, payer.sale, payer.paddle, payer.party, ledger::LineKind::fee,
                                                    title, 1'250}})))
    return false;
  world.fees[title] = {payer.identity, payer.sale};
  return true;
}

bool add_discount(World& world) {
  const Customer buyer = pick_buyer(world);
  const std::string title = "discount for " + buyer.identity->human->name;
  return world.did("staff give a discount to " + buyer.text(),
                   to_office(world, ledger::AddExtra{{0, buyer.sale, buyer.paddle, buyer.party,
                                                      ledger::LineKind::discount, title, 333}}));
}

bool credit_document(World& world) {
  const Papers papers = read_papers(world);
  const Paper& paper = world.pick(papers, [](const Paper& one) { return one.total != 0; });
  if (!world.did("staff credit all of " + paper.number,
                 to_office(world, ledger::CorrectDocument{paper.number, {}, 0, "wrong address"})))
    return false;
  for (const ledger::Line& line : paper.lines) {
    if (!is_for_object(line)) continue;
    Object& object = world.objects.at(line.description);
    (paper.is_invoice() ? object.invoice_may_change : object.settlement_may_change) = true;
  }
  return true;
}

bool reduce_invoice(World& world) {
  const Papers papers = read_papers(world);
  const Paper& invoice =
      world.pick(papers, [](const Paper& one) { return one.is_invoice() && one.total != 0 && !one.sale.empty(); });
  const ledger::Line& line = world.pick(invoice.lines, is_for_object);
  const Amount amount = world.random.between(1, 900);
  if (!world.did("staff take " + euros(amount) + " off " + line.description + " on " + invoice.number,
                 to_office(world, ledger::CorrectDocument{invoice.number, {line.lot}, amount, "a scratch"})))
    return false;
  world.bids.at(line.amount).reduction += amount;
  return true;
}

/// Staff insist only after they have issued all documents. Otherwise the house must refuse while any is missing.
bool archive_sale(World& world) {
  if (world.round == 1) return false;
  Sale& in = world.pick_sale();
  world.did("staff end " + in.id(), world.client.to_sale(in.group, sale::Intervene{"", sale::Action::end, {}, "over"}));
  for (const ListedLot& listed : world.lots())
    if (listed.in == &in && listed.lot->record().closed == world.cluster.time()) listed.object->result_changed();
  if (world.random.chance(0.5)) {
    bill_and_settle(world, in);
    return run_in_ledger(world, in, "archive, with open balances,", sale::Archive{true});
  }
  run_in_ledger(world, in, "bill", sale::IssueInvoices{});
  for (const Paper& paper : read_papers(world))
    if (paper.sale == in.id() && paper.balance != 0) transfer(world, paper, paper.balance);
  return run_in_ledger(world, in, "archive", sale::Archive{});
}

}  // namespace

bool run_reissue(World& world, Sale& in, const std::string& verb, wire::MessageRef<sale::Command> command) {
  const std::size_t before = read_papers(world).size();
  const bool succeeded = run_in_ledger(world, in, verb, command);
  for (std::size_t id = read_papers(world).size(); id > before; --id) in.reissued.insert(id);
  return succeeded;
}

void bill_and_settle(World& world, Sale& in) {
  const bool nets = world.options.seed % 4 == 2 ||
                    (world.options.draws_corrections && world.options.seed % 2 == 1);  // Some houses always do.
  if (!run_in_ledger(world, in, "bill", sale::IssueInvoices{}) ||
      !run_in_ledger(world, in, nets ? "settle and net" : "settle", sale::IssueSettlements{.net = nets}))
    world.violated(Rule::balance, "staff cannot issue the documents of " + in.id());
}

Actions billing_actions() {
  return {{"bill", 5, bill_sale},
          {"reissue", 1, reissue_invoices},
          {"settle", 3, settle_sale},
          {"lower the premium", 1, lower_premium},
          {"raise a tax rate", 1, raise_tax},
          {"agree on export", 2, agree_on_export},
          {"agree on a commission", 2, agree_on_commission},
          {"add a fee", 2, add_fee},
          {"add a discount", 1, add_discount},
          {"credit", 2, credit_document},
          {"reduce", 2, reduce_invoice},
          {"archive", 1, archive_sale}};
}

}  // namespace gavel::house

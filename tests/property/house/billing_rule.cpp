// Billing again changes nothing unless a result or an agreed term changed. An invoice that is issued again keeps its
// buyer's details, tax status and reductions.
#include "tests/property/house/rules.hpp"

namespace gavel::house {
namespace {

void check_cause(World& world, const Paper& correction) {
  for (const ledger::Line& line : correction.lines) {
    if (!is_for_object(line)) continue;
    const Object& object = world.objects.at(line.description);
    if (!(is_for_consignor(correction.kind) ? object.settlement_may_change : object.invoice_may_change))
      world.violated(Rule::billing,
                     correction.number + " cancels " + object.title + ", although nothing about it has changed");
  }
}

void check_treatment(World& world, const Paper& invoice, const ledger::Line& line) {
  const Identity* buyer = invoice.sale.empty() ? invoice.concerns.front() : world.bids.at(line.amount).bidder;
  bool may_export = false;
  bool must_export = false;
  for (const AgreedTerm& term : world.terms) {
    if (!term.is_export || term.sale != invoice.sale || term.with->human != buyer->human) continue;
    may_export = true;
    if (term.with == buyer && !term.may_lapse) must_export = true;
  }
  const std::string& treatment = line.treatment.name;
  if (treatment == "export" ? !may_export : must_export || treatment != world.objects.at(line.description).treatment)
    world.violated(Rule::billing, invoice.number + " wrongly taxes " + line.description + " as " + treatment);
}

/// Checks the invoices on which a winning bid has appeared. The last one is in force.
void check_reissues(World& world, const Papers& papers, const ListedLot& sold) {
  const Amount price = sold.lot->record().price;
  const Paper* invoice = nullptr;
  const ledger::Line* billed = nullptr;
  Amount reduction = 0;
  for (const Paper& paper : papers) {
    for (const ledger::Line& line : paper.lines) {
      if (paper.sale != sold.in->id() || line.lot != sold.number()) continue;
      if (line.kind == ledger::LineKind::allowance) reduction -= line.total();
      if (!paper.is_invoice() || !is_for_object(line) || line.amount != price) continue;
      const bool has_record = world.bids.at(price).bidder->root()->record != 0;
      if (has_record && invoice != nullptr && !invoice->party.name.empty() && paper.party.name.empty())
        world.violated(Rule::billing, paper.number + " lacks the buyer's details, which " + invoice->number + " had");
      invoice = &paper;
      billed = &line;
    }
  }
  if (invoice == nullptr) return;
  check_treatment(world, *invoice, *billed);
  if (reduction < world.bids.at(price).reduction)
    world.violated(Rule::billing, invoice->number + " lacks a reduction on " + sold.text());
}

}  // namespace

void check_billing(World& world, const Papers& papers, std::size_t first_new) {
  for (std::size_t i = first_new; i < papers.size(); ++i) {
    const Paper& paper = papers[i];
    if (paper.corrects != 0 && !paper.sale.empty()) check_cause(world, paper);
    if (paper.is_invoice() && paper.sale.empty()) check_treatment(world, paper, paper.lines.front());
  }
  for (const ListedLot& listed : world.lots())
    if (listed.is(sale::State::sold)) check_reissues(world, papers, listed);
}

}  // namespace gavel::house

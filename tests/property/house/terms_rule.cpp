// A lot keeps the tax rates of its first invoice and the commission of its first settlement, unless staff reissue them.
// Its settlement has its current tax treatment.
#include "tests/property/house/rules.hpp"

namespace gavel::house {
namespace {

struct IssuedLine {
  const Paper* paper = nullptr;
  const ledger::Line* line = nullptr;

  /// The model's commissions are whole percentages.
  Amount commission() const { return (-line->premium * 100 + line->amount / 2) / line->amount * 1'000; }
};

void check_kept_rates(World& world, const IssuedLine& before, const IssuedLine& now) {
  if (before.line == nullptr) return;
  const ledger::Treatment& was = before.line->treatment;
  const ledger::Treatment& is = now.line->treatment;
  if (was.name == is.name && (now.paper->is_invoice() ? was != is : was.commission_rate != is.premium_rate))
    world.violated(Rule::billing, now.paper->number + " has other tax rates than " + before.paper->number);
}

void check_kept_commission(World& world, const Object& object, const IssuedLine& before, const IssuedLine& now) {
  if (before.line == nullptr || !object.mistaken_owners.empty()) return;
  // The rule about objects checks what was agreed for one sale.
  const Amount agreed = object.owner->human->commission;
  if (before.commission() != now.commission() && before.commission() != agreed && now.commission() != agreed)
    world.violated(Rule::billing, now.paper->number + " has another commission than " + before.paper->number);
}

void check_terms_of(World& world, const Papers& papers, const ListedLot& listed) {
  IssuedLine invoiced;
  IssuedLine settled;
  bool follows_invoice = true;
  for (const Paper& paper : papers) {
    if (paper.sale != listed.in->id() || paper.corrects != 0) continue;
    const bool is_reissue = listed.in->reissued.contains(paper.id);
    for (const ledger::Line& line : paper.lines) {
      if (!is_for_object(line) || line.lot != listed.number()) continue;
      const IssuedLine now{&paper, &line};
      if (is_reissue && paper.is_settlement()) follows_invoice = false;
      if (!is_reissue && (paper.is_invoice() || follows_invoice)) check_kept_rates(world, invoiced, now);
      if (!is_reissue && paper.is_settlement()) check_kept_commission(world, *listed.object, settled, now);
      (paper.is_invoice() ? invoiced : settled) = now;
    }
  }
  if (settled.line != nullptr && listed.is(sale::State::sold) && !listed.object->donated &&
      settled.line->treatment.name != listed.object->treatment)
    world.violated(Rule::billing, settled.paper->number + " keeps the former treatment of " + listed.text());
}

}  // namespace

void check_fixed_terms(World& world, const Papers& papers) {
  for (const ListedLot& listed : world.lots()) check_terms_of(world, papers, listed);
  std::map<std::uint64_t, IssuedLine> in_shop;
  for (const Paper& paper : papers) {
    if (!paper.is_settlement() || !paper.sale.empty()) continue;
    for (const ledger::Line& line : paper.lines) {
      if (!is_for_object(line) || line.amount < 200) continue;  // Rounding hides the rate of a small amount.
      const IssuedLine now{&paper, &line};
      const IssuedLine before = std::exchange(in_shop[line.extra], now);
      check_kept_rates(world, before, now);
      check_kept_commission(world, world.objects.at(line.description), before, now);
    }
  }
}

}  // namespace gavel::house

#include "common/house/ledger/reductions.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "common/house/ledger/drafts.hpp"
#include "common/house/ledger/lines.hpp"
#include "common/house/ledger/totals.hpp"
#include "common/house/sale/charges.hpp"

namespace gavel::ledger {
namespace {

/// An allowance has the `lot` and `extra` of the line that it reduces. A discount has the `lot`, and its own `extra`.
bool reduces(const Line& reduction, const Line& line) {
  if (reduction.lot != line.lot) return false;
  if (reduction.kind == LineKind::discount) return line.kind == LineKind::lot;
  return (line.kind == LineKind::lot || line.lot.empty()) && reduction.extra == line.extra;
}

bool counts_tax(LineKind reduction, const Line& line) {
  return reduction == LineKind::allowance || line.treatment.included;
}

/// The house bears a reduction, so it does not lower a royalty.
bool is_reducible(const Line& line) { return line.kind != LineKind::royalty && line.total() > 0; }

/// The consignor still gets the whole hammer price, so a reduction lowers the house's taxed margin. `rest` is what is
/// left of the lot. The share keeps its total.
void take_premium_first(Line& share, const Line& rest) {
  const Amount total = share.total();
  const Amount gross = std::min(total, rest.premium + rest.premium_tax);
  const Amount tax = sale::tax_within(gross, rest.treatment.premium_tax());
  share.premium_tax = std::min(std::max(tax, gross - rest.premium), rest.premium_tax);
  share.premium = gross - share.premium_tax;
  share.amount = total - gross;
}

}  // namespace

void add_amounts(Line& sum, const Line& one) {
  sum.amount += one.amount;
  sum.premium += one.premium;
  sum.amount_tax += one.amount_tax;
  sum.premium_tax += one.premium_tax;
}

Amount size_for(LineKind reduction, const Line& line) {
  return counts_tax(reduction, line) ? line.total() : line.amount + line.premium;
}

Reductions::Reductions(const Document& document, const std::vector<Statement>& statements) {
  std::ranges::copy_if(document.lines, std::back_inserter(lines_), is_reduction);
  for (const Statement& one : statements)
    if (document.id != 0 && one.document.corrects == document.id)
      std::ranges::copy_if(one.document.lines, std::back_inserter(lines_), is_reduction);
}

std::vector<Line> Reductions::on(const Line& line) const {
  std::map<Item, Line> sums;
  for (const Line& one : lines_) {
    if (!reduces(one, line)) continue;
    const Line empty{.kind = one.kind,
                     .lot = one.lot,
                     .description = one.kind == LineKind::discount ? one.description : "",
                     .treatment = one.treatment,
                     .extra = one.extra};
    add_amounts(sums.try_emplace(item_of(one), empty).first->second, one);
  }
  std::vector<Line> found;
  for (auto& [item, sum] : sums)
    if (size_for(sum.kind, sum) != 0) found.push_back(std::move(sum));
  return found;
}

Line Reductions::rest_of(const Line& line) const {
  Line rest{.lot = line.lot, .description = line.description, .treatment = line.treatment, .extra = line.extra};
  if (!is_reducible(line)) return rest;
  add_amounts(rest, line);
  for (const Line& one : on(line)) add_amounts(rest, one);
  return rest;
}

Amount Reductions::room_for(LineKind kind, const std::vector<const Line*>& lines) const {
  Amount room = 0;
  for (const Line* line : lines) room += size_for(kind, rest_of(*line));
  return room;
}

std::vector<Line> Reductions::spread(const Extra& reduction, const std::vector<const Line*>& lines, Level level) const {
  Amount amount = reduction.amount;
  Amount room = room_for(reduction.kind, lines);
  // Each part takes its share of what remains, so the parts add up to the amount exactly.
  const auto take_share = [&](Amount& part) {
    room -= std::exchange(part, sale::scaled(part, amount, room));
    amount -= part;
  };
  std::vector<Line> shares;
  for (const Line* line : lines) {
    const Line rest = rest_of(*line);
    Line share = rest;
    share.kind = reduction.kind;
    if (reduction.kind == LineKind::discount) {
      share.description = reduction.description;
      share.extra = reduction.id;
    }
    if (counts_tax(reduction.kind, share)) {
      for (Amount* part : {&share.amount, &share.amount_tax, &share.premium, &share.premium_tax}) take_share(*part);
      if (has(level, Feature::stored_tax_facts) && rest.treatment.included && rest.amount_tax == 0)
        take_premium_first(share, rest);
    } else {
      for (Amount* part : {&share.amount, &share.premium}) take_share(*part);
      share.amount_tax = sale::tax_on(share.amount, share.treatment.hammer_tax());
      share.premium_tax = sale::tax_on(share.premium, share.treatment.premium_tax());
    }
    if (share.total() != 0) shares.push_back(negated(std::move(share)));
  }
  return shares;
}

std::vector<Extra> waiting_discounts(const std::vector<Extra>& extras, const std::vector<Statement>& statements) {
  // A discount on lots is granted once. If a lot is cancelled, its share lapses.
  std::set<std::uint64_t> granted;
  for (const Statement& one : statements) {
    for (const Line& line : one.document.lines) {
      if (line.kind != LineKind::discount) continue;
      if (is_reduction(line) || one.document.corrects == 0)
        granted.insert(line.extra);
      else
        granted.erase(line.extra);
    }
  }
  std::vector<Extra> waiting;
  for (const Extra& extra : extras)
    if (extra.kind == LineKind::discount && extra.paddle != 0 && !granted.contains(extra.id)) waiting.push_back(extra);
  return waiting;
}

void tax_discounts_as_commission(const Books& books, Document& settlement) {
  const auto largest = std::ranges::min_element(settlement.lines, {}, &Line::premium);
  if (largest == settlement.lines.end() || largest->premium >= 0) return;
  const TaxRate rate = largest->treatment.premium_tax();
  for (Line& line : settlement.lines) {
    if (line.kind != LineKind::discount) continue;
    const auto extra = std::ranges::find(books.extras, line.extra, &Extra::id);
    if (extra == books.extras.end() || !extra->treatment.empty()) continue;
    line.treatment = largest->treatment;
    line.treatment.set_line_rates(rate, rate);
    line.amount_tax = sale::tax_on(line.amount, rate);
  }
}

}  // namespace gavel::ledger

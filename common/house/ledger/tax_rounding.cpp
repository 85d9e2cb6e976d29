#include "common/house/ledger/tax_rounding.hpp"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <set>
#include <tuple>

#include "common/house/ledger/standing_lines.hpp"
#include "common/house/ledger/totals.hpp"
#include "common/house/sale/charges.hpp"
#include "common/house/sale/mistakes.hpp"

namespace gavel::ledger {
namespace {

/// A row of the tax summary: a rate, its legal notice, and whether the house pays the tax to a consignor.
using TaxRow = std::tuple<TaxRate, std::string, bool>;

/// Calls `visit(row, net, tax)` for the premium and the amount of a line whose tax is shown.
template <class AnyLine, class Visit>
void for_each_taxed_part(AnyLine& line, const Visit& visit) {
  const Treatment& treatment = line.treatment;
  if (treatment.included) return;
  // Settlements from before feature level 5 have no terms, and round their input and output tax together.
  const bool is_input = line.terms && line.terms->commission;
  if (line.premium != 0 || line.premium_tax != 0)
    visit(TaxRow(treatment.premium_tax(), treatment.wording, false), line.premium, line.premium_tax);
  if (line.amount != 0 || line.amount_tax != 0)
    visit(TaxRow(treatment.hammer_tax(), treatment.wording, is_input), line.amount, line.amount_tax);
}

/// Whether a part of the line was agreed including tax. `part` refers to the line's amount or premium.
bool is_agreed_gross(const Document& document, const Line& line, const Amount& part) {
  if (line.kind == LineKind::allowance) return true;
  if (&part == &line.amount) return line.kind == LineKind::goods;
  return line.kind == LineKind::lot && line.treatment.gross_premium && !is_for_consignor(document.kind);
}

/// What is left of a document after its corrections, including a draft.
class Remainder {
 public:
  Remainder(const Document& draft, const std::vector<Statement>& statements) {
    if (draft.corrects == 0) return;
    for (const Statement& one : statements)
      if (one.document.id == draft.corrects || one.document.corrects == draft.corrects) add(one.document);
    mirrors = add(draft);
    for (const auto& entry : standing_)
      for_each_taxed_part(*entry.second, [this](const TaxRow& row, Amount, Amount) { cancelled.erase(row); });
  }

  bool mirrors = true;  ///< Each line that the draft cancels was standing, with the same amount.
  Amount total = 0;
  std::map<TaxRow, Amount> cancelled;  ///< The gross amount that is left of each row without a standing line.

 private:
  bool add(const Document& document) {
    bool matches = true;
    total += total_of(document);
    for (const Line& line : document.lines) {
      for_each_taxed_part(line, [this](const TaxRow& row, Amount net, Amount tax) { cancelled[row] += net + tax; });
      if (is_reduction(line)) continue;
      if (document.corrects == 0) {
        standing_[item_of(line)] = &line;
      } else {
        const auto original = standing_.extract(item_of(line));
        matches = matches && original && original.mapped()->amount == -line.amount;
      }
    }
    return matches;
  }

  std::map<Item, const Line*> standing_;
};

struct TaxRowSum {
  Amount net = 0;
  Amount tax = 0;
  bool has_gross = false;
};

}  // namespace

void round_tax(Document& draft, const std::vector<Statement>& statements) {
  Remainder left(draft, statements);
  std::map<TaxRow, TaxRowSum> sums;
  // Each part gets the tax that makes the sum so far correct. The net amounts go first, so that an allowance lowers the
  // total by exactly its amount.
  for (const bool gross : {false, true}) {
    for (Line& line : draft.lines) {
      for_each_taxed_part(line, [&](const TaxRow& row, Amount& net, Amount& tax) {
        if (is_agreed_gross(draft, line, net) != gross) return;
        TaxRowSum& sum = sums[row];
        if (const auto rest = left.cancelled.find(row); rest != left.cancelled.end()) {
          tax -= std::exchange(rest->second, 0);
        } else if (gross) {
          const Amount agreed = net + tax;
          tax = sale::tax_within(sum.net + sum.tax + agreed, std::get<TaxRate>(row)) - sum.tax;
          net = agreed - tax;
        } else {
          tax = sale::tax_on(sum.net + net, std::get<TaxRate>(row)) - sum.tax;
        }
        sum.net += net;
        sum.tax += tax;
      });
    }
  }
  if (sale::broken(sale::Mistake::unbalanced_document) && !draft.lines.empty()) draft.lines.front().premium_tax += 2;
}

Result<void> check_balance(const Document& draft, const std::vector<Statement>& statements) {
  const Remainder left(draft, statements);
  // The shop's lines have no lot numbers to match them by, and its corrections follow the amounts that were refunded.
  if (draft.corrects != 0 && draft.sale.empty())
    return left.total >= 0 || is_for_consignor(draft.kind)
               ? Result<void>()
               : fail("document_unbalanced"_code, "it credits more than was invoiced");
  if (!left.mirrors) return fail("document_unbalanced"_code, "it cancels a line that is not on the corrected document");
  if (std::ranges::any_of(left.cancelled, [](const auto& row) { return row.second != 0; }))
    return fail("document_unbalanced"_code, "the cancelled lines do not add up to zero");

  std::map<TaxRow, TaxRowSum> sums;
  std::set<Item> lots;
  for (const Line& line : draft.lines) {
    if (line.kind == LineKind::lot && !draft.sale.empty() && !lots.insert(item_of(line)).second)
      return fail("document_unbalanced"_code, "it lists lot " + line.lot + " twice");
    for_each_taxed_part(line, [&](const TaxRow& row, const Amount& net, Amount tax) {
      TaxRowSum& sum = sums[row];
      sum = {sum.net + net, sum.tax + tax, sum.has_gross || is_agreed_gross(draft, line, net)};
    });
  }
  for (const auto& [row, sum] : sums)
    if (!left.cancelled.contains(row) &&
        std::abs(sum.tax - sale::tax_on(sum.net, std::get<TaxRate>(row))) > (sum.has_gross ? 1 : 0))
      return fail("document_unbalanced"_code, "its tax does not match its rate and its base");
  return {};
}

}  // namespace gavel::ledger

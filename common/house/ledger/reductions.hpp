// Allowances and discounts. Each is spread over the lines that it reduces and takes their tax rates. It is always on
// the invoice that has those lines or on one of its credit notes, so it is cancelled and reissued with them.
#pragma once

#include <vector>

#include "common/house/ledger/books.hpp"

namespace gavel::ledger {

void add_amounts(Line& sum, const Line& one);
/// A line's amount as this kind of reduction measures it.
Amount size_for(LineKind reduction, const Line& line);

/// The reductions on an invoice and its credit notes, or on one document.
class Reductions {
 public:
  explicit Reductions(const Document& document, const std::vector<Statement>& statements = {});

  /// One line for each discount on `line`, and then one for the sum of its allowances.
  std::vector<Line> on(const Line& line) const;
  /// How much of these lines an allowance or a discount can still take.
  Amount room_for(LineKind kind, const std::vector<const Line*>& lines) const;
  /// Spreads `reduction.amount`, which must fit, over what is left of the lines in proportion. An allowance includes
  /// tax. A discount includes only tax that is not shown. A margin lot's share comes off its premium first.
  std::vector<Line> spread(const Extra& reduction, const std::vector<const Line*>& lines, Level level) const;

 private:
  Line rest_of(const Line& line) const;

  std::vector<Line> lines_;
};

/// Completes the drafts of invoices_due(): it carries reductions over to reissued lines, grants new discounts, takes
/// back removed ones, and rounds the tax.
std::vector<Document> with_reductions(const Books& books, std::vector<Document> drafts, Paddle only, WallTime now);
/// The buyers' discounts that are on no document.
std::vector<Extra> waiting_discounts(const std::vector<Extra>& extras, const std::vector<Statement>& statements);
/// Taxes a consignor's discounts like the largest commission on the settlement, unless they name a treatment.
void tax_discounts_as_commission(const Books& books, Document& settlement);

}  // namespace gavel::ledger

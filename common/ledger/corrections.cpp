// Credit notes and settlement corrections.
#include <algorithm>

#include "common/base/plain_text.hpp"
#include "common/ledger/drafts.hpp"
#include "common/ledger/lines.hpp"
#include "common/ledger/totals.hpp"
#include "common/sale/lot_number.hpp"

namespace gavel::ledger {
namespace {

/// An allowance remembers the line that it reduces by that line's `lot` and `extra`.
bool reduces(const Line& allowance, const Line& line) {
  return allowance.kind == LineKind::allowance && (line.kind == LineKind::lot || line.lot.empty()) &&
         allowance.lot == line.lot && allowance.extra == line.extra;
}

/// The sum of the allowances on one line, as one line. It is zero or negative.
Line allowances_on(const Books& books, const Document& invoice, const Line& line) {
  Line sum{.kind = LineKind::allowance, .lot = line.lot, .treatment = line.treatment, .extra = line.extra};
  for (const Statement& statement : books.statements) {
    if (statement.document.corrects != invoice.id) continue;
    for (const Line& one : statement.document.lines) {
      if (!reduces(one, line)) continue;
      sum.amount += one.amount;
      sum.premium += one.premium;
      sum.amount_tax += one.amount_tax;
      sum.premium_tax += one.premium_tax;
    }
  }
  return sum;
}

Amount scaled(Amount amount, Amount numerator, Amount denominator) {
  __extension__ using Wide = __int128;
  return denominator == 0 ? 0
                          : static_cast<Amount>((Wide{amount} * numerator * 2 + denominator) / (Wide{denominator} * 2));
}

/// Spreads the amount over what is left of the lines, in proportion, so that each rate of tax falls by its share.
/// The house bears an allowance: it changes neither a royalty nor what the consignor receives.
Result<std::vector<Line>> allowance_of(const Books& books, const Document& invoice,
                                       const std::vector<const Line*>& lines, Amount amount) {
  std::vector<Line> rests;
  Amount rest_total = 0;
  for (const Line* line : lines) {
    if (line->kind == LineKind::royalty || line->total() <= 0) continue;
    Line rest = allowances_on(books, invoice, *line);
    rest.description = line->description;
    rest.amount += line->amount;
    rest.premium += line->premium;
    rest.amount_tax += line->amount_tax;
    rest.premium_tax += line->premium_tax;
    rest_total += rest.total();
    rests.push_back(std::move(rest));
  }
  if (amount > rest_total)
    return fail("the amount exceeds the " + format({rest_total, invoice.currency}) + " that can still be credited");
  std::vector<Line> shares;
  for (Line& share : rests) {
    // Each part takes its share of what remains, so the parts add up to the amount exactly.
    for (Amount* part : {&share.amount, &share.amount_tax, &share.premium, &share.premium_tax}) {
      const Amount whole = std::exchange(*part, scaled(*part, amount, rest_total));
      amount -= *part;
      rest_total -= whole;
    }
    if (share.total() != 0) shares.push_back(negated(std::move(share)));
  }
  return shares;
}

}  // namespace

Document cancelling(const Books& books, const Statement& original, std::vector<const Line*> lines,
                    const std::string& reason, WallTime now) {
  Document draft = draft_correction(original.document, reason, now);
  std::ranges::sort(lines);  // They point into one document, so this is their order in it.
  for (const Line* line : lines) {
    draft.lines.push_back(negated(*line));
    if (original.credited == 0) continue;
    if (Line granted = allowances_on(books, original.document, *line); granted.total() != 0)
      draft.lines.push_back(negated(std::move(granted)));
  }
  return draft;
}

Result<Document> correction_of(const Books& books, DocumentId document, const CreditOptions& options, WallTime now) {
  const auto found =
      std::ranges::find(books.statements, document, [](const Statement& one) { return one.document.id; });
  if (found == books.statements.end()) return fail(ErrorCode::not_found, "there is no such document");
  const Document& original = found->document;
  if (original.corrects != 0)
    return fail(original.number + " is itself a correction; use the document that it corrects, " +
                original.corrects_number);
  if (!is_plain_text(options.reason, 1, kMaxLabel))
    return fail("a correction needs a reason in plain text of at most " + std::to_string(kMaxLabel) + " bytes");
  if (options.amount < 0) return fail("the amount must be above 0");
  if (options.amount != 0 && original.kind != DocumentKind::invoice)
    return fail("you can credit an amount only on an invoice; add a fee or a discount to the next settlement instead");

  const auto is_of_lot = [](const Line* line, const std::string& lot) {
    return sale::lot_key(line->lot) == sale::lot_key(lot);
  };
  std::vector<const Line*> lines;
  for (const auto& [item, standing] : standing_lines(books.statements, original.kind))
    if (standing.statement == &*found) lines.push_back(standing.line);
  if (lines.empty()) return fail(original.number + " is already cancelled in full");
  for (const std::string& lot : options.lots)
    if (lot.empty() || std::ranges::none_of(lines, [&](const Line* line) { return is_of_lot(line, lot); }))
      return fail(original.number + " does not contain one of these lots, or that lot is already cancelled");
  if (!options.lots.empty())
    std::erase_if(lines, [&](const Line* line) {
      return std::ranges::none_of(options.lots, [&](const std::string& lot) { return is_of_lot(line, lot); });
    });
  if (options.amount == 0) return cancelling(books, *found, std::move(lines), options.reason, now);

  std::ranges::sort(lines);
  if (const Amount left = total_of(original) - found->credited; options.amount > left)
    return fail("the amount exceeds the " + format({std::max<Amount>(left, 0), original.currency}) +
                " that can still be credited");
  auto shares = allowance_of(books, original, lines, options.amount);
  if (!shares) return fail(shares.error().message);
  Document draft = draft_correction(original, options.reason, now);
  draft.lines = *std::move(shares);
  return draft;
}

Document cancellation_of(const Document& invoice, const std::string& reason, WallTime now) {
  Document draft = draft_correction(invoice, reason, now);
  for (const Line& line : invoice.lines) draft.lines.push_back(negated(line));
  return draft;
}

}  // namespace gavel::ledger

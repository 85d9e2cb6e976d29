// Credit notes and settlement corrections.
#include <algorithm>

#include "common/base/plain_text.hpp"
#include "common/house/ledger/drafts.hpp"
#include "common/house/ledger/lines.hpp"
#include "common/house/ledger/reductions.hpp"
#include "common/house/ledger/tax_rounding.hpp"
#include "common/house/ledger/totals.hpp"
#include "common/house/sale/lot_number.hpp"
#include "common/house/sale/mistakes.hpp"

namespace gavel::ledger {
namespace {

/// The discounts that stand as lines of their own, and that the invoice's other lines no longer cover after `draft`.
std::vector<Line> uncovered_discounts(const Books& books, const Document& invoice, const Document& draft) {
  std::map<Item, Line> discounts;
  for (const Line& line : invoice.lines)
    if (line.kind == LineKind::discount && !is_reduction(line)) discounts[item_of(line)] = line;
  if (discounts.empty() || invoice.kind != DocumentKind::invoice) return {};
  Document left = draft;
  for (const Statement& one : books.statements)
    if (one.document.corrects == invoice.id)
      left.lines.insert(left.lines.end(), one.document.lines.begin(), one.document.lines.end());
  for (const Line& line : left.lines) discounts.erase(item_of(line));
  left.lines.insert(left.lines.end(), invoice.lines.begin(), invoice.lines.end());
  std::vector<Line> uncovered;
  if (std::ranges::any_of(totals_of(left).by_rate, [](const TaxTotal& row) { return row.net < 0; }))
    for (auto& [item, line] : discounts) uncovered.push_back(std::move(line));
  return uncovered;
}

}  // namespace

Document cancelling(const Books& books, const Statement& original, std::vector<const Line*> lines,
                    const std::string& reason, WallTime now) {
  const bool is_current = has(books.level, Feature::ledger_corrections);
  Document draft = draft_correction(original.document, reason, now);
  const Reductions granted(original.document, books.statements);
  std::ranges::sort(lines);  // They point into one document, so this is their order in it.
  for (const Line* line : lines) {
    draft.lines.push_back(negated(*line));
    if (!is_current && original.credited == 0) continue;
    for (const Line& reduction : granted.on(*line)) draft.lines.push_back(negated(reduction));
  }
  if (!is_current) return draft;
  for (const Line& discount : uncovered_discounts(books, original.document, draft))
    draft.lines.push_back(negated(discount));
  round_tax(draft, books.statements);
  return draft;
}

bool matches_result(const Books& books, const Document& document, const Line& line) {
  const auto lot = std::ranges::find(books.results, line.lot, &LotResult::lot);
  return lot != books.results.end() && matches_result(*lot, document, line);
}

bool matches_result(const LotResult& lot, const Document& document, const Line& line) {
  if (lot.state != sale::State::sold || lot.hammer != line.amount) return false;
  return is_for_consignor(document.kind) || is_billed_to(document, lot.paddle, lot.buyer);
}

std::vector<Document> corrections_for_lot(const Books& books, const std::string& lot, const std::string& reason,
                                          WallTime now) {
  std::vector<Document> drafts;
  for (const DocumentKind kind : {DocumentKind::invoice, DocumentKind::settlement}) {
    const StandingLines standing = standing_lines(books.statements, kind);
    const auto sold = standing.find({LineKind::lot, lot, 0});
    if (sold == standing.end()) continue;
    const Document& document = sold->second.statement->document;
    // The lot may have been sold again while the request waited.
    if (matches_result(books, document, *sold->second.line) && !sale::broken(sale::Mistake::bills_cancelled_lot))
      continue;
    const auto is_buyers = [&](const StandingLine& one, LineKind wanted) {
      return kind == DocumentKind::invoice && is_billed_to(one.statement->document, document.paddle, document.party) &&
             one.line->kind == wanted;
    };
    const bool is_last =
        std::ranges::count_if(standing, [&](const auto& one) { return is_buyers(one.second, LineKind::lot); }) == 1;
    std::map<const Statement*, std::vector<const Line*>> to_cancel;
    for (const auto& [item, one] : standing) {
      // Below level 4, a late discount became an invoice with a negative total. It lapses with the buyer's last lot.
      const bool lapses = is_last && is_buyers(one, LineKind::discount) && total_of(one.statement->document) < 0;
      if (lapses || (one.line->lot == lot && one.line->kind != LineKind::unsold))
        to_cancel[one.statement].push_back(one.line);
    }
    for (const auto& [statement, lines] : to_cancel)
      drafts.push_back(cancelling(books, *statement, lines, reason, now));
  }
  return drafts;
}

Result<Document> correction_of(const Books& books, DocumentId document, const CreditOptions& options, WallTime now) {
  const auto found =
      std::ranges::find(books.statements, document, [](const Statement& one) { return one.document.id; });
  if (found == books.statements.end())
    return fail("unknown_document"_code, "there is no such document", ErrorCode::not_found);
  const Document& original = found->document;
  if (original.corrects != 0)
    return fail(
        "document_is_correction"_code,
        original.number + " is itself a correction; use the document that it corrects, " + original.corrects_number);
  if (!is_plain_text(options.reason, 1, kMaxLabel))
    return fail("reason_required"_code,
                "a correction needs a reason in plain text of at most " + std::to_string(kMaxLabel) + " bytes");
  if (options.amount < 0) return fail("amount_invalid"_code, "the amount must be above 0");
  if (options.amount != 0 && original.kind != DocumentKind::invoice)
    return fail("correction_not_supported"_code,
                "you can credit an amount only on an invoice; add a fee or a discount to the next settlement instead");

  const auto is_of_lot = [](const Line* line, const std::string& lot) {
    return sale::lot_key(line->lot) == sale::lot_key(lot);
  };
  std::vector<const Line*> lines;
  for (const auto& [item, standing] : standing_lines(books.statements, original.kind))
    if (standing.statement == &*found) lines.push_back(standing.line);
  if (lines.empty()) return fail("already_cancelled"_code, original.number + " is already cancelled in full");
  for (const std::string& lot : options.lots)
    if (lot.empty() || std::ranges::none_of(lines, [&](const Line* line) { return is_of_lot(line, lot); }))
      return fail("unknown_line"_code,
                  original.number + " does not contain one of these lots, or that lot is already cancelled");
  if (!options.lots.empty())
    std::erase_if(lines, [&](const Line* line) {
      return std::ranges::none_of(options.lots, [&](const std::string& lot) { return is_of_lot(line, lot); });
    });
  if (options.amount == 0) return cancelling(books, *found, std::move(lines), options.reason, now);

  std::ranges::sort(lines);
  const Reductions granted(original, books.statements);
  for (const Amount left : {total_of(original) - found->credited, granted.room_for(LineKind::allowance, lines)})
    if (options.amount > left)
      return fail("credit_out_of_range"_code, "the amount exceeds the " +
                                                  format({std::max<Amount>(left, 0), original.currency}) +
                                                  " that can still be credited");
  Document draft = draft_correction(original, options.reason, now);
  draft.lines = granted.spread({.kind = LineKind::allowance, .amount = options.amount}, lines, books.level);
  if (has(books.level, Feature::ledger_corrections)) round_tax(draft, books.statements);
  return draft;
}

Document cancellation_of(const Document& invoice, const std::string& reason, WallTime now) {
  Document draft = draft_correction(invoice, reason, now);
  for (const Line& line : invoice.lines) draft.lines.push_back(negated(line));
  return draft;
}

}  // namespace gavel::ledger

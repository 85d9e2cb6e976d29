#include "common/house/ledger/fixed_terms.hpp"

#include <algorithm>

#include "common/house/ledger/drafts.hpp"
#include "common/house/ledger/lines.hpp"
#include "common/house/ledger/standing_terms.hpp"
#include "common/house/sale/mistakes.hpp"

namespace gavel::ledger {
namespace {

bool fixes_terms(const Line& line) { return line.kind != LineKind::unsold && !is_reduction(line); }

std::uint32_t tax_revision_of(const Line& line) { return line.terms ? line.terms->tax_revision : 0; }

/// Staff can give a lot a treatment, or a buyer a status, that the earlier table did not have.
TaxTable with_later_entries(const TaxTable& earlier, const Books& books) {
  const TaxTable& current = books.settings.tax;
  const auto is_new_status = [&](const std::string& status) {
    return std::ranges::count(earlier.rules, status, &TaxRule::buyer) == 0 &&
           (earlier.treatments.empty() || std::ranges::count(books.agreements, status, &Agreement::tax_status) > 0);
  };
  TaxTable table = earlier;
  for (const Treatment& one : current.treatments)
    if (find_treatment(earlier, one.name) == nullptr) table.treatments.push_back(one);
  table.rules.clear();
  for (const TaxRule& rule : current.rules)
    if (is_new_status(rule.buyer) || (!rule.lot.empty() && find_treatment(earlier, rule.lot) == nullptr))
      table.rules.push_back(rule);
  table.rules.insert(table.rules.end(), earlier.rules.begin(), earlier.rules.end());
  if (earlier.royalty.bands.empty() || earlier.royalty.currency != books.terms.currency)
    table.royalty = current.royalty;
  return table;
}

/// A line's own copy of its rates takes precedence, because its table may be unknown or may lack the treatment.
void keep_issued_rates(std::shared_ptr<const TaxTable>& table, const StandingLine& issued) {
  Treatment kept = issued.line->treatment;
  if (kept.name.empty() || table->treatments.empty()) return;
  if (const Treatment* listed = find_treatment(*table, kept.name)) {
    // Extra lines and settlements store other rates in these two fields.
    if (issued.line->kind != LineKind::lot)
      kept.set_line_rates(listed->hammer_tax(), kept.premium_tax());
    else if (is_for_consignor(issued.statement->document.kind))
      kept.set_line_rates(listed->hammer_tax(), listed->premium_tax());
    kept.wording = listed->wording;
    kept.translations = listed->translations;
    if (kept == *listed) return;
  }
  auto changed = std::make_shared<TaxTable>(*table);
  std::erase_if(changed->treatments, [&kept](const Treatment& one) { return one.name == kept.name; });
  changed->treatments.push_back(std::move(kept));
  table = std::move(changed);
}

}  // namespace

std::set<std::uint32_t> earlier_tax_revisions(const Books& books) {
  std::set<std::uint32_t> revisions;
  if (!has(books.level, Feature::fixed_terms)) return revisions;
  for (const Statement& one : books.statements)
    for (const Line& line : one.document.lines)
      if (fixes_terms(line)) revisions.insert(tax_revision_of(line));
  revisions.erase(books.settings.revision);
  return revisions;
}

std::optional<Bands> agreed_commission(const std::vector<Agreement>& agreements, const Party& consignor) {
  // If both records of a merged consignor had an agreement, each lot keeps the one that was made for it.
  std::optional<Bands> agreed;
  for (const Agreement& one : agreements) {
    if (one.paddle != 0 || !one.commission || !is_same_consignor(one.party, consignor)) continue;
    if (have_same_name(one.party, consignor)) return one.commission;
    if (!agreed) agreed = one.commission;
  }
  return agreed;
}

Result<LineTerms> commission_terms(const LotResult& lot, const std::optional<Bands>& standing, const Bands& usual,
                                   const StandingLine& earlier) {
  const auto with = [&](const std::optional<Bands>& fixed) {
    return LineTerms{0, lot.billing.commission.value_or(fixed.value_or(usual)), fixed};
  };
  if (earlier.line == nullptr || sale::broken(sale::Mistake::forgets_commission)) return with(standing);
  const Line& was = *earlier.line;
  if (was.terms) return with(was.terms->standing);
  const auto explains = [&was](const Bands& bands) { return sale::share_by(bands, was.amount) == -was.premium; };
  if (standing && explains(*standing)) return with(standing);
  if (lot.billing.commission || explains(usual)) return with({});
  const Document& settlement = earlier.statement->document;
  return fail("commission_unknown"_code, "the commission rate of lot " + was.lot + " is unknown: " + settlement.number +
                                             " charged " + format({-was.premium, settlement.currency}) + " on " +
                                             format({was.amount, settlement.currency}) +
                                             ", which today's terms do not explain. To confirm the rate, set the "
                                             "consignor's commission for this sale. See gavel ledger consignor --help");
}

FixedTerms::FixedTerms(const Books& books, DocumentKind kind, bool reissue)
    : books_(books), reissue_(reissue), current_(std::make_shared<TaxTable>(books.settings.tax)) {
  if (!has(books.level, Feature::fixed_terms)) return;
  for (const auto& [revision, table] : books.tax_tables)
    earlier_[revision] = std::make_shared<TaxTable>(with_later_entries(table, books));
  for (const Statement& one : books.statements) {
    if (one.document.kind != DocumentKind::invoice && one.document.kind != kind) continue;
    for (const Line& line : one.document.lines)
      if (fixes_terms(line)) issued_[{line.lot, line.extra}].push_back({&one, &line});
  }
}

FixedTerms::Tax FixedTerms::tax_of(const Key& key) const {
  if (!has(books_.level, Feature::fixed_terms)) return {current_};
  const auto lines = issued_.find(key);
  if (reissue_ || lines == issued_.end() || sale::broken(sale::Mistake::forgets_tax_rates))
    return {current_, LineTerms{books_.settings.revision}};
  // Only a reissue raises the revision.
  std::uint32_t revision = 0;
  for (const StandingLine& one : lines->second) revision = std::max(revision, tax_revision_of(*one.line));
  const auto earlier = earlier_.find(revision);
  Tax tax{earlier == earlier_.end() ? current_ : earlier->second, LineTerms{revision}};
  // An old settlement can have other rates than its invoice. It keeps its own.
  for (const DocumentKind kind : {DocumentKind::invoice, DocumentKind::settlement})
    for (const StandingLine& one : lines->second)
      if (one.statement->document.kind == kind && tax_revision_of(*one.line) == revision)
        keep_issued_rates(tax.table, one);
  return tax;
}

StandingLine FixedTerms::last_settled(const LotResult& lot) const {
  StandingLine earlier;
  if (const auto lines = issued_.find({lot.lot, 0}); lines != issued_.end())
    for (const StandingLine& one : lines->second)
      if (one.line->kind == LineKind::lot && is_for_consignor(one.statement->document.kind) &&
          is_same_consignor(one.statement->document.party, lot.consignor))
        earlier = one;
  return earlier;
}

Result<Line> FixedTerms::proceeds_of(const LotResult& lot) const {
  const StandingLine earlier = reissue_ ? StandingLine() : last_settled(lot);
  LotResult agreed = lot;
  if (!agreed.billing.commission) agreed.billing.commission = agreed_commission(books_.agreements, lot.consignor);
  auto terms =
      commission_terms(agreed, agreed_commission(books_.standing, lot.consignor), books_.terms.commission, earlier);
  if (!terms) return fail(terms.error().refusal, terms.error().message);
  if (earlier.line != nullptr && earlier.line->terms) terms->vat = earlier.line->terms->vat;
  if (!terms->vat.has_value()) terms->vat = vat_choice_for(books_.vat, lot.consignor);
  const Tax tax = tax_of(lot);
  auto line = Pricing(*tax.table, books_.terms, {}, language_of(lot.consignor, books_.settings))
                  .proceeds(lot, terms->commission.value(), terms->vat);
  if (line && tax.terms) {
    terms->tax_revision = tax.terms->tax_revision;
    line->terms = *std::move(terms);
  }
  return line;
}

}  // namespace gavel::ledger

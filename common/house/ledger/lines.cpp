#include "common/house/ledger/lines.hpp"

#include <algorithm>

#include "common/house/ledger/released.hpp"
#include "common/house/ledger/tax_rounding.hpp"
#include "common/house/ledger/totals.hpp"
#include "common/house/sale/charges.hpp"

namespace gavel::ledger {
namespace {

using sale::share_by;

/// The treatment for a sale without a tax table.
Treatment single_rate(TaxRate on_amount, TaxRate on_premium, TaxRate on_commission) {
  Treatment treatment{.commission_rate = on_commission.rate(), .commission_tenths = on_commission.tenths()};
  treatment.set_line_rates(on_amount, on_premium);
  return treatment;
}

Line line_of_lot(LineKind kind, const LotResult& lot) {
  return {.kind = kind, .lot = lot.lot, .description = lot.title, .quantity = lot.quantity};
}

}  // namespace

const Treatment* find_treatment(const TaxTable& table, const std::string& name) {
  const auto found = std::ranges::find(table.treatments, name, &Treatment::name);
  return found == table.treatments.end() ? nullptr : &*found;
}

Amount royalty_on(Amount hammer, const RoyaltyScale& scale) {
  if (hammer < scale.threshold) return 0;
  const Amount royalty = share_by(scale.bands, hammer);
  return scale.cap == 0 ? royalty : std::min(royalty, scale.cap);
}

Line negated(Line line) {
  for (Amount* amount : {&line.amount, &line.premium, &line.amount_tax, &line.premium_tax, &line.fair_value})
    *amount = -*amount;
  return line;
}

Treatment in_language(Treatment treatment, const std::string& language) {
  const std::string base = language.substr(0, language.find_first_of("-_"));
  for (const std::string& wanted : {base, language})
    for (const Translation& one : treatment.translations)
      if (one.language == wanted) treatment.wording = one.text;
  treatment.translations.clear();
  return treatment;
}

Result<Treatment> Pricing::treatment_for(const std::string& name, Treatment otherwise) const {
  const auto rule = std::ranges::find_if(table_.rules, [&](const TaxRule& one) {
    return one.buyer == tax_status_ && (one.lot.empty() || one.lot == name);
  });
  // A rule for any lot must not hide a misspelled treatment.
  for (const std::string& wanted : {name, rule == table_.rules.end() ? std::string() : rule->treatment}) {
    if (wanted.empty()) continue;
    const Treatment* found = find_treatment(table_, wanted);
    if (found == nullptr)
      return fail("unknown_tax_treatment"_code,
                  "the tax table has no treatment '" + wanted + "'. List the treatments with gavel ledger tax show");
    otherwise = *found;
  }
  return in_language(std::move(otherwise), language_);
}

Result<Treatment> Pricing::treatment_of(const LotResult& lot) const {
  auto treatment = treatment_for(lot.billing.tax_treatment.empty() ? terms_.tax_treatment : lot.billing.tax_treatment,
                                 single_rate(lot.taxed == sale::Taxed::both ? terms_.tax_rate() : TaxRate(),
                                             terms_.tax_rate(), terms_.tax_rate()));
  if (!treatment) return fail(treatment.error().refusal, "lot " + lot.lot + ": " + treatment.error().message);
  return treatment;
}

Result<Line> Pricing::purchase(const LotResult& lot) const {
  auto treatment = treatment_of(lot);
  if (!treatment) return fail(treatment.error().refusal, treatment.error().message);
  Line line = line_of_lot(LineKind::lot, lot);
  line.treatment = *std::move(treatment);
  line.fair_value = lot.fair_value;
  line.ownership = lot.billing.ownership;
  line.amount = lot.hammer;
  line.amount_tax = tax_on(line.amount, line.treatment.hammer_tax());
  line.premium = share_by(lot.billing.premium.value_or(terms_.premium), lot.hammer);
  line.premium_tax = tax_on(line.premium, line.treatment.premium_tax());
  // The lot's own treatment determines how its premium is quoted. An exempt buyer pays that premium less its tax.
  if (const auto quoted = Pricing(table_, terms_).treatment_of(lot); quoted && quoted->gross_premium) {
    const Amount contained = tax_within(line.premium, quoted->premium_tax());
    line.premium -= contained;
    line.premium_tax = quoted->premium_tax() == line.treatment.premium_tax()
                           ? contained
                           : tax_on(line.premium, line.treatment.premium_tax());
  }
  // A sale's single rate is rounded once, on the sum of the hammer price and the premium.
  if (line.treatment.name.empty() && lot.taxed == sale::Taxed::both)
    line.amount_tax = tax_on(line.amount + line.premium, terms_.tax_rate()) - line.premium_tax;
  return line;
}

Result<Line> Pricing::proceeds(const LotResult& lot, const Bands& commission, std::optional<bool> vat) const {
  auto treatment = treatment_of(lot);
  if (!treatment) return fail(treatment.error().refusal, treatment.error().message);
  Line line = line_of_lot(LineKind::lot, lot);
  line.treatment = *std::move(treatment);
  line.treatment.set_line_rates(vat.value_or(!lot.consignor.vat_id.empty()) ? line.treatment.payout_tax() : TaxRate(),
                                line.treatment.commission_tax());
  line.amount = lot.hammer;
  line.amount_tax = tax_on(lot.hammer, line.treatment.hammer_tax());
  line.premium = -share_by(commission, lot.hammer);
  line.premium_tax = -tax_on(-line.premium, line.treatment.premium_tax());
  return line;
}

Result<Line> Pricing::royalty(const LotResult& lot) const {
  if (table_.royalty.bands.empty() || table_.royalty.currency != terms_.currency)
    return fail("royalty_scale_missing"_code,
                "lot " + lot.lot + " has a resale right, but the tax table has no royalty scale in " +
                    std::string(terms_.currency.code()) + ". Set one with gavel ledger tax set --royalty");
  return Line{.kind = LineKind::royalty, .lot = lot.lot, .amount = royalty_on(lot.hammer, table_.royalty)};
}

Result<Line> Pricing::extra(const Extra& extra) const {
  Line line{.kind = extra.kind, .description = extra.description, .amount = extra.amount, .extra = extra.id};
  if (!extra.treatment.empty() || (extra.kind != LineKind::donation && extra.kind != LineKind::royalty)) {
    auto treatment = treatment_for(extra.treatment.empty() ? table_.services : extra.treatment,
                                   single_rate(terms_.tax_rate(), terms_.tax_rate(), {}));
    if (!treatment)
      return fail(treatment.error().refusal,
                  "extra line " + std::to_string(extra.id) + ": " + treatment.error().message);
    line.treatment = *std::move(treatment);
    // An extra line is a service of the house, so it is taxed like the premium.
    line.treatment.set_line_rates(line.treatment.premium_tax(), line.treatment.premium_tax());
    line.amount_tax = tax_on(line.amount, line.treatment.hammer_tax());
  }
  return extra.kind == LineKind::discount ? negated(std::move(line)) : line;
}

Result<Line> quote_for(Amount hammer, const sale::LotTerms& lot, const sale::Terms& terms, const TaxTable& table) {
  const SaleTerms sale_terms = terms_of(terms);
  const LotResult result = result_of(lot, sale::State::sold, 0, hammer, {});
  const Pricing pricing(table, sale_terms);
  auto line = pricing.purchase(result);
  if (!line) return line;
  Document invoice{.lines = {*std::move(line)}};
  round_tax(invoice);
  line = std::move(invoice.lines.front());
  if (lot.billing.resale_right == ResaleRight::buyer) {
    auto royalty = pricing.royalty(result);
    if (!royalty) return royalty;
    line->amount += royalty->amount;
  }
  return as_printed(*std::move(line));
}

bool needs_tax_table(const sale::LotTerms& lot, const sale::Terms& terms) {
  return !terms.tax_treatment.empty() || !lot.billing.tax_treatment.empty() ||
         lot.billing.resale_right == ResaleRight::buyer;
}

}  // namespace gavel::ledger

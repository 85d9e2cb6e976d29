#include "common/house/ledger/shop_documents.hpp"

#include <algorithm>
#include <utility>

#include "common/house/ledger/drafts.hpp"
#include "common/house/ledger/lines.hpp"
#include "common/house/ledger/standing_terms.hpp"
#include "common/house/ledger/tax_rounding.hpp"
#include "common/house/sale/charges.hpp"

namespace gavel::ledger {
namespace {

Result<std::vector<Line>> shop_settlement_lines(const consigned::ShopProceeds& sold, const Settings& settings,
                                                std::optional<bool> vat, Level level) {
  const SaleTerms& terms = sold.goods.terms;
  LotResult lot = sold.goods.lot;
  lot.billing.tax_treatment = sold.treatment.name;
  TaxTable table = settings.tax;
  table.treatments.push_back(sold.treatment);  // It is found only if the house has removed the original.
  if (has(level, Feature::fixed_terms)) {
    // The invoice fixes the rates. Its wording is in the buyer's language.
    Treatment& listed = *std::ranges::find(table.treatments, sold.treatment.name, &Treatment::name);
    Treatment invoiced = sold.treatment;
    invoiced.wording = listed.wording;
    invoiced.translations = listed.translations;
    listed = std::move(invoiced);
  }
  SaleTerms single_rate = terms;
  single_rate.tax_treatment.clear();
  const Pricing pricing(table, single_rate, {}, language_of(lot.consignor, settings));
  const Bands commission = lot.billing.commission.value_or(terms.commission);
  auto proceeds = pricing.proceeds(lot, commission, vat);
  if (!proceeds) return fail(proceeds.error().refusal, proceeds.error().message);
  if (has(level, Feature::fixed_terms)) proceeds->terms = LineTerms{.commission = commission, .vat = vat};
  proceeds->ownership = lot.billing.ownership;
  std::vector<Line> lines{*std::move(proceeds)};
  // The shop adds nothing to its price, so a royalty comes out of the proceeds even if the buyer was to pay it.
  if (lot.billing.resale_right != ResaleRight::none) {
    auto royalty = pricing.royalty(lot);
    if (!royalty) return fail(royalty.error().refusal, royalty.error().message);
    if (royalty->amount != 0) lines.push_back(negated(*std::move(royalty)));
  }
  for (Line& line : lines) {
    line.extra = sold.id;
    if (!terms.sale.empty()) line.lot = terms.sale + '/' + lot.lot;
  }
  return lines;
}

}  // namespace

void tax_as_lot(Line& line, const handover::Consignment& goods, const Settings& settings, const Party& buyer) {
  const auto in_sale = Pricing(settings.tax, goods.terms, {}, language_of(buyer, settings)).purchase(goods.lot);
  if (!in_sale || (in_sale->treatment.name.empty() && goods.terms.tax_rate() == TaxRate())) return;
  const Amount price = line.total();
  line.treatment = in_sale->treatment;
  line.amount_tax = sale::tax_within(price, line.treatment.hammer_tax());
  line.amount = price - line.amount_tax;
}

Result<std::vector<Document>> shop_settlements(const std::vector<consigned::ShopProceeds>& proceeds,
                                               const Settings& settings, const VatChoices& vat, WallTime now,
                                               Level level) {
  std::vector<Document> drafts;
  for (const consigned::ShopProceeds& sold : proceeds) {
    const auto lines = shop_settlement_lines(sold, settings, vat_choice_for(vat, sold.goods.lot.consignor), level);
    if (!lines) return fail(lines.error().refusal, lines.error().message);
    const SaleTerms& terms = sold.goods.terms;
    auto draft = std::ranges::find_if(drafts, [&](const Document& one) {
      return one.currency == terms.currency && one.party.key == sold.goods.lot.consignor.key &&
             one.lines.size() + lines->size() <= kMaxLines;
    });
    if (draft == drafts.end())
      draft = drafts.insert(draft, Document{.kind = DocumentKind::settlement,
                                            .zone = terms.zone,
                                            .currency = terms.currency,
                                            .issued = now,
                                            .issuer = settings.issuer,
                                            .party = sold.goods.lot.consignor});
    draft->supplied = std::max(draft->supplied, sold.goods.lot.ended);
    draft->lines.insert(draft->lines.end(), lines->begin(), lines->end());
  }
  for (Document& draft : drafts) round_tax(draft);
  return drafts;
}

std::vector<Line> refunded_parts(std::vector<Line> lines, Amount amount) {
  __extension__ using Wide = __int128;
  const bool is_one_line = std::ranges::count(lines, amount, &Line::total) == 1;
  Amount left = 0;
  for (Line& line : lines) {
    if (is_one_line && line.total() != amount) line.amount = line.amount_tax = 0;
    left += line.total();
  }
  // A line that is paid back in full keeps its tax, so that it adds up to zero. The others are rounded together.
  Document partial;
  std::vector<Line*> places;
  for (Line& line : lines) {
    const Amount whole = line.total();
    const Amount share = whole == 0 ? 0 : static_cast<Amount>(Wide{whole} * amount / left);
    amount -= share;
    left -= whole;
    if (share == whole) continue;
    line.amount_tax = sale::tax_within(share, line.treatment.hammer_tax());
    line.amount = share - line.amount_tax;
    partial.lines.push_back(line);
    places.push_back(&line);
  }
  round_tax(partial);
  for (std::size_t i = 0; i < places.size(); ++i) *places[i] = std::move(partial.lines[i]);
  return lines;
}

}  // namespace gavel::ledger

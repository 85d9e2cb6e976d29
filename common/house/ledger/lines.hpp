// Prices one line of an invoice or a settlement. tax_rounding.hpp then rounds the tax of the whole document.
#pragma once

#include <string>

#include "common/base/result.hpp"
#include "common/house/sale/charges.hpp"
#include "common/wire/ledger/records.hpp"

namespace gavel::ledger {

/// Returns null if the table has no such row.
const Treatment* find_treatment(const TaxTable& table, const std::string& name);
using sale::tax_on;
using sale::tax_within;
Amount royalty_on(Amount hammer, const RoyaltyScale& scale);

/// Prices the lines of one party in one sale. It keeps references to its arguments.
class Pricing {
 public:
  /// `tax_status` is the buyer's, and selects rules of the table. `language` selects the wording.
  Pricing(const TaxTable& table, const SaleTerms& terms, std::string tax_status = {}, std::string language = {})
      : table_(table), terms_(terms), tax_status_(std::move(tax_status)), language_(std::move(language)) {}

  /// The hammer price and the buyer's premium.
  Result<Line> purchase(const LotResult& lot) const;
  /// The hammer price less the commission. Who bought the lot does not affect it. `vat` is as in LineTerms.
  Result<Line> proceeds(const LotResult& lot, const Bands& commission, std::optional<bool> vat) const;
  /// These two are positive if the party pays.
  Result<Line> royalty(const LotResult& lot) const;
  Result<Line> extra(const Extra& extra) const;

 private:
  /// The treatment called `name`, or `otherwise` if that is empty, after the rules for the buyer.
  Result<Treatment> treatment_for(const std::string& name, Treatment otherwise) const;
  Result<Treatment> treatment_of(const LotResult& lot) const;

  const TaxTable& table_;
  const SaleTerms& terms_;
  std::string tax_status_;
  std::string language_;
};

/// The same line with the opposite signs.
Line negated(Line line);
/// The copy of a treatment that a line keeps.
Treatment in_language(Treatment treatment, const std::string& language);

/// What a buyer without a tax status pays for a lot, as an invoice prints it. `amount` includes a resale royalty that
/// the buyer pays.
Result<Line> quote_for(Amount hammer, const sale::LotTerms& lot, const sale::Terms& terms, const TaxTable& table);
/// Whether quote_for() reads the table for this lot.
bool needs_tax_table(const sale::LotTerms& lot, const sale::Terms& terms);

}  // namespace gavel::ledger

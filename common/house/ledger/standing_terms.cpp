#include "common/house/ledger/standing_terms.hpp"

#include <algorithm>
#include <set>

#include "common/house/sale/charges.hpp"

namespace gavel::ledger {
namespace {

std::uint64_t current_person_of(const Party& party) { return party.key.is_set() ? party.key.person : party.person; }

}  // namespace

VatChoices vat_choices_in(const StandingTermsList& standing) {
  VatChoices choices;
  for (const StandingTerms& terms : standing.terms)
    if (terms.vat) choices[terms.person] = terms.vat == ConsignorVat::yes;
  return choices;
}

std::optional<bool> vat_choice_for(const VatChoices& choices, const Party& consignor) {
  const auto found = choices.find(current_person_of(consignor));
  return found == choices.end() ? std::nullopt : std::optional(found->second);
}

Amount unconfirmed_vat_of(const Document& document) {
  const bool has_vat_id = !document.party.vat_id.empty();
  // Only a consignor with a customer record can have had a VAT ID.
  if (document.kind != DocumentKind::settlement || (!has_vat_id && current_person_of(document.party) == 0)) return 0;
  Amount tax = 0;
  for (const Line& line : document.lines)
    if (line.kind == LineKind::lot && !(line.terms && line.terms->vat.has_value()))
      tax += has_vat_id ? line.amount_tax : sale::tax_on(line.amount, line.treatment.payout_tax());
  return tax;
}

void add_standing_terms(Books& books, const StandingTermsList& standing) {
  books.vat = vat_choices_in(standing);
  std::set<std::uint64_t> seen;
  for (const LotResult& lot : books.results) {
    const std::uint64_t person = current_person_of(lot.consignor);
    const auto found = std::ranges::lower_bound(standing.terms, person, {}, &StandingTerms::person);
    if (found == standing.terms.end() || found->person != person || !seen.insert(person).second) continue;
    const auto& commission = found->commission;
    if (!commission || (commission->size() > 1 && found->currency != books.terms.currency.code())) continue;
    books.standing.push_back({.sale = books.terms.sale, .party = lot.consignor, .commission = commission});
  }
}

}  // namespace gavel::ledger

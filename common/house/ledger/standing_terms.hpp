// Applies consignors' standing terms to one sale.
#pragma once

#include "common/house/ledger/books.hpp"
#include "common/wire/ledger/standing_terms.hpp"

namespace gavel::ledger {

/// Fills in Books::standing and Books::vat. The parties must have their keys.
void add_standing_terms(Books& books, const StandingTermsList& standing);

VatChoices vat_choices_in(const StandingTermsList& standing);
/// Nothing if staff have not chosen. The consignor's VAT ID then decides.
std::optional<bool> vat_choice_for(const VatChoices& choices, const Party& consignor);
/// The tax that depends only on the consignor's VAT ID. The settlement pays it out if it has one, and omits it
/// otherwise.
Amount unconfirmed_vat_of(const Document& document);

}  // namespace gavel::ledger

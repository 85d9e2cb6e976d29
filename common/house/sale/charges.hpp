// What buyers pay and sellers get. Each amount is rounded half up to the minor unit for each lot, and then added.
#pragma once

#include <utility>

#include "common/wire/sale/records.hpp"

namespace gavel::sale {

/// Applies each rate to its part of an amount that is not negative, and rounds the sum half up.
Amount share_by(const Bands& bands, Amount amount);

/// The tax on a net amount, and the tax in an amount that includes it. Both round half away from zero.
Amount tax_on(Amount net, TaxRate rate);
Amount tax_within(Amount gross, TaxRate rate);
/// `amount` times the fraction, rounded half away from zero. Returns 0 unless the denominator is positive.
Amount scaled(Amount amount, Amount numerator, Amount denominator);

Charges charges_for(Amount hammer, Taxed taxed, const Terms& sale);

/// Whether `these` charge more than `those` at some hammer price.
bool is_dearer(const Bands& these, const Bands& those);

struct Proceeds {
  Amount hammer = 0;
  Amount commission = 0;
  Amount tax = 0;  ///< The tax on the commission.
  Amount payout() const { return hammer - commission - tax; }
};
Proceeds proceeds_of(Amount hammer, const Terms& sale);

/// Four characters such as "R7K2". The first is a letter, so a series cannot be mistaken for a number.
std::string series_of(std::uint64_t identity);
/// An invoice's series, empty before the first restore, and its number within that series.
std::pair<std::string, std::uint32_t> place_in_series(const std::vector<Restore>& restores, std::uint32_t number);
/// "winter-0007", or "winter-R7K2-0001" after a restore; empty for 0.
std::string invoice_name(const std::string& sale, const std::vector<Restore>& restores, std::uint32_t number);
/// The position of an invoice from its place in a series; 0 if this sale cannot have such an invoice.
std::uint32_t invoice_at(const std::vector<Restore>& restores, std::string_view series, std::uint32_t serial);
Charges sum_of(const Invoice& invoice);
Amount paid_of(const Invoice& invoice);
/// The balance, which is negative if a refund is due. It is 0 for a credit note, which reduces its invoice's balance.
Amount open_of(const Invoice& invoice);
/// Whether a payment is still waiting for the payment service.
bool is_being_paid(const Invoice& invoice);

}  // namespace gavel::sale

#include "common/house/sale/charges.hpp"

#include <algorithm>

namespace gavel::sale {

// Whole units and their fractions are summed separately, so that no product overflows.
Amount share_by(const Bands& bands, Amount amount) {
  Amount units = 0;
  Amount fractions = 0;
  for (std::size_t i = 0; i < bands.size() && bands[i].from < amount; ++i) {
    const Amount part = (i + 1 < bands.size() ? std::min(amount, bands[i + 1].from) : amount) - bands[i].from;
    units += part / kWhole * bands[i].rate;
    fractions += part % kWhole * bands[i].rate;
  }
  return units + (fractions + kWhole / 2) / kWhole;
}

Amount scaled(Amount amount, Amount numerator, Amount denominator) {
  if (denominator <= 0) return 0;
  __extension__ using Wide = __int128;
  const Wide twice = Wide{amount} * numerator * 2;
  return static_cast<Amount>((twice + (twice < 0 ? -denominator : denominator)) / (Wide{denominator} * 2));
}

Amount tax_on(Amount net, TaxRate rate) { return scaled(net, rate.millionths, TaxRate::kScale); }

Amount tax_within(Amount gross, TaxRate rate) {
  return scaled(gross, rate.millionths, Amount{TaxRate::kScale} + rate.millionths);
}

Charges charges_for(Amount hammer, Taxed taxed, const Terms& sale) {
  const Amount premium = share_by(sale.premium, hammer);
  return {hammer, premium, tax_on(taxed == Taxed::both ? hammer + premium : premium, sale.tax_rate())};
}

Proceeds proceeds_of(Amount hammer, const Terms& sale) {
  const Amount commission = share_by(sale.commission, hammer);
  return {hammer, commission, tax_on(commission, sale.tax_rate())};
}

bool is_dearer(const Bands& these, const Bands& those) {
  const auto at = [&](Amount price) { return share_by(these, price) > share_by(those, price); };
  const auto at_start = [&](const Band& band) { return at(band.from); };
  return at(kMaxAmount) || std::ranges::any_of(these, at_start) || std::ranges::any_of(those, at_start);
}

std::string series_of(std::uint64_t identity) {
  constexpr std::string_view kSymbols = "ABCDEFGHJKMNPQRSTVWXYZ0123456789";  // Without I, L, O and U.
  constexpr std::size_t kLetters = 22;
  std::string series;
  for (const std::size_t base : {kLetters, kSymbols.size(), kSymbols.size(), kSymbols.size()}) {
    series += kSymbols[identity % base];
    identity /= base;
  }
  return series;
}

std::pair<std::string, std::uint32_t> place_in_series(const std::vector<Restore>& restores, std::uint32_t number) {
  for (auto restore = restores.rbegin(); restore != restores.rend(); ++restore)
    if (number > restore->invoices) return {restore->series, number - restore->invoices};
  return {"", number};
}

std::string invoice_name(const std::string& sale, const std::vector<Restore>& restores, std::uint32_t number) {
  if (number == 0) return "";
  const auto [series, serial] = place_in_series(restores, number);
  const std::string digits = std::to_string(serial);
  return sale + "-" + (series.empty() ? "" : series + "-") +
         std::string(4 - std::min<std::size_t>(digits.size(), 4), '0') + digits;
}

std::uint32_t invoice_at(const std::vector<Restore>& restores, std::string_view series, std::uint32_t serial) {
  const auto restore = std::ranges::find(restores, series, &Restore::series);
  const std::uint32_t number = serial + (restore == restores.end() ? 0 : restore->invoices);
  return place_in_series(restores, number) == std::pair(std::string(series), serial) ? number : 0;
}

Charges sum_of(const Invoice& invoice) {
  Charges sum;
  for (const auto& line : invoice.lines) {
    sum.hammer += line.charges.hammer;
    sum.premium += line.charges.premium;
    sum.tax += line.charges.tax;
  }
  return sum;
}

Amount paid_of(const Invoice& invoice) {
  Amount paid = 0;
  for (const auto& payment : invoice.payments)
    if (payment.state == PaymentState::made) paid += payment.amount;
  return paid;
}

Amount open_of(const Invoice& invoice) {
  return invoice.corrects != 0 ? 0 : sum_of(invoice).total() - invoice.credited - paid_of(invoice);
}

bool is_being_paid(const Invoice& invoice) {
  return std::any_of(invoice.payments.begin(), invoice.payments.end(),
                     [](const Payment& one) { return is_under_way(one.state); });
}

}  // namespace gavel::sale

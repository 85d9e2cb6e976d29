#include "node/house/ledger/numbering.hpp"

#include <algorithm>
#include <charconv>
#include <utility>

#include "common/house/sale/charges.hpp"
#include "common/house/sale/mistakes.hpp"
#include "common/wire/recovery.hpp"
#include "node/house/ledger/stored.hpp"

namespace gavel::ledger {
namespace {

/// Splits a number into its prefix and its serial.
std::pair<std::string, std::uint64_t> split_number(const std::string& number) {
  const std::size_t digits = number.find_last_not_of("0123456789") + 1;
  std::uint64_t serial = 0;
  std::from_chars(number.data() + digits, number.data() + number.size(), serial);
  return {number.substr(0, digits), serial};
}

std::string new_series(const Context& context) {
  return sale::series_of(
      digest_of(std::to_string(context.slot.value) + " " + std::to_string(context.time.micros)).value);
}

}  // namespace

void Numbering::observe(const Context& context) {
  // The stored index may lag by this much, which is far less than a jump, so that most commands need not write it.
  constexpr std::uint64_t kLag = wire::kRecoverySlots / 256;
  const auto before = series_.find(1);
  SeriesRow row = before.value_or(SeriesRow{});
  if (context.slot.value < row.log_index + kLag) return;
  if (wire::recovered_since(Slot{row.log_index}, context.slot)) row.name = new_series(context);
  row.log_index = context.slot.value;
  put_row(series_, before, row);
}

void Numbering::on_restored_cluster(const Context& context) {
  const auto before = series_.find(1);
  if ((before && !before->name.empty()) || any_counter_.first()) return;
  put_row(series_, before, SeriesRow{.log_index = context.slot.value, .name = new_series(context)});
}

std::string Numbering::next(const Document& document, const std::string& sale_series) {
  std::string series = this->series();
  if (series.empty()) series = sale_series;
  const std::string prefix = (document.sale.empty() ? "SHOP" : document.sale) + "-" +
                             (series.empty() ? "" : series + "-") + (is_for_consignor(document.kind) ? "S" : "");
  const auto before = counters_.find(prefix);
  const CounterRow row{prefix, before ? before->serial + 1 : 1};
  put_row(counters_, before, {prefix, row.serial + (sale::broken(sale::Mistake::skips_numbers) ? 1 : 0)});
  const std::string digits = std::to_string(row.serial);
  return prefix + std::string(4 - std::min<std::size_t>(digits.size(), 4), '0') + digits;
}

void Numbering::reserve(const std::string& number) {
  const auto [prefix, serial] = split_number(number);
  const auto before = counters_.find(prefix);
  if (!before || before->serial < serial) put_row(counters_, before, CounterRow{prefix, serial});
}

std::string payment_key(const std::string& sale_identity, const Statement& invoice) {
  const auto [prefix, serial] = split_number(invoice.document.number);
  return "sale-" + sale_identity + prefix.substr(invoice.document.sale.size()) + std::to_string(serial) + "-" +
         std::to_string(invoice.payments.size() + 1);
}

}  // namespace gavel::ledger

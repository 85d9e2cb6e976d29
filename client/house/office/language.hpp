// The words and formats of documents in one language. The build embeds each file in languages/.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/money.hpp"
#include "common/base/time.hpp"
#include "common/wire/sale/terms.hpp"

namespace gavel::office {

class Language {
 public:
  using Entries = std::map<std::string, std::string, std::less<>>;

  /// Accepts "de", "de-CH" or "de_CH". Uses `fallback` for an unknown language, and English if that is unknown too.
  /// The fallback is the house's language. Only its region counts, because a tax is named where the house is.
  Language(std::string_view code, std::string_view fallback);
  explicit Language(std::string_view code = "en") : Language(code, code) {}
  static std::vector<std::string> codes();

  const std::string& code() const { return code_; }
  const Entries& entries() const { return *entries_; }

  /// Fills in the placeholders {0}, {1} and so on. Placeholders within the values stay as they are.
  std::string say(std::string_view key, std::initializer_list<std::string_view> values = {}) const;
  /// Turns "-1234.50" into "−1,234.50".
  std::string number(std::string_view plain) const;
  /// "1,234.50".
  std::string amount(Money money) const { return number(format_amount(money)); }
  /// "€1,234.50".
  std::string money(Money money) const;
  /// A rate in thousandths of a percent, as "8.875%".
  std::string percent(std::uint32_t rate) const { return percent(sale::TaxRate::of(rate)); }
  std::string percent(sale::TaxRate rate) const;
  /// "7 Jan 2027".
  std::string date(WallTime time, const std::string& zone) const;

 private:
  std::string code_;
  const Entries* entries_ = nullptr;
};

/// "€", or the code of a currency that has no well-known symbol.
std::string currency_symbol(Currency currency);
/// "7.7%".
std::string print_rate(std::uint32_t rate);
std::string print_rate(sale::TaxRate rate);

}  // namespace gavel::office

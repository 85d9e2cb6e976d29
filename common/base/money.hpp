// Money: a 64-bit count of minor units (cents, yen, fils) and the currency that they are in. Sums that overflow or mix
// currencies are not made: they come back as nothing, and the caller refuses. Text is read by exact decimal arithmetic;
// what a person typed wrong is answered with what would have been right. There is no floating point here.
#pragma once

#include <array>
#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "common/base/level.hpp"
#include "common/base/result.hpp"

namespace gavel {

/// A currency that Gavel knows, by its ISO 4217 code. The default is EUR.
class Currency {
 public:
  constexpr Currency() = default;

  /// Three upper-case letters of an ISO 4217 currency that has a minor unit.
  static Result<Currency> parse(std::string_view code);
  /// Accepts only the currencies that programs of this feature level know, and refuses others in their exact words.
  static Result<Currency> parse(std::string_view code, Level level);
  /// The lowest feature level that knows this currency.
  Level since() const;

  std::string_view code() const { return {letters_.data(), letters_.size() - 1}; }
  /// Digits after the decimal point, 0 to 4.
  int exponent() const;
  /// Minor units in one major unit: 1, 100, 1000 or 10000.
  std::int64_t scale() const;

  constexpr auto operator<=>(const Currency&) const = default;

 private:
  explicit constexpr Currency(std::array<char, 4> letters) : letters_(letters) {}

  /// And a zero: a whole word is copied and compared at once.
  alignas(4) std::array<char, 4> letters_{'E', 'U', 'R'};
};

/// An amount; may be negative. Comparing amounts of two currencies is meaningless: compare the currencies first.
struct Money {
  std::int64_t minor = 0;
  Currency currency;

  constexpr bool operator==(const Money&) const = default;
};

/// The sum, or nothing if it overflows or the currencies differ.
inline std::optional<Money> checked_add(Money a, Money b) {
  Money sum{0, a.currency};
  if (a.currency != b.currency || __builtin_add_overflow(a.minor, b.minor, &sum.minor)) return {};
  return sum;
}

/// Reads an amount as people write it: "120.5", "1.234,56", "25,-", "120.00 USD", "€25"; `otherwise` is the currency
/// when none is written. Refused, in words for the person who typed it: what may mean two things ("1,234"), signs, more
/// decimals than the currency has, what does not fit 64 bits.
Result<Money> parse_money(std::string_view text, Currency otherwise = {});

/// "120.00", "-0.05", "120" for yen: always as many decimals as the currency has.
std::string format_amount(Money money);
/// "120.00 EUR".
std::string format(Money money);

}  // namespace gavel

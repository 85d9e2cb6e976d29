#include "tools/payment/stripe/amounts.hpp"

#include <string_view>

#include "common/base/ascii.hpp"

namespace gavel::payment::stripe {
namespace {

/// Stripe accepts eight digits, and twelve for IDR.
constexpr std::int64_t kMaxAmount = 99'999'999;
constexpr std::int64_t kMaxRupiah = 999'999'999'999;

/// Stripe's minor units in one major unit.
std::int64_t scale_of(Currency currency) {
  const auto is_in = [&](std::string_view codes) { return codes.find(currency.code()) != std::string_view::npos; };
  if (is_in("BIF CLP DJF GNF JPY KMF KRW MGA PYG RWF VND VUV XAF XOF XPF")) return 1;
  return is_in("BHD JOD KWD OMR TND") ? 1000 : 100;
}

}  // namespace

Result<std::int64_t> to_stripe(Money amount) {
  const std::int64_t ours = amount.currency.scale();
  const std::int64_t theirs = scale_of(amount.currency);
  const Money most = from_stripe(amount.currency.code() == "IDR" ? kMaxRupiah : kMaxAmount, amount.currency);
  if (amount.minor > most.minor) return fail("a card payment can be at most " + format(most));
  // With three decimals, Stripe requires the last one to be 0.
  const std::int64_t step = ours / (theirs == 1000 ? 100 : theirs);
  if (step > 1 && amount.minor % step != 0)
    return fail("a card payment must be a multiple of " + format(Money{step, amount.currency}));
  return amount.minor * theirs / ours;
}

Money from_stripe(std::int64_t amount, Currency currency) {
  const std::int64_t ours = currency.scale();
  const std::int64_t theirs = scale_of(currency);
  return {ours >= theirs ? amount * (ours / theirs) : amount / (theirs / ours), currency};
}

std::string stripe_code(Currency currency) { return lower_case(currency.code()); }

}  // namespace gavel::payment::stripe

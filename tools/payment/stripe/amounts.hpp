// Converts between Gavel's minor units, which follow ISO 4217, and Stripe's, which differ for a few currencies.
#pragma once

#include <cstdint>
#include <string>

#include "common/base/money.hpp"
#include "common/base/result.hpp"

namespace gavel::payment::stripe {

/// The error is for the payer to read.
Result<std::int64_t> to_stripe(Money amount);
Money from_stripe(std::int64_t amount, Currency currency);
/// The currency's code in lower case.
std::string stripe_code(Currency currency);

}  // namespace gavel::payment::stripe

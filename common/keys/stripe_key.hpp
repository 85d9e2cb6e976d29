// The rule for a Stripe key and its provider, which gavel-payment and gavel serve share.
#pragma once

#include <string_view>

#include "common/base/result.hpp"

namespace gavel {

constexpr bool is_stripe_provider(std::string_view name) { return name == "stripe" || name == "stripe-test"; }

constexpr bool is_stripe_test_key(std::string_view key) {
  return key.starts_with("sk_test_") || key.starts_with("rk_test_");
}

/// Test cards settle real invoices, so an operator must choose test mode by name.
inline Result<void> check_stripe_mode(std::string_view provider, std::string_view key) {
  if (is_stripe_test_key(key) == (provider == "stripe-test")) return {};
  return fail(is_stripe_test_key(key)
                  ? "the Stripe key is a test key, with which test cards would pay invoices without moving money. Use "
                    "a live key, or choose the provider stripe-test for a trial"
                  : "the provider stripe-test requires a test key, because a live key charges real cards. Use a test "
                    "key, or choose the provider stripe");
}

}  // namespace gavel

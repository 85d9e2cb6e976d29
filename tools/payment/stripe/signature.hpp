// Verifies the Stripe-Signature header of a webhook.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"
#include "common/base/time.hpp"

namespace gavel::payment::stripe {

/// Succeeds if any `v1` signature matches any secret, and the timestamp is within five minutes of `now`.
Result<void> verify_signature(std::string_view header, std::string_view body, const std::vector<std::string>& secrets,
                              WallTime now);

}  // namespace gavel::payment::stripe

// The user names that a gateway generates for visitors who sign up without one.
#pragma once

#include <cstddef>
#include <string_view>

namespace gavel {

/// Whether the name is "bidder-" and nine digits.
constexpr bool is_generated_name(std::string_view account) {
  constexpr std::string_view kPrefix = "bidder-";
  constexpr std::size_t kDigits = 9;
  return account.starts_with(kPrefix) && account.size() == kPrefix.size() + kDigits &&
         account.find_first_not_of("0123456789", kPrefix.size()) == std::string_view::npos;
}

}  // namespace gavel

// What a new password must be, following NIST SP 800-63B, and the Unicode forms in which passwords are hashed.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/wire/shop/customers.hpp"

namespace gavel::access {

/// Returns why the password is too weak for this account, or nothing if it is acceptable.
std::optional<customers::Refused> weakness_of(std::string_view password, std::string_view account,
                                              std::uint32_t minimum_length);

/// The form in which a new password is hashed, so that it matches whichever keyboard it is typed on.
std::string stored_form(std::string_view password);
/// The distinct forms in which this password may have been hashed. Version 1.0.0 hashed the bytes as they were typed.
std::vector<std::string> possible_forms(std::string_view password);

}  // namespace gavel::access

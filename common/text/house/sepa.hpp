// IBANs and BICs in the form that bank files need.
#pragma once

#include <string>
#include <string_view>

#include "common/base/level.hpp"

namespace gavel {

/// In upper case and without spaces. The other functions expect this form.
std::string compact_bank_code(std::string typed);
bool is_valid_iban(const std::string& iban, Level level = kLevel);
/// Whether it is a valid IBAN of a country that takes part in SEPA.
bool is_sepa_iban(const std::string& iban);
/// Whether it is an IBAN of a country in SEPA that is outside the European Economic Area.
bool is_sepa_outside_eea(const std::string& iban);
bool is_valid_bic(std::string_view bic);

}  // namespace gavel

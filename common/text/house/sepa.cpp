#include "common/text/house/sepa.hpp"

#include <algorithm>

#include "common/base/ascii.hpp"
#include "common/text/house/bank_details.hpp"

namespace gavel {
namespace {

/// In `form`, A stands for a capital, 9 for a digit, and X for either. It continues with X.
bool has_bank_code_form(std::string_view code, std::string_view form) {
  for (std::size_t i = 0; i < code.size(); ++i) {
    const char found = code[i] >= 'A' && code[i] <= 'Z' ? 'A' : code[i] >= '0' && code[i] <= '9' ? '9' : '?';
    if (found == '?' || (i < form.size() && form[i] != 'X' && form[i] != found)) return false;
  }
  return true;
}

}  // namespace

std::string compact_bank_code(std::string typed) {
  typed = people::with_plain_spaces(typed);
  std::erase(typed, ' ');
  return upper_case(typed);
}

bool is_valid_iban(const std::string& iban, Level level) {
  return iban.size() >= 15 && iban.size() <= 34 && has_bank_code_form(iban, "AA99") &&
         !people::is_mistyped_iban(iban, level);
}

bool is_sepa_iban(const std::string& iban) {
  constexpr std::string_view kCountries =
      "AD AL AT BE BG CH CY CZ DE DK EE ES FI FR GB GI GR HR HU IE IS IT LI LT LU LV MC MD ME MK MT NL NO PL PT RO RS "
      "SE SI SK SM VA";
  // A run from before feature level 6 can have an IBAN of the wrong length, and must keep its file.
  return is_valid_iban(iban, kFirstLevel) && kCountries.find(iban.substr(0, 2)) != std::string_view::npos;
}

bool is_sepa_outside_eea(const std::string& iban) {
  constexpr std::string_view kCountries = "AD AL CH GB GI MC MD ME MK RS SM VA";
  return is_valid_iban(iban) && kCountries.find(iban.substr(0, 2)) != std::string_view::npos;
}

bool is_valid_bic(std::string_view bic) {
  return (bic.size() == 8 || bic.size() == 11) && has_bank_code_form(bic, "XXXXAA");
}

}  // namespace gavel

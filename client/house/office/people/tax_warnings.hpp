// Points out stored VAT numbers and tax exemptions that are only a word for none.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "common/wire/people/person.hpp"

namespace gavel::office {

struct IgnoredTaxValue {
  people::PersonId person = 0;
  std::string field = {};  ///< "vat_number" or "tax_exemption".
  std::string text = {};
  GAVEL_FIELDS(person, field, text);
};
std::vector<IgnoredTaxValue> ignored_tax_values(std::span<const people::Person> everyone);

/// One sentence for each of the first few values, and one that counts the rest.
std::vector<std::string> tax_warnings(std::span<const people::Person> everyone);

}  // namespace gavel::office

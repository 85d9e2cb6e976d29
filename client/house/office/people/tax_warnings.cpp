#include "client/house/office/people/tax_warnings.hpp"

#include "common/text/house/tax_ids.hpp"
#include "common/text/text.hpp"

namespace gavel::office {

std::vector<IgnoredTaxValue> ignored_tax_values(std::span<const people::Person> everyone) {
  std::vector<IgnoredTaxValue> found;
  for (const people::Person& person : everyone) {
    const people::Details& details = person.details;
    if (people::effective_vat_number(details.vat_number) != details.vat_number)
      found.push_back({person.id, "vat_number", details.vat_number});
    if (!details.tax_exemption.empty() && people::effective_tax_exemption(details.tax_exemption).empty())
      found.push_back({person.id, "tax_exemption", details.tax_exemption});
  }
  return found;
}

std::vector<std::string> tax_warnings(std::span<const people::Person> everyone) {
  constexpr std::size_t kMostWarnings = 5;
  const auto values = ignored_tax_values(everyone);
  std::vector<std::string> warnings;
  for (const IgnoredTaxValue& one : std::span(values).first(std::min(values.size(), kMostWarnings))) {
    const bool is_vat = one.field == "vat_number";
    warnings.push_back("person " + std::to_string(one.person) + " has " + gavel::quoted(one.text) +
                       (is_vat ? " as a VAT number" : " as a tax exemption") +
                       ", which new documents ignore. Check the tax on earlier ones, then run: gavel person set " +
                       std::to_string(one.person) + (is_vat ? " --vat-number none" : " --tax-exemption none"));
  }
  if (values.size() > kMostWarnings)
    warnings.push_back("there are " + std::to_string(values.size()) +
                       " such values. To list them, run: gavel person list --invalid-tax");
  return warnings;
}

}  // namespace gavel::office

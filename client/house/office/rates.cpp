// Prints rates. It needs no language files, so the fuzzer of the importer can link it.
#include "client/house/office/language.hpp"

namespace gavel::office {

std::string print_rate(std::uint32_t rate) { return print_rate(sale::TaxRate::of(rate)); }

std::string print_rate(sale::TaxRate rate) {
  std::string decimals = "." + std::to_string(10'000 + rate.millionths % 10'000).substr(1);
  return std::to_string(rate.millionths / 10'000) + decimals.erase(decimals.find_last_not_of(".0") + 1) + "%";
}

}  // namespace gavel::office

// Finds the codes of countries and languages by their names, which come from ICU.
#pragma once

#include <string>

namespace gavel::office {

/// Turns "Germany", "Allemagne" or "DEU" into "DE". Each returns nothing for an unknown name.
std::string country_code(const std::string& name);
std::string language_code(const std::string& name);

}  // namespace gavel::office

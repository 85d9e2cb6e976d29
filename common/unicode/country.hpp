// The names of countries. They come from ICU and vary with its version, so a state machine must not use them.
#pragma once

#include <string>

namespace gavel::unicode {

/// The lines of an address, in the order that its country uses. The last line is the country's English name, which
/// postal services accept everywhere. An unknown country code stays as it is. An address without a code has the order
/// of `house_country`, and no such line.
std::string postal_address(const std::string& street, const std::string& postcode, const std::string& city,
                           const std::string& region, const std::string& code, const std::string& house_country);

/// The code of the country that ends the house's address, or else of the region in its documents' language, as in
/// "en-US". It is empty if neither names a country.
std::string country_of_house(const std::string& address, const std::string& language);

/// Translates the last line of an address if it is the English name of a country. `language` is a code such as "de".
std::string with_country_in(const std::string& language, const std::string& address);

}  // namespace gavel::unicode

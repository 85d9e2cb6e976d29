// Splits an address that an export keeps in one cell.
#pragma once

#include <string>

#include "common/wire/people/person.hpp"

namespace gavel::office {

/// The parts are on separate lines, or have two spaces between them as in Mailchimp's exports. Only an evident country,
/// postcode, region and city are taken from the end. Everything else stays in the street, so nothing is lost.
people::Address split_address(const std::string& text);

/// Splits "01067 Dresden", "Troy, NY 12180" or "Leeds LS1 4AB". Any other text is the city.
people::Address split_city_line(const std::string& line);

}  // namespace gavel::office

// Tells a VAT number or a tax exemption from the words that people type when there is none.
#pragma once

#include <string>
#include <string_view>

namespace gavel::people {

/// Whether the text is an answer such as "no", "FALSE", "N/A", "keine", "0" or "--".
bool means_none(std::string_view text);

/// Each returns the text, or nothing if it must not affect the tax. A state machine must not call them, because the
/// lists of words can change between releases.
std::string effective_vat_number(const std::string& text);
std::string effective_tax_exemption(const std::string& text);

}  // namespace gavel::people

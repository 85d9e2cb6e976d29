// Puts text into HTML, XML or a URL, where it must stay text.
#pragma once

#include <string>
#include <string_view>

namespace gavel {

/// The result is safe in an element and in a quoted attribute, in XML too. Control characters that XML forbids become
/// spaces, and each line feed becomes `line_break`.
std::string html_escaped(std::string_view text, std::string_view line_break = "\n");

/// Encodes every byte except ASCII letters, digits and "-._~", in the canonical form of RFC 3986.
std::string percent_encoded(std::string_view text);

}  // namespace gavel

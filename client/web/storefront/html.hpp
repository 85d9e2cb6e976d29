// Puts users' text into HTML and XML, where it must stay text.
#pragma once

#include <string>
#include <string_view>

#include "client/web/http/exchange.hpp"
#include "common/base/escape.hpp"

namespace gavel::web {

/// Blank lines separate paragraphs, and other line breaks are kept.
std::string html_paragraphs(std::string_view text);
/// Makes JSON safe inside a script element, without changing its value.
std::string script_escaped(std::string_view json);
/// The start of a text on one line, cut at a space or a character, for a search result or a link preview.
std::string excerpt_of(std::string_view text);
/// Replaces each {{name}} that is in `markup` with its value. Placeholders inside the values stay as they are.
std::string filled_in(std::string_view page, const Fields& markup);

}  // namespace gavel::web

// A small subset of Mustache: {{name}}, {{#name}}...{{/name}} and {{^name}}...{{/name}}. A value is never read as a
// template.
#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"

namespace gavel::mail {

using Fields = std::map<std::string, std::string>;

struct Values {
  Fields fields = {};
  /// {{#lots}} repeats its content for each of these. Outside it, the fields of the first lot apply.
  std::vector<Fields> lots = {};
};

enum class Markup : std::uint8_t { text, html };

/// Returns the names that the template uses, or an error that gives the line of an unclosed tag or section.
Result<std::set<std::string>> names_in(std::string_view source);

/// The source must have passed names_in. An unknown name counts as empty. A line that holds only a section's tag
/// leaves no empty line.
std::string fill(std::string_view source, const Values& values, Markup markup);

/// Turns a text template into the body of an HTML template. A line such as "Label: {{lot_url}}" becomes a link.
/// In the body of a message, the main link is a button, and each lot begins with its picture.
std::string html_template_from(std::string_view text_source, bool is_body);

}  // namespace gavel::mail

// The details of a journal entry as JSON, so that an operator can read them with sqlite3.
#pragma once

#include <optional>
#include <string>

#include "tools/payment/entry.hpp"

namespace gavel::payment {

std::string details_to_json(const Details& details);
/// Empty if the text is not what `details_to_json` writes.
std::optional<Details> details_from_json(const std::string& text);

}  // namespace gavel::payment

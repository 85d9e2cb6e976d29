// What is said to somebody who wrote a word that there is not.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace gavel::sniffer {

/// "unknown lane 'ordr'; did you mean order? (batch, order, …)".
std::string unknown_word(std::string_view written, std::string_view what, const std::vector<std::string>& words);

}  // namespace gavel::sniffer

// Converts between the screen's filter line and the arguments of Filter::parse().
#pragma once

#include <string>
#include <vector>

namespace gavel::sniffer {

/// Splits the line at the spaces outside double quotes. A word without a key becomes text=WORD.
std::vector<std::string> arguments_of_filter_line(const std::string& line);
std::string filter_line_of(const std::vector<std::string>& arguments);

}  // namespace gavel::sniffer

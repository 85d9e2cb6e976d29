// Advice in an import's messages names options on the command line, and controls in the back office.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace gavel::office {

enum class Audience : std::uint8_t { command_line, back_office };

inline std::string advice_for(Audience audience, std::string_view command_line, std::string_view back_office) {
  return std::string(audience == Audience::command_line ? command_line : back_office);
}

}  // namespace gavel::office

// Advice in an import's messages names options on the command line, and controls in the back office.
#pragma once

#include <cstdint>
#include <string_view>

#include "common/base/phrase.hpp"

namespace gavel::office {

enum class Audience : std::uint8_t { command_line, back_office };

/// Only the back office translates.
inline Phrase advice_for(Audience audience, std::string_view command_line, const Phrase& back_office) {
  return audience == Audience::command_line ? Phrase(command_line) : back_office;
}

}  // namespace gavel::office

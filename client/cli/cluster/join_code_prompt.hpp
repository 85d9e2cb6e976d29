// Reads a join code from the user.
#pragma once

#include <optional>

#include "common/keys/join_code.hpp"

namespace gavel::cli {

/// At a terminal, it prompts until the code is valid. Otherwise it reads one line of standard input. With `cluster`, it
/// accepts only the code of that key. Throws Failure if it gets no such code.
keys::JoinCode read_join_code(const std::optional<keys::OpenKey>& cluster = std::nullopt);

}  // namespace gavel::cli

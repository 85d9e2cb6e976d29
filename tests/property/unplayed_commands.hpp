// The random plays list their commands by hand. This finds the commands that a play has left out.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <type_traits>
#include <variant>

#include "common/base/level.hpp"

namespace gavel {

/// The numbers of the family's commands that are not in `played`. It ignores those from before the level `since`.
template <class Family>
std::string unplayed_commands(const std::set<std::uint64_t>& played, Level since = kFirstLevel) {
  std::string missing;
  const auto check = [&]<class Command>(std::type_identity<Command> /*command*/) {
    Level level = kFirstLevel;
    if constexpr (requires { Command::kSince; }) level = Command::kSince;
    if (level >= since && !played.contains(Command::kKind)) missing += std::to_string(Command::kKind) + " ";
  };
  [&]<class... Command>(std::type_identity<std::variant<Command...>> /*family*/) {
    (check(std::type_identity<Command>()), ...);
  }(std::type_identity<Family>());
  return missing;
}

}  // namespace gavel

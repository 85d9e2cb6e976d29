// Kinds of options that many commands of gavel-bench and gavel-bench-peers have. Each function binds an option to a
// variable, and the help shows the variable's current value as the default.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "common/args/args.hpp"
#include "common/base/time.hpp"

namespace gavel::bench {

/// A value below `least` means that the option was not given, so the help omits it.
template <class Number, class Bound>
args::Option* add_number(args::Command& command, std::string_view name, Number& value, Bound least, Bound most,
                         std::string_view help) {
  auto* option = command.add_option(name, value, help)->check(args::Range(least, most).description(""))->type_name("N");
  return value < static_cast<Number>(least) ? option : option->capture_default_str();
}

/// The same for a duration.
args::Option* add_duration(args::Command& command, std::string_view name, Duration& value, std::string_view help,
                           Duration least = 1us, Duration most = Duration::max());

args::Check one_of(const args::Words& words);

/// An option that accepts one of these words, and stores the value that belongs to it.
template <class Value>
args::Option* add_choice(args::Command& command, std::string_view name, Value& value,
                         const std::vector<std::pair<std::string, std::type_identity_t<Value>>>& choices,
                         std::string_view help) {
  const auto store = [&value, choices](const std::string& typed) {
    value = std::ranges::find(choices, typed, [](const auto& choice) { return choice.first; })->second;
  };
  auto* option = command.add_option_function<std::string>(name, store, help);
  args::Words words;
  for (const auto& [word, meaning] : choices) {
    words.push_back(word);
    if (meaning == value) option->default_str(word);
  }
  return option->check(one_of(words))->type_name("HOW");
}

/// --runs and --for, for a command that repeats its measurements.
void add_repetition_options(args::Command& command, std::size_t& runs, Duration& length,
                            std::string_view name = "--runs");
/// --for and --warm-up, for a command with one load.
void add_length_options(args::Command& command, Duration& length, Duration& warm_up);
args::Option* add_placement_option(args::Command& command, bool& spread);
args::Option* add_dir_option(args::Command& command, std::string& place);

}  // namespace gavel::bench

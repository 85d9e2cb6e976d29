#include "tools/bench/commands/options.hpp"

#include "client/print/output.hpp"
#include "client/print/times.hpp"

namespace gavel::bench {

args::Option* add_duration(args::Command& command, std::string_view name, Duration& value, std::string_view help,
                           Duration least, Duration most) {
  const auto check = [least, most](const std::string& text) -> std::string {
    const auto length = cli::parse_duration(text);
    if (!length) return length.error().message;
    if (*length > most) return "the duration must be at most " + cli::print(most);
    if (*length >= least) return {};
    return least < 1ms ? "the duration must be positive, such as 1s"
                       : "the duration must be at least " + cli::print(least);
  };
  const auto store = [&value](const std::string& text) { value = *cli::parse_duration(text); };
  auto* option = command.add_option_function<std::string>(name, store, help)->check(check)->type_name("DURATION");
  return value < least ? option : option->default_str(cli::print(value));
}

args::Check one_of(const args::Words& words) {
  const std::string expected = cli::joined(args::Words(words.begin(), words.end() - 1)) + " or " + words.back();
  return [words, expected](const std::string& text) {
    return std::ranges::contains(words, text) ? std::string()
                                              : "invalid value '" + text.substr(0, 40) + "': expected " + expected;
  };
}

void add_repetition_options(args::Command& command, std::size_t& runs, Duration& length, std::string_view name) {
  add_number(command, name, runs, 1, 1000, "Repeat each measurement N times and report the medians");
  add_duration(command, "--for", length, "Run each measurement for this long");
}

void add_length_options(args::Command& command, Duration& length, Duration& warm_up) {
  add_duration(command, "--for", length, "Measure for this long");
  add_duration(command, "--warm-up", warm_up, "Apply load for this long before measuring", 0s);
}

args::Option* add_placement_option(args::Command& command, bool& spread) {
  return add_choice(command, "--placement", spread, {{"spread", true}, {"any", false}},
                    "Pin each node to its share of the cores (spread), or let the system schedule it (any)");
}

args::Option* add_dir_option(args::Command& command, std::string& place) {
  constexpr const char* kHelp = "Store the data in this directory (default: the system's temporary directory)";
  return command.add_option("--dir", place, kHelp)->type_name("DIR");
}

}  // namespace gavel::bench

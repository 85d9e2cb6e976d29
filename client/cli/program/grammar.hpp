// The grammar `gavel NOUN VERB`. Each file declares its commands under the names of version 1.0.0. One table places
// them under their nouns, and the released spellings remain as hidden aliases.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "common/args/args.hpp"

namespace gavel::cli {

/// Two paths to one command, such as "auction list" and "auctions".
struct Spelling {
  std::string_view current;
  std::string_view released;
};
std::span<const Spelling> spellings();

/// These replace the command at the start of `path` and keep the rest: "items add" is "auction item add".
std::string current_spelling(const std::string& path);
std::string released_spelling(const std::string& path);

/// Without the name of the program: "auction item add".
std::string path_of(const args::Command& command);
/// The value of the command's first argument; empty if it has none.
std::string first_argument(const args::Command& command);
/// The command at that path below `app`, or null.
const args::Command* find_command(const args::Command& app, const std::vector<std::string>& path);

/// `--for` still works, but help and completion offer `--duration` or `--bidder`.
inline constexpr std::string_view kHiddenOptionName = "for";

}  // namespace gavel::cli

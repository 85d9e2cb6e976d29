// The commands that fill the public site. add_site_commands() in commands.hpp declares all of them.
#pragma once

#include "client/cli/house/sale/command.hpp"

namespace gavel::cli {

void add_photo_commands(args::Command& app, Context& context);
void add_profile_command(args::Command& cluster, Context& context);
void add_watchlist_command(args::Command& sale, Context& context);

/// The contents of the text file that an option names, in UTF-8. The name "none" stands for an empty text.
std::string text_in_file(const TypedWords& typed, const char* option);

/// One row for each photograph, in order.
std::vector<Row> photo_rows(const Photos& photos);

}  // namespace gavel::cli

// The commands that fill the public site. add_site_commands() in commands.hpp declares all of them.
#pragma once

#include "client/cli/sale/command.hpp"
#include "client/remote/shop_calls.hpp"

namespace gavel::cli {

void add_photo_commands(args::Command& app, Context& context);
void add_profile_command(args::Command& cluster, Context& context);
void add_watchlist_command(args::Command& sale, Context& context);

/// Fails if a node could not decode the request, which is how release 1.0.0 responds to a newer one.
template <class Family, class Refused>
void require_level_3(const client::Outcome& outcome) {
  const wire::Decoded<Family> response(outcome.body);
  const auto* refused = response.template get_if<Refused>();
  if (refused && refused->refusal == decltype(refused->refusal)::malformed)
    fail_with(Exit::rejected, std::string("the cluster cannot do this yet: ") + kNotUpgraded);
}

/// The contents of the text file that an option names, in UTF-8. The name "none" stands for an empty text.
std::string text_in_file(const TypedWords& typed, const char* option);

/// One row for each photograph, in order.
std::vector<Row> photo_rows(const Photos& photos);

}  // namespace gavel::cli

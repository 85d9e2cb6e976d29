// The sentence that tells the user whether a bid was placed. The outcome comes first, because a small window cuts the
// rest.
#pragma once

#include "client/cli/bid_screen/state.hpp"
#include "client/print/failure.hpp"

namespace gavel::cli::bid_screen {

/// `printed` is the output of the bid command.
screen::Span placed_bid(const Request& bid, const std::string& printed);

/// `attempted` is false if a step before the bid command failed, such as the registration.
screen::Span failed_bid(const Request& bid, const Failure& failure, bool attempted);

}  // namespace gavel::cli::bid_screen

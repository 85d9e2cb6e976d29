// Lays out the bidding screen.
#pragma once

#include "client/cli/bid_screen/state.hpp"

namespace gavel::cli::bid_screen {

/// `now` is the cluster's time.
screen::Frame draw(const State& state, screen::Size size, WallTime now);
/// The highest State::scroll that changes the picture.
std::size_t scroll_limit(const State& state, screen::Size size);
/// Whether draw() only asks the user to enlarge the window.
bool is_too_small(screen::Size size);

}  // namespace gavel::cli::bid_screen

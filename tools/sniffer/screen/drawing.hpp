// Lays out the screen's state as a frame. The diagnosis is at the top of every page.
#pragma once

#include <string>

#include "client/screen/frame.hpp"
#include "tools/sniffer/screen/state.hpp"

namespace gavel::sniffer {

struct Drawing {
  screen::Frame frame;
  Viewport viewport;
};

/// `source` names the cluster or the recording.
Drawing draw_screen(const ScreenState& state, const std::string& source, screen::Size size);

}  // namespace gavel::sniffer

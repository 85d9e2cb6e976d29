// Tells the rest of the program that a screen is open. A screen shows the state of its connection itself.
#pragma once

#include <atomic>

namespace gavel::cli {

inline std::atomic<bool> full_screen_is_open = false;

}  // namespace gavel::cli

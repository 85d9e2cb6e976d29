// `--screen`: connects the screen's state to the terminal. It reads keys between messages, so that it stays responsive
// however many messages are waiting.
#pragma once

#include <memory>
#include <string>

#include "tools/sniffer/message/names.hpp"
#include "tools/sniffer/view/view.hpp"

namespace gavel::sniffer {

/// The view needs a tick or a message at least this often.
inline constexpr Duration kReadKeysEvery = 15ms;

/// `names` outlives the view. Its end() returns when the user quits. Throws cli::Failure if there is no terminal.
std::unique_ptr<View> make_screen(const Names& names, std::string cluster, std::string source,
                                  const std::string& filter, bool colour);

}  // namespace gavel::sniffer

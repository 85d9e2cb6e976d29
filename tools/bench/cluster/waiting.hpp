// Waits that end at a deadline. On Ctrl-C, each of them throws cli::Failure{interrupted}.
#pragma once

#include <functional>
#include <string>

#include "common/base/time.hpp"

namespace gavel::bench {

void stop_if_interrupted();
/// Checks the condition at each `interval`. Returns false if it is still false after `patience`.
bool wait_until(Duration patience, const std::function<bool()>& condition, Duration interval = 20ms);
/// The same, but throws cli::Failure{no_quorum} after `patience`. `what` describes the condition.
void wait_or_fail(const std::string& what, Duration patience, const std::function<bool()>& condition,
                  Duration interval = 20ms);
void pause_for(Duration length);

}  // namespace gavel::bench

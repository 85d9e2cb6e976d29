// What the operating system says of this process (/proc/self), for the metrics.
#pragma once

#include <string>

namespace gavel {

/// Zeros where there is no /proc. Takes up to a millisecond with thousands of open descriptors.
std::string process_metrics();

}  // namespace gavel

// Prints why a command failed.
#pragma once

#include <iosfwd>

#include "client/print/failure.hpp"
#include "client/print/settings.hpp"

namespace gavel::cli {

/// Prints the message. In a JSON format, one more line follows with the stable code and the exit code. A failure
/// without a message prints nothing, because the command's own output has reported it.
void report_failure(std::ostream& out, const Failure& failure, Format format);

}  // namespace gavel::cli

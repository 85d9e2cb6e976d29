// What the kernel knows about the system clock.
#pragma once

namespace gavel::bus {

/// Whether a time service, such as NTP, has set the system clock. Returns false if the kernel refuses the query.
bool clock_is_synchronized();

}  // namespace gavel::bus

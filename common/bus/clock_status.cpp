#include "common/bus/clock_status.hpp"

#include <sys/timex.h>

namespace gavel::bus {

bool clock_is_synchronized() {
  timex status{};  // Without any mode bits, the call only reads.
  const int state = ntp_adjtime(&status);
  return state >= 0 && state != TIME_ERROR;
}

}  // namespace gavel::bus

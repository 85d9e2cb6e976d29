#include "common/bus/clock_status.hpp"

#include <sys/timex.h>

namespace gavel::bus {

bool clock_is_synchronized() {
  timex status{};  // Without any mode bits, the call only reads.
  // This is the test of timedatectl. The flag STA_UNSYNC would not do, because chrony clears it only with rtcsync.
  constexpr long kUnknownErrorMicros = 16'000'000;
  return ntp_adjtime(&status) >= 0 && status.maxerror < kUnknownErrorMicros;
}

}  // namespace gavel::bus

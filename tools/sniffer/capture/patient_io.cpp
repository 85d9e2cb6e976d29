#include "tools/sniffer/capture/patient_io.hpp"

#include <poll.h>
#include <unistd.h>

#include <cerrno>

#include "client/remote/interrupts.hpp"

namespace gavel::sniffer {

// A signal may come at any moment, also just before the waiting.
bool is_ready(int fd, short events) {  // NOLINT(google-runtime-int)
  constexpr int kLookAroundMillis = 100;
  pollfd one{fd, events, 0};
  return ::poll(&one, 1, kLookAroundMillis) > 0;
}

std::optional<std::size_t> read_some(int fd, char* to, std::size_t bytes) {
  for (;;) {
    if (cli::interrupted()) {
      errno = EINTR;
      return std::nullopt;
    }
    if (!is_ready(fd, POLLIN)) continue;
    const auto got = ::read(fd, to, bytes);
    if (got >= 0) return static_cast<std::size_t>(got);
    if (errno != EINTR) return std::nullopt;
  }
}

}  // namespace gavel::sniffer

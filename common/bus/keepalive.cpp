#include "common/bus/keepalive.hpp"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include <utility>

namespace gavel::bus {
namespace {

/// Longer than TCP needs to close a dead connection at the short interval.
constexpr Duration kSweepInterval = 5s;

std::uint64_t socket_cookie(int connection) {
  std::uint64_t cookie = 0;
  socklen_t size = sizeof cookie;
  return ::getsockopt(connection, SOL_SOCKET, SO_COOKIE, &cookie, &size) == 0 ? cookie : 0;
}

}  // namespace

void probe_after(int connection, int seconds) {
  ::setsockopt(connection, IPPROTO_TCP, TCP_KEEPIDLE, &seconds, sizeof seconds);
}

void ActiveSubscriptions::on_message(int connection) {
  auto& known = connections_[connection];
  if (std::exchange(known.used, true)) return;
  known.cookie = socket_cookie(connection);
  probe_after(connection, kShortProbeSeconds);
}

void ActiveSubscriptions::sweep(TimePoint now) {
  if (now < swept_at_ + kSweepInterval) return;
  swept_at_ = now;
  for (auto it = connections_.begin(); it != connections_.end();) {
    auto& [connection, known] = *it;
    if (std::exchange(known.used, false)) {
      ++it;
      continue;
    }
    if (socket_cookie(connection) == known.cookie) probe_after(connection, kLongProbeSeconds);
    it = connections_.erase(it);
  }
}

}  // namespace gavel::bus

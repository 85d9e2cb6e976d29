#include "client/house/serve/service_manager.hpp"

#include <sys/socket.h>
#include <sys/un.h>

#include <cstddef>
#include <cstdlib>

#include "client/house/serve/supervisor.hpp"
#include "common/bus/clock.hpp"

namespace gavel::serve {

ServiceManager::ServiceManager() {
  const char* name = std::getenv("NOTIFY_SOCKET");
  if (name == nullptr) return;
  socket_ = name;
  ::unsetenv("NOTIFY_SOCKET");  // Caddy would report its own state.
  if (socket_.starts_with('@')) socket_.front() = '\0';
  timer_ = std::jthread([this](const std::stop_token& stop) {
    for (const TimePoint end = bus::steady_now() + 60s; bus::steady_now() < end; std::this_thread::sleep_for(50ms))
      if (stop.stop_requested()) return;
    const std::lock_guard lock(mutex_);
    log("serve", "not serving after 60 seconds, and still " + status_);
    send("READY=1\nSTATUS=" + status_);
  });
}

void ServiceManager::set_status(const std::string& status) {
  const std::lock_guard lock(mutex_);
  if (std::exchange(status_, status) != status) send("STATUS=" + status);
}

void ServiceManager::serving(const std::string& url) {
  timer_ = {};
  send("READY=1\nSTATUS=serving " + url);
}

void ServiceManager::send(const std::string& message) const {
  if (socket_.empty()) return;
  sockaddr_un address{};
  address.sun_family = AF_UNIX;
  const std::size_t size = offsetof(sockaddr_un, sun_path) + socket_.copy(address.sun_path, sizeof address.sun_path);
  const Descriptor out(::socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0));
  limit_waiting(out);
  if (::sendto(out.get(), message.data(), message.size(), MSG_NOSIGNAL, reinterpret_cast<const sockaddr*>(&address),
               static_cast<socklen_t>(size)) < 0)
    log("serve", "cannot report to systemd: " + std::generic_category().message(errno));
}

}  // namespace gavel::serve

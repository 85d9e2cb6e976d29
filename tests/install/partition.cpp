#include "tests/install/partition.hpp"

#include <netinet/in.h>
#include <sys/socket.h>

#include <atomic>
#include <csignal>

namespace {

std::atomic<bool> is_cut_off = false;
std::atomic<int> spared_port = 0;

void apply_partition(int fd) {
  sockaddr_in own{};
  socklen_t size = sizeof own;
  if (is_cut_off && ::getsockname(fd, reinterpret_cast<sockaddr*>(&own), &size) == 0 && own.sin_family == AF_INET &&
      ntohs(own.sin_port) != spared_port)
    ::shutdown(fd, SHUT_RDWR);
}

}  // namespace

void allow_partitions(int client_port) {
  spared_port = client_port;
  std::signal(SIGUSR1, [](int) { is_cut_off = true; });
  std::signal(SIGUSR2, [](int) { is_cut_off = false; });
}

// ZeroMQ calls these two in place of the C library's.
extern "C" ssize_t send(int fd, const void* bytes, std::size_t size, int flags) {
  apply_partition(fd);
  return ::sendto(fd, bytes, size, flags | MSG_NOSIGNAL, nullptr, 0);
}
extern "C" ssize_t recv(int fd, void* bytes, std::size_t size, int flags) {
  apply_partition(fd);
  return ::recvfrom(fd, bytes, size, flags, nullptr, nullptr);
}

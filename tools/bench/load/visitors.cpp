#include "tools/bench/load/visitors.hpp"

#include <netinet/in.h>
#include <sys/epoll.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <cstring>
#include <span>
#include <utility>

#include "client/print/failure.hpp"

namespace gavel::bench {

std::int64_t highest_price_in(std::string_view text) {
  constexpr std::string_view kPrice = R"(price":{"minor":)";
  std::int64_t highest = 0;
  for (auto at = text.find(kPrice); at != std::string_view::npos; at = text.find(kPrice, at + 1)) {
    std::int64_t price = 0;
    std::from_chars(text.data() + at + kPrice.size(), text.data() + text.size(), price);
    highest = std::max(highest, price);
  }
  return highest;
}

Visitors::Visitors(std::uint16_t port, std::string sale, Told told)
    : port_(port), sale_(std::move(sale)), told_(std::move(told)), epoll_(::epoll_create1(EPOLL_CLOEXEC)) {}

Visitors::~Visitors() {
  for (const Visitor& visitor : visitors_) ::close(visitor.fd);
  ::close(epoll_);
}

void Visitors::add() {
  const std::string request = "GET /api/sales/" + sale_ +
                              " HTTP/1.1\r\nHost: localhost\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
                              "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n\r\n";
  const sockaddr_in server{AF_INET, htons(port_), {htonl(INADDR_LOOPBACK)}, {}};
  epoll_event readable{EPOLLIN, {.u64 = visitors_.size()}};
  const int fd = visitors_.emplace_back().fd = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  if (fd < 0 || ::connect(fd, reinterpret_cast<const sockaddr*>(&server), sizeof server) != 0 ||
      ::write(fd, request.data(), request.size()) < 0 || ::epoll_ctl(epoll_, EPOLL_CTL_ADD, fd, &readable) != 0)
    cli::fail_with(cli::Exit::internal,
                   "visitor " + std::to_string(visitors_.size()) + " cannot connect: " + std::strerror(errno));
}

void Visitors::read(Duration patience) {
  constexpr std::size_t kKept = 40;
  constexpr std::array<char, 6> kPong{'\x8a', '\x80'};
  std::array<epoll_event, 128> events{};
  std::array<char, 65536> buffer;
  const int ready = ::epoll_wait(epoll_, events.data(), events.size(), static_cast<int>(patience / 1ms));
  for (const epoll_event& event : std::span(events).first(static_cast<std::size_t>(std::max(ready, 0)))) {
    Visitor& visitor = visitors_[event.data.u64];
    const std::size_t kept = visitor.rest.copy(buffer.data(), kKept);
    const auto size = ::read(visitor.fd, buffer.data() + kept, buffer.size() - kept);
    if (size <= 0) cli::fail_with(cli::Exit::internal, "gavel-web closed a visitor's connection");
    const std::string_view text(buffer.data(), kept + static_cast<std::size_t>(size));
    // A false match is harmless, because WebSocket allows a pong without a ping.
    if (text.find(std::string_view("\x89\0", 2), kept) != std::string_view::npos)
      ::send(visitor.fd, kPong.data(), kPong.size(), MSG_NOSIGNAL);
    visitor.rest = text.substr(text.size() - std::min(text.size(), kKept));
    const std::int64_t price = highest_price_in(text);
    if (price <= visitor.highest) continue;
    if (visitor.highest == 0) ++watching_;
    told_(std::exchange(visitor.highest, price), price);
  }
}

}  // namespace gavel::bench

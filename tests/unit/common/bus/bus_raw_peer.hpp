// A plain TCP connection that speaks ZMTP by hand, and can therefore do what ZeroMQ's own sockets never do.
#pragma once

#include <arpa/inet.h>
#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <catch2/catch.hpp>
#include <string>
#include <utility>

#include "common/base/bytes.hpp"
#include "common/bus/endpoint.hpp"

namespace gavel::bus {

class RawPeer {
 public:
  static constexpr char kMore = 1;
  static constexpr char kCommand = 4;

  /// An empty `type` leaves the handshake of an encrypted port unfinished.
  RawPeer(const std::string& endpoint, const std::string& type, const Bytes& routing_id = {})
      : fd_(::socket(AF_INET, SOCK_STREAM, 0)) {
    const auto address = parse_endpoint(endpoint);
    REQUIRE(address);
    sockaddr_in to{};
    to.sin_family = AF_INET;
    to.sin_port = htons(address->port);
    ::inet_pton(AF_INET, address->host.c_str(), &to.sin_addr);
    REQUIRE(::connect(fd_, reinterpret_cast<const sockaddr*>(&to), sizeof to) == 0);
    const timeval limit{.tv_sec = 10, .tv_usec = 0};
    ::setsockopt(fd_, SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof limit);
    Bytes greeting = Bytes("\xff\0\0\0\0\0\0\0\0\x7f\x03\0", 12) + (type.empty() ? "CURVE" : "NULL");
    greeting.resize(64);
    send(greeting);
    REQUIRE(skip(64));
    if (type.empty()) return;
    REQUIRE(skip(1));  // ZeroMQ must have sent its READY before it gets a message.
    send(part("\x05READY\x0bSocket-Type" + sized(type, 4) + "\x08Identity" + sized(routing_id, 4), kCommand));
  }
  ~RawPeer() { close(); }
  RawPeer(const RawPeer&) = delete;
  RawPeer& operator=(const RawPeer&) = delete;

  static Bytes part(const Bytes& body, char flags = 0) { return static_cast<char>(flags | 2) + sized(body, 8); }

  /// Queues the bytes, and sends what fits without waiting.
  void send(const Bytes& bytes = {}) {
    unsent_ += bytes;
    const auto sent = ::send(fd_, unsent_.data(), unsent_.size(), MSG_NOSIGNAL | MSG_DONTWAIT);
    if (sent > 0) unsent_.erase(0, static_cast<std::size_t>(sent));
  }
  /// Returns when the other end has read everything and closed the connection.
  void finish() const {
    ::shutdown(fd_, SHUT_WR);
    REQUIRE_FALSE(skip(1024));
  }
  void close() { ::close(std::exchange(fd_, -1)); }
  bool has_sent_all() const { return unsent_.empty(); }
  /// Starts a message with this many bytes of parts, and does not end it.
  void send_parts(std::size_t bytes) {
    const Bytes one = part(Bytes(91, 'x'), kMore);
    Bytes all;
    while (all.size() < bytes) all += one;
    send(all);
  }
  /// Whether the other end has reset the connection.
  bool is_reset() {
    send();
    pollfd events{.fd = fd_, .events = 0, .revents = 0};
    return ::poll(&events, 1, 0) == 1;
  }
  /// Reads and discards bytes. Returns false if the connection ends first.
  bool skip(std::size_t bytes) const {
    std::array<char, 65'536> buffer{};
    while (bytes > 0) {
      const auto got = ::recv(fd_, buffer.data(), std::min(bytes, buffer.size()), 0);
      if (got <= 0) return false;
      bytes -= static_cast<std::size_t>(got);
    }
    return true;
  }

 private:
  static Bytes sized(const Bytes& body, unsigned width) {
    Bytes out;
    while (width-- > 0) out.push_back(static_cast<char>(body.size() >> (8 * width)));
    return out + body;
  }

  int fd_;
  Bytes unsent_;
};

}  // namespace gavel::bus

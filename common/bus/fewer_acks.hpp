// Reduces a subscriber's TCP acknowledgements. A subscriber sends no data that could carry them, so Linux sends one for
// each small message, during the read. With TCP_QUICKACK off, it sends one for every two. Linux resets that option
// after a pause, so this class sets it again regularly.
#pragma once

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include <array>
#include <cstdint>

namespace gavel::bus {

class FewerAcks {
 public:
  /// ZeroMQ owns the descriptor `connection`. It is harmless if it has been closed or reused since.
  void on_message(int connection) {
    constexpr int kOff = 0;
    if (connection < 0 || ++messages_[static_cast<std::size_t>(connection) % messages_.size()] % kEvery != 0) return;
    ::setsockopt(connection, IPPROTO_TCP, TCP_QUICKACK, &kOff, sizeof kOff);
  }

 private:
  static constexpr int kEvery = 32;
  std::array<std::uint8_t, 256> messages_{};
};

}  // namespace gavel::bus

// A subscriber sends nothing that TCP's acknowledgements could ride on. Linux then sends one for each small message,
// within the call that reads it. Told that the connection is interactive it sends one for two, until a pause makes it
// forget.
#pragma once

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include <array>
#include <cstdint>

namespace gavel::bus {

class FewerAcks {
 public:
  /// `connection` is ZeroMQ's, and may be closed or another one by now: that does no harm.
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

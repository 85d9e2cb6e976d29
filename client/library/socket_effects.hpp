// Connects a client's core to its socket.
#pragma once

#include "client/core/client.hpp"
#include "common/bus/client_socket.hpp"
#include "common/bus/clock.hpp"

namespace gavel::client {

/// Carries out Connect, Disconnect and Send. Returns false for any other effect.
inline bool carry_out_on(bus::ClientSocket& socket, Client& client, const Effect& effect) {
  constexpr Duration kToTakeLeave = 50ms;
  if (const auto* frame = std::get_if<Send>(&effect)) {
    // A full or broken connection shows as silence, and the core sends again.
    static_cast<void>(socket.send(frame->frame));
    return true;
  }
  const auto* connect = std::get_if<Connect>(&effect);
  if (connect == nullptr && !std::holds_alternative<Disconnect>(effect)) return false;
  socket.close(kToTakeLeave);
  if (connect != nullptr && !socket.connect(connect->endpoint)) client.on_gateway_lost(bus::steady_now());
  return true;
}

}  // namespace gavel::client

// Authorizes connections to the encrypted ports by their public key. This is the handler for ZeroMQ's authentication
// protocol (ZAP, rfc.zeromq.org/spec/27). It runs on the bus's thread, and is private to common/bus.
#pragma once

#include <set>
#include <span>
#include <zmq.hpp>

#include "common/base/bytes.hpp"
#include "common/bus/lock.hpp"

namespace gavel::bus {

/// Who may connect to a bound socket.
enum class Guests : std::uint8_t { everybody, nodes, listeners };

class Gatekeeper {
 public:
  /// Construct it before any socket of the context binds an encrypted port.
  Gatekeeper(zmq::context_t& context, std::span<const Lock> locks);

  /// Readable when a connection is waiting for answer().
  int fd() const { return fd_; }
  void answer();

 private:
  bool may_enter(BytesView domain, const Bytes& key) const;

  zmq::socket_t questions_;
  int fd_;
  std::set<Bytes> nodes_;
  std::set<Bytes> listeners_;
};

/// Makes the socket's later binds use this lock, or no encryption if it is null.
void set_lock(zmq::socket_t& socket, const Lock* lock, Guests guests);
/// Makes the socket's later connections use this pass, or no encryption if it is null.
void set_pass(zmq::socket_t& socket, const Pass* pass);

}  // namespace gavel::bus

#include "common/bus/gatekeeper.hpp"

#include <zmq.h>

#include <array>
#include <cstddef>
#include <string>
#include <vector>

#include "common/base/check.hpp"
#include "common/bus/socket.hpp"

namespace gavel::bus {
namespace {

constexpr std::size_t kKeyBytes = 32;
constexpr const char* kQuestions = "inproc://zeromq.zap.01";
constexpr std::array<const char*, 3> kDomains{"everybody", "nodes", "listeners"};

/// The frames of a ZAP request, starting with the ROUTER's routing ID and the empty delimiter.
enum Frame : std::size_t { sender, empty, version, number, domain, address, routing_id, mechanism, key, kFrames };

const char* domain_of(Guests guests) { return kDomains[static_cast<std::size_t>(guests)]; }

void set_bytes(zmq::socket_t& socket, int option, const void* bytes, std::size_t size) {
  GAVEL_CHECK(zmq_setsockopt(socket.handle(), option, bytes, size) == 0,
              "ZeroMQ was built with CURVE, and takes a key");
}

void set_key(zmq::socket_t& socket, int option, const Bytes& bytes) {
  GAVEL_CHECK(bytes.size() == kKeyBytes, "a key has 32 bytes");
  set_bytes(socket, option, bytes.data(), bytes.size());
}

}  // namespace

Gatekeeper::Gatekeeper(zmq::context_t& context, std::span<const Lock> locks)
    : questions_(context, zmq::socket_type::router) {
  questions_.set(zmq::sockopt::linger, 0);
  questions_.bind(kQuestions);
  fd_ = questions_.get(zmq::sockopt::fd);
  for (const Lock& lock : locks) {
    nodes_.insert(lock.nodes.open);
    listeners_.insert(lock.nodes.open);
    listeners_.insert(lock.listeners.begin(), lock.listeners.end());
  }
  answer();  // ZeroMQ signals the descriptor only after a read has found the socket empty.
}

bool Gatekeeper::may_enter(BytesView at, const Bytes& who) const {
  if (at == domain_of(Guests::nodes)) return nodes_.contains(who);
  if (at == domain_of(Guests::listeners)) return listeners_.contains(who);
  return at == domain_of(Guests::everybody);
}

void Gatekeeper::answer() {
  for (std::vector<Bytes> asked; !(asked = receive_all(questions_)).empty();) {
    if (asked.size() <= mechanism) continue;
    const bool shows_key = asked.size() == kFrames && asked[mechanism] == "CURVE" && asked[key].size() == kKeyBytes;
    const bool enters = shows_key ? may_enter(asked[domain], asked[key]) : asked[mechanism] == "NULL";
    std::array<char, 41> name{};  // 40 characters of Z85 and a terminating zero.
    if (shows_key) zmq_z85_encode(name.data(), reinterpret_cast<const std::uint8_t*>(asked[key].data()), kKeyBytes);
    const std::array<BytesView, 7> answer{asked[sender],
                                          "",
                                          asked[version],
                                          asked[number],
                                          enters ? "200" : "400",
                                          enters ? "OK" : "no key",
                                          enters ? name.data() : ""};
    bool sent = true;
    for (const BytesView frame : answer) sent = sent && send_more(questions_, frame);
    if (sent) static_cast<void>(send_last(questions_, ""));
  }
}

void set_lock(zmq::socket_t& socket, const Lock* lock, Guests guests) {
  const int locked = lock != nullptr ? 1 : 0;
  set_bytes(socket, ZMQ_CURVE_SERVER, &locked, sizeof locked);
  // A failed encrypted bind can leave its ZAP domain set. That is harmless, because answer() admits unencrypted peers.
  if (lock == nullptr) return;
  set_key(socket, ZMQ_CURVE_SECRETKEY, lock->nodes.secret);
  socket.set(zmq::sockopt::zap_domain, domain_of(guests));
}

void set_pass(zmq::socket_t& socket, const Pass* pass) {
  // Clearing the user name resets the security mechanism to NULL.
  if (pass == nullptr) return set_bytes(socket, ZMQ_PLAIN_USERNAME, nullptr, 0);
  set_key(socket, ZMQ_CURVE_SERVERKEY, pass->there);
  set_key(socket, ZMQ_CURVE_PUBLICKEY, pass->own.open);
  set_key(socket, ZMQ_CURVE_SECRETKEY, pass->own.secret);
}

}  // namespace gavel::bus

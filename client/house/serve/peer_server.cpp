#include "client/house/serve/peer_server.hpp"

#include <poll.h>
#include <sys/socket.h>

#include <array>

#include "client/house/serve/journals.hpp"
#include "client/house/serve/supervisor.hpp"
#include "common/bus/clock.hpp"

namespace gavel::serve {
namespace {

constexpr std::size_t kLongestHttpMessage = 200'000;
constexpr std::size_t kAgentPieceBytes = 500'000;

/// Reads one request of gavel-web or one response of gavel-payment. Both always state their length.
Bytes read_http(const Descriptor& socket) {
  constexpr std::string_view kLength = "\r\nContent-Length: ";
  Bytes message;
  std::array<char, 16'384> buffer{};
  while (message.size() < kLongestHttpMessage) {
    const ssize_t count = ::recv(socket.get(), buffer.data(), buffer.size(), 0);
    if (count <= 0) break;
    const auto end = message.append(buffer.data(), static_cast<std::size_t>(count)).find("\r\n\r\n");
    if (end == Bytes::npos) continue;
    const auto length = message.find(kLength);
    if (length > end) break;
    if (message.size() - end - 4 >= std::strtoull(&message[length + kLength.size()], nullptr, 10)) return message;
  }
  return {};
}

bool write_http(const Descriptor& socket, BytesView message) {
  return ::send(socket.get(), message.data(), message.size(), MSG_NOSIGNAL) == std::ssize(message);
}

}  // namespace

PeerServer::PeerServer(const House& house, const Alerts& alerts)
    : house_(house),
      alerts_(alerts),
      key_(house.cluster_key()),
      webhooks_(listen_on(house.config.address(Port::webhook_relay))) {
  if (!webhooks_) fail_with_errno("cannot listen on " + bus::to_text(house.config.address(Port::webhook_relay)));
  bus::ServerOptions options;
  options.listen = bus::to_text(house.config.address(Port::agent));
  options.max_message_bytes = 2 * kLongestHttpMessage;
  options.lock = keys::lock_of(key_);
  socket_ = or_fail(bus::ServerSocket::open(options));
  peer_thread_ = std::jthread([this](const std::stop_token& stop) {
    while (!stop.stop_requested()) socket_->poll(bus::steady_now() + 200ms, *this);
  });
  webhook_thread_ = std::jthread([this](const std::stop_token& stop) {
    for (pollfd listener{webhooks_.get(), POLLIN, 0}; !stop.stop_requested();)
      if (::poll(&listener, 1, 200) > 0) relay_webhook();
  });
}

void PeerServer::publish(const directory::PaymentHost& host) {
  const std::lock_guard lock(mutex_);
  host_ = host;
}

directory::PaymentHost PeerServer::payment_host() {
  const std::lock_guard lock(mutex_);
  return host_;
}

void PeerServer::on_reset(const std::string& report) { log("serve", report); }

Bytes PeerServer::respond_to(const AgentRequest& request) {
  if (request.action == "alerts") return alerts_.report();
  if (request.action == "bidding") return alerts_.accepts_bids() ? "yes" : "no";
  if (request.action == "mode") return house_.config.payment_mode();
  if (request.action == "webhook") {
    const Descriptor service = connect_to(house_.config.address(Port::payment_http));
    return service && write_http(service, request.argument) ? read_http(service) : Bytes();
  }
  if (request.action != "journal") fail_with(Exit::usage, "it does not know this request; upgrade it");
  if (request.stopped_for != 0 && request.stopped_for != payment_host().revision)
    fail_with(Exit::rejected, "its payment service has not stopped yet");
  Bytes journal = snapshot_journal(live_journals(house_), request.argument);
  if (!fs::exists(live_journals(house_))) fail_with(Exit::rejected, "it does not have the journal");
  return journal;
}

void PeerServer::on_message(BytesView routing_id, BytesView payload) {
  Bytes response;
  const std::string error = failure_of([&] { response = respond_to(or_fail(wire::decode<AgentRequest>(payload))); });
  std::size_t sent = 0;
  do {
    if (!socket_->send(routing_id,
                       wire::encode(AgentPiece{error, response.size(), response.substr(sent, kAgentPieceBytes)})))
      return;
    sent += kAgentPieceBytes;
  } while (sent < response.size());
}

/// After any failure the connection just closes. gavel-web then responds with 503, and Stripe retries.
void PeerServer::relay_webhook() {
  const Descriptor web(::accept4(webhooks_.get(), nullptr, nullptr, SOCK_CLOEXEC));
  limit_waiting(web);
  const Bytes request = read_http(web);
  const auto service = bus::parse_address(payment_host().address);
  if (!service || !request.starts_with("POST /stripe/webhook ")) return;
  if (const auto response = ask_agent(agent_beside(*service, Port::payment), key_, {"webhook", request}))
    write_http(web, *response);
}

}  // namespace gavel::serve

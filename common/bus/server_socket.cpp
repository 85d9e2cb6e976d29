#include "common/bus/server_socket.hpp"

#include <zmq.h>

#include <array>
#include <optional>
#include <set>
#include <span>
#include <utility>
#include <zmq.hpp>

#include "common/bus/clock.hpp"
#include "common/bus/endpoint.hpp"
#include "common/bus/gatekeeper.hpp"
#include "common/bus/listener.hpp"
#include "common/bus/memory_guard.hpp"
#include "common/bus/poll_set.hpp"
#include "common/bus/socket.hpp"

namespace gavel::bus {

class ServerSocket::Impl {
 public:
  explicit Impl(const ServerOptions& options)
      : router(make_socket(context, zmq::socket_type::router,
                           {options.queue, options.max_message_bytes, options.linger, options.lock.has_value()})),
        door(context, router, options.most_connections, !options.lock) {
    router.set(zmq::sockopt::router_mandatory, true);
    polled.add(router.get(zmq::sockopt::fd));
    polled.add(door.fd());
    if (!options.lock) return;
    gatekeeper.emplace(context, std::span(&*options.lock, 1));
    polled.add(gatekeeper->fd());
    set_lock(router, &*options.lock, Guests::listeners);
  }

  int drain(ServerSink& sink) {
    int count = 0;
    for (; count < kPollBudget; ++count) {
      const int frames = door.receive(frames_);
      if (frames == 0) {
        may_have_more = false;
        break;
      }
      if (frames == 2) sink.on_message(frames_[0], frames_[1]);
    }
    return count;
  }

  void dispatch_ready(ServerSink& sink) {
    const auto ready = polled.ready();
    for (const int fd : ready) {
      if (foreign.contains(fd)) {
        sink.on_fd(fd);
      } else if (gatekeeper && fd == gatekeeper->fd()) {
        gatekeeper->answer();
      } else if (fd == door.fd()) {
        door.take_events();
      } else if (fd == guard->fd()) {
        guard->acknowledge();
        if (const auto report = door.take_report()) sink.on_reset(*report);
        may_have_more = true;
      }
    }
    door.take_gone();
    if (door.shut()) door.end_silent(steady_now());
  }

  zmq::context_t context;
  std::optional<Gatekeeper> gatekeeper;
  zmq::socket_t router;
  Listener door;
  std::optional<MemoryGuard> guard;
  PollSet polled;
  std::set<int> foreign;  ///< watched for the owner
  std::string endpoint;
  bool may_have_more = true;  ///< a send may have taken in what the descriptor would have told of

 private:
  Frames frames_;
};

ServerSocket::ServerSocket(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
ServerSocket::~ServerSocket() = default;

Result<std::unique_ptr<ServerSocket>> ServerSocket::open(const ServerOptions& options) {
  const auto listen = parse_address(options.listen);
  if (!listen) return fail("cannot listen: " + listen.error().message);
  auto impl = std::make_unique<Impl>(options);
  const std::string at = to_endpoint(*listen) + (listen->port == 0 ? ":*" : "");
  if (const int error = bind_error(impl->router, at); error != 0)
    return fail("cannot listen at " + options.listen + ": " + zmq_strerror(error));
  impl->endpoint = impl->router.get(zmq::sockopt::last_endpoint);
  impl->door.take_events();  // that it listens
  impl->polled.add(impl->guard.emplace(std::array{&impl->door}).fd());
  return std::unique_ptr<ServerSocket>(new ServerSocket(std::move(impl)));
}

const std::string& ServerSocket::endpoint() const { return impl_->endpoint; }

bool ServerSocket::send(BytesView routing_id, BytesView payload) {
  impl_->may_have_more = true;
  return impl_->door.send(routing_id, payload);
}

void ServerSocket::watch_fd(int fd) {
  impl_->polled.add(fd);
  impl_->foreign.insert(fd);
}

void ServerSocket::poll(TimePoint deadline, ServerSink& sink) {
  // As in Bus::poll: sleep only after the socket was found empty with nothing done since.
  const bool found = impl_->drain(sink) > 0;
  impl_->polled.wait(found || impl_->may_have_more ? kLongAgo : deadline);
  impl_->dispatch_ready(sink);
  if (!found) impl_->drain(sink);
}

}  // namespace gavel::bus

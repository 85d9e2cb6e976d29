#include "node/process/metrics/metrics_server.hpp"

#include <netdb.h>
#include <netinet/in.h>
#include <poll.h>
#include <sys/eventfd.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <atomic>
#include <cerrno>
#include <mutex>
#include <optional>
#include <system_error>
#include <thread>
#include <utility>

#include "common/base/check.hpp"
#include "common/bus/clock.hpp"
#include "common/bus/endpoint.hpp"
#include "node/process/metrics/scrape.hpp"

namespace gavel::node {
namespace {

constexpr std::size_t kMostConnections = 16;
constexpr Duration kIdleTimeout = 15s;     ///< for the whole of a further request on a connection that is kept alive
constexpr Duration kTransferTimeout = 5s;  ///< for the whole of the first request, and of each response
constexpr Duration kReadingsValid = 100ms;
constexpr Duration kReactorTimeout = 2s;
constexpr Duration kAcceptPause = 100ms;

}  // namespace

/// Reads a request, waits for the readings, writes the response, and starts again.
struct ScrapeConnection {
  int fd = -1;  ///< -1: this place is free
  TimePoint deadline = kNever;
  std::string input = {};
  std::optional<Scrape> request = {};  ///< from its last byte to the last byte of its response
  std::string output = {};
  std::size_t sent = 0;

  void close() {
    if (fd >= 0) ::close(fd);
    *this = {};
  }
};

/// Only the constructor, the destructor, listen() and answer() run outside the server's thread.
class MetricsServer::Impl {
 public:
  explicit Impl(std::function<std::string()> own) : own_(std::move(own)) {
    GAVEL_CHECK(asked >= 0 && wake_ >= 0, "the kernel gives an eventfd");
  }
  ~Impl() {
    stopping_ = true;
    ::eventfd_write(wake_, 1);
    if (thread_.joinable()) thread_.join();
    for (auto& connection : connections_) connection.close();
    for (const int fd : {asked, wake_, listener_})
      if (fd >= 0) ::close(fd);
  }

  Result<void> listen(const bus::Address& at) {
    const auto failure = [&at](const std::string& why) {
      return fail("cannot serve metrics at " + to_text(at) + ": " + why +
                  " (choose another address with --metrics ADDRESS:PORT)");
    };
    addrinfo hints{};
    hints.ai_flags = AI_NUMERICHOST;
    hints.ai_socktype = SOCK_STREAM;
    addrinfo* found = nullptr;
    if (const int error = ::getaddrinfo(at.host.c_str(), std::to_string(at.port).c_str(), &hints, &found))
      return failure(::gai_strerror(error));
    const std::unique_ptr<addrinfo, void (*)(addrinfo*)> address(found, ::freeaddrinfo);
    const int on = 1;
    sockaddr_in6 bound{};  // An IPv4 address has its port at the same offset.
    socklen_t size = sizeof bound;
    listener_ = ::socket(address->ai_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (listener_ < 0 || ::setsockopt(listener_, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on) != 0 ||
        ::bind(listener_, address->ai_addr, address->ai_addrlen) != 0 || ::listen(listener_, SOMAXCONN) != 0 ||
        ::getsockname(listener_, reinterpret_cast<sockaddr*>(&bound), &size) != 0)
      return failure(std::generic_category().message(errno));
    url = "http://" + bus::to_text({at.host, ntohs(bound.sin6_port)}) + "/metrics";
    thread_ = std::thread([this] {
      while (!stopping_) turn();
    });
    return {};
  }

  void answer(Readings readings) {
    const std::lock_guard lock(mutex_);
    delivered_ = std::move(readings);
    ::eventfd_write(wake_, 1);
  }

  const int asked = ::eventfd(0, EFD_NONBLOCK | EFD_CLOEXEC);
  std::string url;

 private:
  void turn() {
    now_ = bus::steady_now();
    const bool accepts = now_ >= accept_at_;
    TimePoint deadline = std::min(reactor_deadline_, accepts ? now_ + 1h : accept_at_);
    std::array<pollfd, kMostConnections + 2> polled{{{wake_, POLLIN, 0}, {accepts ? listener_ : -1, POLLIN, 0}}};
    nfds_t count = 2;
    for (const auto& connection : connections_) {
      deadline = std::min(deadline, connection.deadline);
      if (connection.fd >= 0 && !connection.request) polled[count++] = {connection.fd, POLLIN, 0};
      if (!connection.output.empty()) polled[count++] = {connection.fd, POLLOUT, 0};
    }
    ::poll(polled.data(), count, static_cast<int>(std::max(deadline - now_, Duration()) / 1ms + 1));
    now_ = bus::steady_now();
    if (polled[0].revents != 0) take_readings();
    if (now_ >= reactor_deadline_) respond_to_waiting(nullptr);
    for (auto& connection : connections_)
      if (connection.fd >= 0 && (!advance(connection) || now_ >= connection.deadline)) connection.close();
    if (polled[1].revents != 0) accept();
  }

  void accept() {
    const int fd = ::accept4(listener_, nullptr, nullptr, SOCK_NONBLOCK | SOCK_CLOEXEC);
    if (fd < 0) {  // Without the pause, a process that is out of descriptors would spin here.
      if (errno != EAGAIN && errno != ECONNABORTED) accept_at_ = now_ + kAcceptPause;
      return;
    }
    for (auto& connection : connections_)
      if (connection.fd < 0) {
        connection = {fd, now_ + kTransferTimeout};
        return;
      }
    ::close(fd);
  }

  /// Sends once and receives once at most, so that no client can delay the others. False: close the connection.
  bool advance(ScrapeConnection& connection) {
    if (!connection.output.empty()) {
      const auto rest = std::string_view(connection.output).substr(connection.sent);
      const auto count = ::send(connection.fd, rest.data(), rest.size(), MSG_NOSIGNAL);
      if (count < 0) return errno == EAGAIN;
      connection.sent += static_cast<std::size_t>(count);
      if (connection.sent < connection.output.size()) return true;
      if (!connection.request || !connection.request->keep_alive) return false;
      connection = {connection.fd, now_ + kIdleTimeout, std::move(connection.input)};
      take_request(connection);
    }
    if (connection.request) return true;
    std::array<char, kMostScrapeBytes> buffer;
    const auto count = ::recv(connection.fd, buffer.data(), buffer.size() - connection.input.size(), 0);
    if (count <= 0) return count < 0 && errno == EAGAIN;
    connection.input.append(buffer.data(), static_cast<std::size_t>(count));
    take_request(connection);
    return true;
  }

  void take_request(ScrapeConnection& connection) {
    connection.request = take_scrape(connection.input);
    if (!connection.request) return;
    if (!connection.request->error_status.empty() || now_ < valid_until_) return respond(connection, &readings_);
    connection.deadline = kNever;
    if (reactor_deadline_ != kNever) return;
    reactor_deadline_ = now_ + kReactorTimeout;
    ::eventfd_write(asked, 1);
  }

  void take_readings() {
    std::unique_lock lock(mutex_);
    eventfd_t count = 0;
    ::eventfd_read(wake_, &count);
    auto delivered = std::exchange(delivered_, std::nullopt);
    lock.unlock();
    if (!delivered) return;
    readings_ = *std::move(delivered);
    readings_.metrics += own_();
    valid_until_ = now_ + kReadingsValid;
    respond_to_waiting(&readings_);
  }

  void respond_to_waiting(const Readings* readings) {
    reactor_deadline_ = kNever;
    for (auto& connection : connections_) respond(connection, readings);
  }

  void respond(ScrapeConnection& connection, const Readings* readings) const {
    if (!connection.request || !connection.output.empty()) return;
    connection.output = response_to(*connection.request, readings);
    connection.deadline = now_ + kTransferTimeout;
  }

  const std::function<std::string()> own_;
  const int wake_ = ::eventfd(0, EFD_NONBLOCK | EFD_CLOEXEC);
  int listener_ = -1;
  std::atomic<bool> stopping_ = false;
  std::mutex mutex_;
  std::optional<Readings> delivered_;  ///< guarded by the mutex

  std::array<ScrapeConnection, kMostConnections> connections_;
  Readings readings_;
  TimePoint now_;
  TimePoint valid_until_ = kLongAgo;
  TimePoint reactor_deadline_ = kNever;  ///< never, unless the reactor has been asked
  TimePoint accept_at_ = kLongAgo;
  std::thread thread_;
};

MetricsServer::MetricsServer(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
MetricsServer::~MetricsServer() = default;

Result<std::unique_ptr<MetricsServer>> MetricsServer::open(const std::string& address,
                                                           std::function<std::string()> own) {
  const auto at = bus::parse_address(address);
  if (!at) return fail("--metrics: " + at.error().message);
  auto impl = std::make_unique<Impl>(std::move(own));
  if (auto listening = impl->listen(*at); !listening) return tl::unexpected<Error>(listening.error());
  return std::unique_ptr<MetricsServer>(new MetricsServer(std::move(impl)));
}

const std::string& MetricsServer::url() const { return impl_->url; }
int MetricsServer::asked_fd() const { return impl_->asked; }
void MetricsServer::answer(Readings readings) { impl_->answer(std::move(readings)); }

bool MetricsServer::take_question() {
  eventfd_t count = 0;
  return ::eventfd_read(impl_->asked, &count) == 0;
}

}  // namespace gavel::node

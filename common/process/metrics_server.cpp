#include "common/process/metrics_server.hpp"

#include <microhttpd.h>
#include <netdb.h>
#include <sys/eventfd.h>
#include <unistd.h>

#include <cerrno>
#include <system_error>
#include <utility>

#include "common/base/check.hpp"
#include "common/base/version.hpp"
#include "common/bus/clock.hpp"
#include "common/bus/endpoint.hpp"

namespace gavel {
namespace {

constexpr unsigned kMostConnections = 16;
constexpr std::size_t kConnectionMemory = 8192;
constexpr unsigned kSilentSeconds = 5;  ///< Before the first request, and during each response.
constexpr unsigned kKeepAliveSeconds = 15;
constexpr Duration kReadingsValid = 100ms;
constexpr Duration kReactorTimeout = 2s;

MHD_Result send_text(MHD_Connection* connection, unsigned status, std::string text,
                     const char* type = "text/plain; charset=utf-8") {
  MHD_Response* response = MHD_create_response_from_buffer(text.size(), text.data(), MHD_RESPMEM_MUST_COPY);
  if (!response) return MHD_NO;
  MHD_add_response_header(response, "Server", (std::string(program_invocation_short_name) + "/" + kVersion).c_str());
  MHD_add_response_header(response, "Content-Type", type);
  MHD_add_response_header(response, "Cache-Control", "no-store");
  if (status == 405) MHD_add_response_header(response, "Allow", "GET, HEAD");
  const MHD_Result queued = MHD_queue_response(connection, status, response);
  MHD_destroy_response(response);
  return queued;
}

/// libmicrohttpd calls this once for the header, once for each piece of a body, and once at the end. An earlier
/// response would close the connection.
MHD_Result on_scrape(void* server, MHD_Connection* connection, const char* target, const char* method,
                     const char* /*version*/, const char* /*body*/, std::size_t* size, void** state) {
  MHD_set_connection_option(connection, MHD_CONNECTION_OPTION_TIMEOUT, kSilentSeconds);
  if (!std::exchange(*state, server) || std::exchange(*size, 0) > 0) return MHD_YES;
  const std::string_view path = target;
  const std::string_view verb = method;
  if (path != "/metrics" && path != "/health")
    return send_text(connection, 404, "not found: use /metrics or /health\n");
  if (verb != "GET" && verb != "HEAD") return send_text(connection, 405, "method not allowed: use GET\n");
  const auto readings = static_cast<MetricsServer*>(server)->wait_for_readings();
  if (!readings) return send_text(connection, 503, "the node is busy and did not respond in time\n");
  if (path == "/metrics")
    return send_text(connection, 200, readings->metrics, "text/plain; version=0.0.4; charset=utf-8");
  // The value is ignored, because some clients rewrite `?ready` as `?ready=`.
  const bool asks_ready =
      MHD_lookup_connection_value_n(connection, MHD_GET_ARGUMENT_KIND, "ready", 5, nullptr, nullptr) == MHD_YES;
  const std::string& problem = asks_ready ? readings->unready_reason : readings->ailment;
  return problem.empty() ? send_text(connection, 200, "ok\n") : send_text(connection, 503, problem + "\n");
}

void on_scrape_done(void* /*unused*/, MHD_Connection* connection, void** /*state*/, MHD_RequestTerminationCode why) {
  if (why == MHD_REQUEST_TERMINATED_COMPLETED_OK)
    MHD_set_connection_option(connection, MHD_CONNECTION_OPTION_TIMEOUT, kKeepAliveSeconds);
}

}  // namespace

MetricsServer::MetricsServer(std::function<std::string()> own)
    : own_(std::move(own)), asked_(::eventfd(0, EFD_NONBLOCK | EFD_CLOEXEC)) {
  GAVEL_CHECK(asked_ >= 0, "the kernel gives an eventfd");
}

MetricsServer::~MetricsServer() {
  {
    const std::lock_guard lock(mutex_);
    stopping_ = true;
  }
  answered_.notify_all();
  if (daemon_) MHD_stop_daemon(daemon_);
  ::close(asked_);
}

Result<std::unique_ptr<MetricsServer>> MetricsServer::open(const std::string& address,
                                                           std::function<std::string()> own) {
  const auto at = bus::parse_address(address);
  if (!at) return fail("--metrics: " + at.error().message);
  const auto failure = [&at](const std::string& why) {
    return fail("cannot serve metrics at " + to_text(*at) + ": " + why +
                " (choose another address with --metrics ADDRESS:PORT)");
  };
  addrinfo hints{};
  hints.ai_flags = AI_NUMERICHOST;
  addrinfo* found = nullptr;
  if (const int error = ::getaddrinfo(at->host.c_str(), std::to_string(at->port).c_str(), &hints, &found))
    return failure(::gai_strerror(error));
  const std::unique_ptr<addrinfo, void (*)(addrinfo*)> local(found, ::freeaddrinfo);
  std::unique_ptr<MetricsServer> server(new MetricsServer(std::move(own)));
  // A request blocks while it waits for the reactor, so each connection has a thread.
  unsigned flags = unsigned{MHD_USE_POLL_INTERNAL_THREAD} | MHD_USE_THREAD_PER_CONNECTION | MHD_USE_ITC;
  if (local->ai_family == AF_INET6) flags |= MHD_USE_DUAL_STACK;
  server->daemon_ =
      MHD_start_daemon(flags, at->port, nullptr, nullptr, on_scrape, server.get(), MHD_OPTION_SOCK_ADDR, local->ai_addr,
                       MHD_OPTION_CONNECTION_LIMIT, kMostConnections, MHD_OPTION_CONNECTION_MEMORY_LIMIT,
                       kConnectionMemory, MHD_OPTION_CONNECTION_TIMEOUT, kSilentSeconds, MHD_OPTION_NOTIFY_COMPLETED,
                       on_scrape_done, nullptr, MHD_OPTION_END);
  if (!server->daemon_) return failure(std::generic_category().message(errno));
  const std::uint16_t port = MHD_get_daemon_info(server->daemon_, MHD_DAEMON_INFO_BIND_PORT)->port;
  server->url_ = "http://" + bus::to_text({at->host, port}) + "/metrics";
  return server;
}

bool MetricsServer::take_question() {
  eventfd_t count = 0;
  return ::eventfd_read(asked_, &count) == 0;
}

void MetricsServer::answer(Readings readings) {
  const std::lock_guard lock(mutex_);
  readings.metrics += own_text_;
  readings_ = std::make_shared<const Readings>(std::move(readings));
  valid_until_ = bus::steady_now() + kReadingsValid;
  is_asking_ = false;
  answered_.notify_all();
}

std::shared_ptr<const Readings> MetricsServer::wait_for_readings() {
  std::unique_lock lock(mutex_);
  if (bus::steady_now() < valid_until_) return readings_;
  if (!std::exchange(is_asking_, true)) {
    own_text_ = own_();
    ::eventfd_write(asked_, 1);
  }
  const auto stale = readings_;
  answered_.wait_for(lock, kReactorTimeout, [&] { return stopping_ || readings_ != stale; });
  return readings_ == stale ? nullptr : readings_;
}

}  // namespace gavel

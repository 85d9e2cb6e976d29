#include "tools/payment/http_server.hpp"

#include <arpa/inet.h>
#include <microhttpd.h>
#include <netinet/in.h>

#include <cctype>
#include <cerrno>
#include <cstring>
#include <utility>

namespace gavel::payment {
namespace {

constexpr std::size_t kMaxBody = std::size_t{512} * 1024;
constexpr unsigned kMaxConnections = 128;
constexpr unsigned kIdleSeconds = 10;

MHD_Result respond(MHD_Connection* connection, HttpResponse response) {
  MHD_Response* out =
      MHD_create_response_from_buffer(response.body.size(), response.body.data(), MHD_RESPMEM_MUST_COPY);
  if (!out) return MHD_NO;
  MHD_add_response_header(out, "Content-Type", response.type.c_str());
  MHD_add_response_header(out, "Cache-Control", "no-store");
  MHD_add_response_header(out, "Content-Security-Policy", "default-src 'none'; style-src 'unsafe-inline'");
  if (!response.location.empty()) MHD_add_response_header(out, "Location", response.location.c_str());
  const MHD_Result queued = MHD_queue_response(connection, response.status, out);
  MHD_destroy_response(out);
  return queued;
}

/// libmicrohttpd calls this once for the header, once for each piece of the body, and once at the end.
MHD_Result on_request(void* handler, MHD_Connection* connection, const char* path, const char* method,
                      const char* /*version*/, const char* piece, std::size_t* size, void** state) {
  auto* request = static_cast<HttpRequest*>(*state);
  if (!request) {
    const char* signature = MHD_lookup_connection_value(connection, MHD_HEADER_KIND, "Stripe-Signature");
    *state = new HttpRequest{method, path, signature ? signature : ""};
    return MHD_YES;
  }
  if (const std::size_t bytes = std::exchange(*size, 0); bytes > 0) {
    request->too_large = request->too_large || request->body.size() + bytes > kMaxBody;
    if (!request->too_large) request->body.append(piece, bytes);
    return MHD_YES;
  }
  if (request->too_large) return respond(connection, {413, "the request is too large\n"});
  return respond(connection, (*static_cast<HttpServer::Handler*>(handler))(*request));
}

void on_completed(void* /*unused*/, MHD_Connection* /*connection*/, void** state, MHD_RequestTerminationCode /*why*/) {
  delete static_cast<HttpRequest*>(std::exchange(*state, nullptr));
}

}  // namespace

Result<std::unique_ptr<HttpServer>> HttpServer::open(const std::string& listen, Handler handler) {
  const auto address = bus::parse_address(listen);
  if (!address) return fail("--http: " + address.error().message);
  const bool is_v6 = bus::is_ipv6(address->host);
  sockaddr_in v4{};
  sockaddr_in6 v6{};
  v4.sin_family = AF_INET;
  v6.sin6_family = AF_INET6;
  v4.sin_port = v6.sin6_port = htons(address->port);
  const int parsed = is_v6 ? ::inet_pton(AF_INET6, address->host.c_str(), &v6.sin6_addr)
                           : ::inet_pton(AF_INET, address->host.c_str(), &v4.sin_addr);
  if (parsed != 1) return fail("--http " + listen + ": expected an IP address and a port");
  std::unique_ptr<HttpServer> server(new HttpServer);
  server->handler_ = std::move(handler);
  const unsigned flags = unsigned{MHD_USE_AUTO_INTERNAL_THREAD} | (is_v6 ? unsigned{MHD_USE_IPv6} : 0U);
  server->daemon_ = MHD_start_daemon(flags, address->port, nullptr, nullptr, on_request, &server->handler_,
                                     MHD_OPTION_SOCK_ADDR, is_v6 ? static_cast<void*>(&v6) : static_cast<void*>(&v4),
                                     MHD_OPTION_CONNECTION_LIMIT, kMaxConnections, MHD_OPTION_CONNECTION_TIMEOUT,
                                     kIdleSeconds, MHD_OPTION_NOTIFY_COMPLETED, on_completed, nullptr, MHD_OPTION_END);
  if (!server->daemon_)
    return fail("cannot listen on " + listen + ": " + std::strerror(errno) + "; choose another address with --http");
  server->address_ = {address->host, MHD_get_daemon_info(server->daemon_, MHD_DAEMON_INFO_BIND_PORT)->port};
  return server;
}

HttpServer::~HttpServer() {
  if (daemon_) MHD_stop_daemon(daemon_);
}

}  // namespace gavel::payment

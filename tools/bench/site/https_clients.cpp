#include "tools/bench/site/https_clients.hpp"

#include <fcntl.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/ssl.h>
#include <sys/epoll.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <csignal>
#include <cstring>
#include <span>
#include <utility>

#include "client/print/failure.hpp"
#include "client/remote/interrupts.hpp"
#include "common/bus/clock.hpp"
#include "tools/bench/cluster/waiting.hpp"

namespace gavel::bench {
namespace {

std::size_t number_in_head(std::string_view head, std::string_view label) {
  std::size_t number = 0;
  if (const auto at = head.find(label); at != std::string_view::npos)
    std::from_chars(head.data() + at + label.size(), head.data() + head.size(), number);
  return number;
}

// The first bytes of unfragmented WebSocket frames, and the markers of longer lengths (RFC 6455, section 5.2).
constexpr char kTextFrame = '\x81';
constexpr char kPingFrame = '\x89';
constexpr char kPongFrame = '\x8a';
constexpr std::size_t kLengthInTwoBytes = 126;
constexpr std::size_t kLengthInEightBytes = 127;

void write_frame(SSL* tls, char type, std::string_view text) {
  std::string frame{type, static_cast<char>(0x80U | std::min(text.size(), kLengthInTwoBytes))};
  if (text.size() >= kLengthInTwoBytes) frame += {static_cast<char>(text.size() >> 8U), static_cast<char>(text.size())};
  frame.append(4, '\0').append(text);  // A mask of zeros leaves the text unchanged.
  if (SSL_write(tls, frame.data(), static_cast<int>(frame.size())) <= 0) ERR_clear_error();
}

}  // namespace

void write_certificate(const std::filesystem::path& file) {
  constexpr long kValidSeconds = 90L * 24 * 3600;
  const std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)> key(EVP_PKEY_Q_keygen(nullptr, nullptr, "EC", "P-256"),
                                                                EVP_PKEY_free);
  const std::unique_ptr<X509, decltype(&X509_free)> certificate(X509_new(), X509_free);
  const std::unique_ptr<BIO, decltype(&BIO_free)> out(BIO_new_file(file.c_str(), "w"), BIO_free);
  X509* made = certificate.get();
  const bool written = key && made && out && X509_gmtime_adj(X509_getm_notBefore(made), 0) &&
                       X509_gmtime_adj(X509_getm_notAfter(made), kValidSeconds) &&
                       X509_set_pubkey(made, key.get()) == 1 && X509_sign(made, key.get(), EVP_sha256()) > 0 &&
                       PEM_write_bio_X509(out.get(), made) == 1 &&
                       PEM_write_bio_PrivateKey(out.get(), key.get(), nullptr, nullptr, 0, nullptr, nullptr) == 1;
  if (!written) cli::fail_with(cli::Exit::internal, "cannot write a certificate to " + file.string());
}

std::string http_request(const std::string& path, const std::string& headers, const std::string& body) {
  std::string text = (body.empty() ? "GET " : "POST ") + path + " HTTP/1.1\r\nHost: " + kSiteHost + "\r\n" + headers;
  // Without this header, a proxy may ask for gzip and send the response in chunks.
  if (headers.find("Accept-Encoding") == std::string::npos) text += "Accept-Encoding: identity\r\n";
  if (!body.empty())
    text += "Content-Type: application/json\r\nContent-Length: " + std::to_string(body.size()) + "\r\n";
  text.append("\r\n").append(body);
  return text;
}

HttpsClients::HttpsClients(std::uint16_t port, std::size_t connections)
    : port_(port),
      epoll_(::epoll_create1(EPOLL_CLOEXEC)),
      context_(SSL_CTX_new(TLS_client_method())),
      streams_(connections) {
  static_cast<void>(std::signal(SIGPIPE, SIG_IGN));
  SSL_CTX_set_read_ahead(context_, 1);
  // Browsers offer the groups in this order. A system's default can be P-384, which makes a handshake far slower.
  SSL_CTX_ctrl(context_, SSL_CTRL_SET_GROUPS_LIST, 0, std::string("X25519:P-256:P-384").data());
}

HttpsClients::~HttpsClients() {
  for (Stream& stream : streams_) close(stream);
  SSL_CTX_free(context_);
  ::close(epoll_);
}

void HttpsClients::send(std::size_t connection, std::string request, Done done) {
  Stream& stream = streams_.at(connection);
  stream.queue.push_back({std::move(request), std::move(done)});
  ++pending_;
  write(stream);
}

void HttpsClients::watch(std::size_t connection, const std::string& path, const std::string& headers, Done done) {
  send(connection,
       http_request(path, headers + "Upgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Version: 13\r\n"
                                    "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n"),
       std::move(done));
}

void HttpsClients::send_message(std::size_t connection, std::string_view text) {
  write_frame(streams_.at(connection).tls, kTextFrame, text);
}

void HttpsClients::run_until(const std::function<bool()>& condition, Duration patience) {
  std::array<epoll_event, 128> events{};
  for (const TimePoint limit = bus::steady_now() + patience; !condition();) {
    stop_if_interrupted();
    const TimePoint now = bus::steady_now();
    if (now > limit)
      cli::fail_with(cli::Exit::no_quorum, "gavel-web stopped responding; run with --keep and read web.log");
    while (!timers_.empty() && timers_.begin()->first <= now) timers_.extract(timers_.begin()).mapped()();
    const int ready = ::epoll_wait(epoll_, events.data(), events.size(), 1);
    for (const epoll_event& event : std::span(events).first(static_cast<std::size_t>(std::max(ready, 0))))
      read(*static_cast<Stream*>(event.data.ptr));
  }
}

void HttpsClients::open(Stream& stream) {
  const sockaddr_in server{AF_INET, htons(port_), {htonl(INADDR_LOOPBACK)}, {}};
  epoll_event readable{EPOLLIN, {.ptr = &stream}};
  const int on = 1;
  const int fd = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  if (fd < 0 || ::connect(fd, reinterpret_cast<const sockaddr*>(&server), sizeof server) != 0 ||
      ::setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on) != 0 || ::fcntl(fd, F_SETFL, O_NONBLOCK) != 0 ||
      ::epoll_ctl(epoll_, EPOLL_CTL_ADD, fd, &readable) != 0)
    cli::fail_with(cli::Exit::internal, std::string("cannot connect to gavel-web: ") + std::strerror(errno));
  stream.tls = SSL_new(context_);
  SSL_ctrl(stream.tls, SSL_CTRL_SET_TLSEXT_HOSTNAME, TLSEXT_NAMETYPE_host_name, std::string(kSiteHost).data());
  BIO* socket = BIO_new_socket(fd, BIO_CLOSE);
  SSL_set_bio(stream.tls, socket, socket);
  SSL_connect(stream.tls);  // Reading continues the handshake, and reports its failure.
}

void HttpsClients::close(Stream& stream) {
  SSL_free(std::exchange(stream.tls, nullptr));
  ERR_clear_error();
  stream.received.clear();
  stream.is_sent = false;
}

void HttpsClients::write(Stream& stream) {
  if (stream.is_sent || stream.queue.empty()) return;
  if (!stream.tls) open(stream);
  if (SSL_is_init_finished(stream.tls) != 1) return;
  // One short request always fits into the socket's buffer, and the next read notices a closed connection.
  const std::string& request = stream.queue.front().request;
  if (SSL_write(stream.tls, request.data(), static_cast<int>(request.size())) <= 0) ERR_clear_error();
  stream.is_sent = true;
}

void HttpsClients::read(Stream& stream) {
  std::array<char, 16'384> buffer;
  int size = 0;
  do {
    size = SSL_read(stream.tls, buffer.data(), buffer.size());
    if (size > 0) on_data(stream, {buffer.data(), static_cast<std::size_t>(size)});
  } while (size > 0 && SSL_has_pending(stream.tls) == 1);
  if (size <= 0 && SSL_get_error(stream.tls, size) != SSL_ERROR_WANT_READ) on_closed(stream);
  write(stream);
}

void HttpsClients::on_data(Stream& stream, std::string_view data) {
  if (stream.queue.empty()) return;
  stream.bytes += data.size();
  if (stream.is_upgraded) return on_frames(stream, data);
  const std::size_t head_size = stream.received.append(data).find("\r\n\r\n");
  if (head_size == std::string::npos) return;
  const std::string_view head(stream.received.data(), head_size);
  const auto status = static_cast<int>(number_in_head(head, "HTTP/1.1 "));
  if (stream.received.size() < head_size + 4 + number_in_head(head, "Content-Length: ")) return;
  const std::string whole = std::exchange(stream.received, {});
  stream.is_upgraded = status == kUpgraded;
  stream.is_reused = !stream.is_upgraded;
  const std::string_view body = std::string_view(whole).substr(head_size + 4);
  if (!stream.is_upgraded) return complete(stream, {status, body});
  --pending_;
  on_frames(stream, body);
}

void HttpsClients::on_frames(Stream& stream, std::string_view data) {
  std::string_view rest = stream.received.append(data);
  while (rest.size() >= 2) {
    std::size_t size = static_cast<unsigned char>(rest[1]);
    const std::size_t header = size == kLengthInEightBytes ? 10 : size == kLengthInTwoBytes ? 4 : 2;
    if (header > 2) size = 0;
    for (const char byte : rest.substr(2, header - 2)) size = size << 8U | static_cast<unsigned char>(byte);
    if (rest.size() < header + size) break;
    if (rest[0] == kPingFrame) write_frame(stream.tls, kPongFrame, rest.substr(header, size));
    if (rest[0] == kTextFrame) stream.queue.front().done({kUpgraded, rest.substr(header, size)});
    rest.remove_prefix(header + size);
  }
  stream.received.erase(0, stream.received.size() - rest.size());
}

void HttpsClients::on_closed(Stream& stream) {
  close(stream);
  if (std::exchange(stream.is_upgraded, false)) ++pending_;
  // The server closes idle connections. Like a browser, this repeats a request that crossed with the close.
  if (!std::exchange(stream.is_reused, false) && !stream.queue.empty()) complete(stream, {});
}

void HttpsClients::complete(Stream& stream, const HttpResponse& response) {
  const Done done = std::move(stream.queue.front().done);
  stream.queue.pop_front();
  stream.is_sent = false;
  --pending_;
  done(response);
}

}  // namespace gavel::bench

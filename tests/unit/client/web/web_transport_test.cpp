// A connection whose reader is slow.
#include <catch2/catch.hpp>
#include <thread>

#include "client/web/http/transport.hpp"

namespace gavel::web {
namespace {

TlsContext anonymous_tls() {
  TlsContext context(SSL_CTX_new(TLS_method()), SSL_CTX_free);
  SSL_CTX_set_max_proto_version(context.get(), TLS1_2_VERSION);
  SSL_CTX_set_cipher_list(context.get(), "aNULL:@SECLEVEL=0");
  SSL_CTX_set_mode(context.get(), SSL_MODE_RELEASE_BUFFERS | SSL_MODE_ACCEPT_MOVING_WRITE_BUFFER);
  return context;
}

std::string read_to_end(Socket& socket, SSL* ssl) {
  std::string all;
  for (std::array<char, 4096> piece{};;) {
    const ssize_t size =
        ssl ? SSL_read(ssl, piece.data(), piece.size()) : ::read(socket.native_handle(), piece.data(), piece.size());
    if (size <= 0) return all;
    all.append(piece.data(), static_cast<std::size_t>(size));
  }
}

TEST_CASE("a push into a full socket arrives whole, and before the next write") {
  const bool is_secure = GENERATE(false, true);
  const TlsContext tls = anonymous_tls();
  asio::io_context io;
  asio::basic_socket_acceptor<Tcp, Socket::executor_type> acceptor(io, {asio::ip::address_v4::loopback(), 0});
  Socket client(io);
  client.connect(acceptor.local_endpoint());
  const auto server = std::make_shared<Transport>(acceptor.accept(), is_secure ? tls.get() : nullptr);
  const std::unique_ptr<SSL, void (*)(SSL*)> ssl(is_secure ? SSL_new(tls.get()) : nullptr, SSL_free);
  std::string sent = "hello";
  server->push(sent, server);
  if (is_secure) {
    SSL_set_fd(ssl.get(), client.native_handle());
    const std::jthread handshake([&] { SSL_connect(ssl.get()); });
    io.run();
    io.restart();
  }

  while (!server->is_writing()) {
    const std::string text = std::to_string(sent.size()) + std::string(10'000, 'x');
    server->push(text, server);
    sent += text;
  }
  server->async_write_some(std::array{asio::const_buffer("!", 1)},
                           [&](IoError /*error*/, std::size_t /*size*/) { server->shut_down(); });
  const std::jthread writer([&] { io.run(); });
  CHECK((read_to_end(client, ssl.get()) == sent + '!'));
}

}  // namespace
}  // namespace gavel::web

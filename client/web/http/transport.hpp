// A connection, with TLS or without, as one type of stream for Beast. OpenSSL reads and writes the socket itself:
// Asio's own TLS stream keeps 68 KB of buffers for each connection, which is too much memory for each visitor.
#pragma once

#include <openssl/ssl.h>

#include <memory>
#include <vector>

#include "client/web/http/asio.hpp"
#include "common/base/result.hpp"

namespace gavel::web {

using TlsContext = std::shared_ptr<SSL_CTX>;
/// Reads PEM files. The certificate's file may also contain its chain.
Result<TlsContext> read_certificate(const std::string& certificate, const std::string& key);

class Transport {
 public:
  /// A null `tls` means no encryption. Otherwise, the handshake is part of the first read.
  Transport(Socket socket, SSL_CTX* tls);

  using executor_type = Socket::executor_type;
  executor_type get_executor() { return socket_.get_executor(); }
  bool is_secure() const { return ssl_ != nullptr; }
  /// Ends the sending side of the connection.
  void shut_down();
  void close();

  /// The most bytes that push() accepts, which is one TLS record.
  static constexpr std::size_t kMaxPush = SSL3_RT_MAX_PLAIN_LENGTH;
  bool is_writing() const { return is_writing_; }
  /// Writes all the bytes, usually with one system call and no handler. Requires that no write is in progress. If the
  /// socket is full, the rest is copied and precedes the next write, and `owner` is kept alive until it has left.
  void push(std::string_view bytes, const std::weak_ptr<void>& owner);

  using Done = std::function<void(IoError, std::size_t)>;
  /// Reads at least one byte. `done` is never called before this returns.
  void read(asio::mutable_buffer into, Done done);

  template <class Buffers, class Handler>
  void async_read_some(const Buffers& buffers, Handler&& handler) {
    asio::mutable_buffer first;
    for (auto at = asio::buffer_sequence_begin(buffers); first.size() == 0 && at != asio::buffer_sequence_end(buffers);
         ++at)
      first = *at;
    read(first, erased(std::forward<Handler>(handler)));
  }
  template <class Buffers, class Handler>
  void async_write_some(const Buffers& buffers, Handler&& handler) {
    write({asio::buffer_sequence_begin(buffers), asio::buffer_sequence_end(buffers)},
          erased(std::forward<Handler>(handler)));
  }

 private:
  template <class Handler>
  static Done erased(Handler handler) {
    return [kept = std::make_shared<Handler>(std::move(handler))](IoError error, std::size_t size) {
      (*kept)(error, size);
    };
  }
  void write(const std::vector<asio::const_buffer>& from, Done done);
  void push_rest(const std::shared_ptr<void>& owner);
  /// Runs an OpenSSL read or write, and retries it whenever the socket is ready. Unless it `has_waited`, the caller is
  /// still on the stack, and `done` is called later.
  void attempt(std::function<int(std::size_t*)> operation, Done done, bool has_waited = false);
  void attempt_when(Socket::wait_type ready, std::function<int(std::size_t*)> operation, Done done);

  Socket socket_;
  std::unique_ptr<SSL, void (*)(SSL*)> ssl_{nullptr, SSL_free};
  bool is_writing_ = false;
  bool has_written_ = false;          ///< Since the last read began.
  std::string unsent_;                ///< The rest of a push.
  std::function<void()> after_push_;  ///< A write that waits for it. Beast starts only one at a time.
};

// The customization points through which Beast closes a WebSocket.
inline void beast_close_socket(Transport& transport) { transport.close(); }
template <class Handler>
void async_teardown(boost::beast::role_type /*role*/, Transport& transport, Handler&& handler) {
  transport.shut_down();
  asio::post(transport.get_executor(), [done = std::forward<Handler>(handler)]() mutable { done(IoError()); });
}

}  // namespace gavel::web

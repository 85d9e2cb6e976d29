#include "client/web/http/transport.hpp"

#include <openssl/err.h>

#include <algorithm>
#include <cstring>

#include "common/base/bounded_file.hpp"

namespace gavel::web {

Result<TlsContext> read_certificate(const std::string& certificate, const std::string& key) {
  const auto unreadable = [](const std::string& file, const std::string& what) {
    const auto error = ERR_get_error();
    const char* reason =
        ERR_SYSTEM_ERROR(error) ? std::strerror(ERR_GET_REASON(error)) : ERR_reason_error_string(error);
    return fail("cannot read " + what + " from PEM file " + file + (reason ? std::string(": ") + reason : ""));
  };
  for (const std::string& file : {certificate, key})
    if (const auto fits = check_file_size(file); !fits) return tl::unexpected(fits.error());
  ERR_clear_error();
  TlsContext context(SSL_CTX_new(TLS_server_method()), SSL_CTX_free);
  SSL_CTX_set_min_proto_version(context.get(), TLS1_2_VERSION);
  SSL_CTX_set_options(context.get(), SSL_OP_NO_RENEGOTIATION);
  SSL_CTX_set_mode(context.get(), SSL_MODE_RELEASE_BUFFERS | SSL_MODE_ACCEPT_MOVING_WRITE_BUFFER);
  SSL_CTX_set_read_ahead(context.get(), 1);  // Reads a record with one system call instead of two.
  if (SSL_CTX_use_certificate_chain_file(context.get(), certificate.c_str()) != 1)
    return unreadable(certificate, "a certificate");
  if (SSL_CTX_use_PrivateKey_file(context.get(), key.c_str(), SSL_FILETYPE_PEM) != 1 ||
      SSL_CTX_check_private_key(context.get()) != 1)
    return unreadable(key, "the certificate's private key");
  return context;
}

Transport::Transport(Socket socket, SSL_CTX* tls) : socket_(std::move(socket)) {
  IoError ignored;
  socket_.set_option(Tcp::no_delay(true), ignored);
  if (!tls) return;
  socket_.non_blocking(true, ignored);
  ssl_.reset(SSL_new(tls));
  SSL_set_fd(ssl_.get(), socket_.native_handle());
  SSL_set_accept_state(ssl_.get());
}

void Transport::shut_down() {
  if (ssl_ && socket_.is_open()) SSL_shutdown(ssl_.get());
  IoError ignored;
  socket_.shutdown(Socket::shutdown_send, ignored);
}

void Transport::close() {
  IoError ignored;
  socket_.close(ignored);
}

void Transport::read(asio::mutable_buffer into, Done done) {
  if (!ssl_ || into.size() == 0) return socket_.async_read_some(into, std::move(done));
  const auto operation = [this, into](std::size_t* size) {
    return SSL_read_ex(ssl_.get(), into.data(), into.size(), size);
  };
  // Directly after a response, the next request has rarely arrived, and an attempt would waste a system call.
  if (std::exchange(has_written_, false) && socket_.is_open() && SSL_has_pending(ssl_.get()) == 0)
    return attempt_when(Socket::wait_read, operation, std::move(done));
  attempt(operation, std::move(done));
}

void Transport::push(std::string_view bytes, const std::weak_ptr<void>& owner) {
  if (!socket_.is_open()) return;
  has_written_ = true;
  ssize_t sent = 0;
  if (ssl_)
    sent = SSL_write(ssl_.get(), bytes.data(), static_cast<int>(bytes.size()));
  else
    sent = ::send(socket_.native_handle(), bytes.data(), bytes.size(), MSG_DONTWAIT | MSG_NOSIGNAL);
  if (sent == std::ssize(bytes)) return;
  // If the connection has failed, the next attempt reports it.
  unsent_ = bytes.substr(static_cast<std::size_t>(std::max<ssize_t>(sent, 0)));
  push_rest(owner.lock());
}

void Transport::push_rest(const std::shared_ptr<void>& owner) {
  write({asio::buffer(unsent_)}, [this, owner](IoError error, std::size_t size) {
    if (error) close();
    if (!error && !unsent_.erase(0, size).empty()) return push_rest(owner);
    std::string().swap(unsent_);
    if (after_push_) std::exchange(after_push_, {})();
  });
}

void Transport::write(const std::vector<asio::const_buffer>& from, Done done) {
  if (is_writing_ && !unsent_.empty()) {
    after_push_ = [this, from, done = std::move(done)] { write(from, done); };
    return;
  }
  is_writing_ = has_written_ = true;
  done = [this, then = std::move(done)](IoError error, std::size_t size) {
    is_writing_ = false;
    then(error, size);
  };
  if (!ssl_ || asio::buffer_size(from) == 0) return socket_.async_write_some(from, std::move(done));
  const auto length = std::min<std::size_t>(asio::buffer_size(from), SSL3_RT_MAX_PLAIN_LENGTH);
  const asio::const_buffer first = *std::ranges::find_if(from, [](const auto& one) { return one.size() != 0; });
  // Only a record that spans several buffers needs a copy.
  if (first.size() >= length)
    return attempt(
        [this, first, length](std::size_t* size) { return SSL_write_ex(ssl_.get(), first.data(), length, size); },
        std::move(done));
  std::string record(length, '\0');
  asio::buffer_copy(asio::buffer(record), from);
  attempt([this, record = std::move(record)](
              std::size_t* size) { return SSL_write_ex(ssl_.get(), record.data(), record.size(), size); },
          std::move(done));
}

void Transport::attempt(std::function<int(std::size_t*)> operation, Done done, bool has_waited) {
  std::size_t size = 0;
  if (ERR_peek_error() != 0) ERR_clear_error();
  // Once it is closed, the descriptor that OpenSSL has may be somebody else's.
  const int wants = socket_.is_open() ? SSL_get_error(ssl_.get(), operation(&size)) : SSL_ERROR_SYSCALL;
  if (wants != SSL_ERROR_WANT_READ && wants != SSL_ERROR_WANT_WRITE) {
    const IoError error = wants == SSL_ERROR_NONE ? IoError() : asio::error::eof;
    if (has_waited) return done(error, size);
    return asio::post(get_executor(), [done = std::move(done), error, size] { done(error, size); });
  }
  attempt_when(wants == SSL_ERROR_WANT_READ ? Socket::wait_read : Socket::wait_write, std::move(operation),
               std::move(done));
}

void Transport::attempt_when(Socket::wait_type ready, std::function<int(std::size_t*)> operation, Done done) {
  socket_.async_wait(ready, [this, operation = std::move(operation), done = std::move(done)](IoError error) mutable {
    error ? done(error, 0) : attempt(std::move(operation), std::move(done), true);
  });
}

}  // namespace gavel::web

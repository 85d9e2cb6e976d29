// A connection from its upgrade on.
#pragma once

#include <array>
#include <utility>

#include "client/web/http/exchange.hpp"
#include "client/web/http/transport.hpp"

namespace gavel::web {

class WebSocket final : public Channel, public std::enable_shared_from_this<WebSocket> {
 public:
  WebSocket(Transport transport, std::vector<Seat> seats) : stream_(std::move(transport)), seats_(std::move(seats)) {}

  void accept(const http::request<http::string_body>& request,
              std::function<void(const std::shared_ptr<Channel>&)> opened) {
    stream_.set_option(beast::websocket::stream_base::timeout{10s, 60s, true});
    stream_.auto_fragment(false);
    stream_.read_message_max(1024);
    stream_.async_accept(request, [self = shared_from_this(), opened = std::move(opened)](IoError error) {
      if (error) return;
      opened(self);
      self->listen();
    });
  }

  bool is_ready() const override { return !leaving_ && !stream_.next_layer().is_writing(); }
  void send(SharedBytes text) override {
    if (text->size() + kMaxShortHeader <= Transport::kMaxPush && stream_.is_open() && is_ready()) return push(*text);
    leaving_ = std::move(text);
    stream_.async_write(asio::buffer(*leaving_), [self = shared_from_this()](IoError error, std::size_t /*size*/) {
      error ? self->close() : self->leaving_.reset();
    });
  }
  void close() override { stream_.next_layer().close(); }
  void accept_messages(std::size_t limit, Receiver receiver) override {
    stream_.read_message_max(limit);
    receiver_ = std::move(receiver);
  }

 private:
  static constexpr std::size_t kMaxShortHeader = 4;

  /// Frames a short text (RFC 6455, section 5.2). Beast would allocate and queue several handlers for each visitor.
  void push(const std::string& text) {
    constexpr std::size_t kTwoByteLength = 126;
    thread_local std::string frame;
    frame = {'\x81', static_cast<char>(std::min(text.size(), kTwoByteLength))};
    if (text.size() >= kTwoByteLength) frame += {static_cast<char>(text.size() >> 8U), static_cast<char>(text.size())};
    stream_.next_layer().push(frame += text, weak_from_this());
  }

  /// Reading also handles pongs and the end of the connection.
  void listen() {
    stream_.async_read_some(asio::buffer(piece_), [self = shared_from_this()](IoError error, std::size_t size) {
      error ? self->close() : self->on_piece(size);
    });
  }

  void on_piece(std::size_t size) {
    if (!receiver_) return refuse("this WebSocket is read-only; send commands over HTTP");
    message_.append(piece_.data(), size);
    const std::string_view reason = stream_.is_message_done() ? receiver_(std::exchange(message_, {})) : "";
    reason.empty() ? listen() : refuse(reason);
  }

  void refuse(std::string_view reason) {
    stream_.async_close({beast::websocket::policy_error, beast::string_view(reason.data(), reason.size())},
                        [self = shared_from_this()](IoError /*error*/) { self->close(); });
  }

  beast::websocket::stream<Transport, false> stream_;
  std::vector<Seat> seats_;
  SharedBytes leaving_;
  Receiver receiver_;
  std::array<char, 256> piece_{};
  std::string message_;
};

}  // namespace gavel::web

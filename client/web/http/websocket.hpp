// A connection from its upgrade on.
#pragma once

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
    stream_.async_accept(request, [self = shared_from_this(), opened = std::move(opened)](ErrorCode error) {
      if (error) return;
      self->listen();
      opened(self);
    });
  }

  bool is_ready() const override { return !leaving_; }
  void send(SharedBytes text) override {
    leaving_ = std::move(text);
    stream_.async_write(asio::buffer(*leaving_), [self = shared_from_this()](ErrorCode error, std::size_t /*size*/) {
      error ? self->close() : self->leaving_.reset();
    });
  }
  void close() override { stream_.next_layer().close(); }

 private:
  /// For pongs and for the end. Who says anything else has misread the interface.
  void listen() {
    stream_.async_read_some(
        asio::buffer(&heard_, 1), [self = shared_from_this()](ErrorCode error, std::size_t /*size*/) {
          if (error) return self->close();
          self->stream_.async_close(
              {beast::websocket::policy_error, "this WebSocket is read-only; send commands over HTTP"},
              [self](ErrorCode /*error*/) { self->close(); });
        });
  }

  beast::websocket::stream<Transport, false> stream_;
  std::vector<Seat> seats_;
  SharedBytes leaving_;
  char heard_ = 0;
};

}  // namespace gavel::web

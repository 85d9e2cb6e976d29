#include "client/web/http/server.hpp"

#include <algorithm>
#include <array>
#include <csignal>
#include <iostream>
#include <optional>

#include "client/web/http/websocket.hpp"

namespace gavel::web {
namespace {

/// For a request to arrive whole, and for each 64 KiB of a response to leave.
constexpr Duration kHttpPatience = 30s;
constexpr Duration kToTakeLeave = 2s;

class HttpConnection final : public Exchange, public std::enable_shared_from_this<HttpConnection> {
 public:
  HttpConnection(Transport transport, std::string address, const Serving& serving, Seat seat,
                 std::optional<Response> turned_away)
      : transport_(std::move(transport)),
        address_(std::move(address)),
        serving_(serving),
        seat_(std::move(seat)),
        turned_away_(std::move(turned_away)) {}

  void read() {
    request = {};
    headers.clear();
    seats.clear();
    parser_.emplace().header_limit(kMaxHeader);
    parser_->body_limit(kMaxBody);
    end_in(turned_away_ ? kToTakeLeave : kHttpPatience);
    read_on();
  }

  void answer(Response response) override {
    const Content& content = response.content;
    const bool gzip = content.gzip && request.header("accept-encoding").find("gzip") != std::string_view::npos;
    body_ = gzip ? content.gzip : content.plain ? content.plain : share({});
    Fields& fields = response.headers;
    fields.merge(headers);
    if (!content.type.empty()) fields["Content-Type"] = content.type;
    if (gzip) fields["Content-Encoding"] = "gzip";
    if (response.status != 204 && response.status != 304) fields["Content-Length"] = std::to_string(body_->size());
    if (!goes_on_) fields["Connection"] = "close";
    const auto reason = http::obsolete_reason(http::int_to_status(response.status));
    head_ = "HTTP/1.1 " + std::to_string(response.status) + ' ' + std::string(reason) + "\r\n";
    for (const auto& [name, value] : fields) head_.append(name).append(": ").append(value).append("\r\n");
    head_ += "\r\n";
    if (parser_->get().method() == http::verb::head) body_ = share({});
    end_in(kHttpPatience * static_cast<std::int64_t>(1 + body_->size() / 65536));
    write_from(0);
  }

  void upgrade(std::function<void(const std::shared_ptr<Channel>&)> opened) override {
    timer_.cancel();
    seats.push_back(seat_);
    std::make_shared<WebSocket>(std::move(transport_), std::move(seats))->accept(parser_->get(), std::move(opened));
  }

 private:
  /// Piece by piece: Beast 1.74 forgets that a body is too long if it reads on after the header at once.
  void read_on() {
    http::async_read_some(transport_, buffer_, *parser_,
                          [self = shared_from_this()](ErrorCode error, std::size_t /*size*/) {
                            error || self->parser_->is_done() ? self->on_read(error) : self->read_on();
                          });
  }

  void on_read(ErrorCode error) {
    goes_on_ = false;
    if (error == http::error::header_limit)
      return answer(
          refusal(431, "too_large", "request header too large: the limit is " + std::to_string(kMaxHeader) + " bytes"));
    if (error == http::error::body_limit)
      return answer(
          refusal(413, "too_large", "request body too large: the limit is " + std::to_string(kMaxBody) + " bytes"));
    if (error == http::error::end_of_stream || (error && !parser_->got_some())) return;
    if (error) return answer(refusal(400, "malformed", "invalid HTTP/1.1 request: " + error.message()));
    if (turned_away_) return answer(*turned_away_);
    auto& message = parser_->get();
    if (!request.read_target(std::string(message.target())))
      return answer(
          refusal(400, "malformed",
                  "invalid URL: the path must start with /, and each % must be followed by two hexadecimal digits"));
    goes_on_ = message.keep_alive() && message.version() > 10;
    request.method = message.method() == http::verb::head ? "GET" : std::string(message.method_string());
    for (const auto& field : message) {
      std::string name(field.name_string());
      for (char& c : name) c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
      auto& value = request.headers[name];
      value.append(value.empty() ? "" : name == "cookie" ? ";" : ",").append(std::string(field.value()));
    }
    request.body = std::move(message.body());
    request.address = address_;
    request.secure = transport_.is_secure();
    request.upgrades = beast::websocket::is_upgrade(message);
    end_in(kHttpPatience);
    serving_.handle(shared_from_this());
  }

  /// Beast's serializer would do the same, and take seconds to compile.
  void write_from(std::size_t sent) {
    if (sent == head_.size() + body_->size()) return on_written();
    const std::array<asio::const_buffer, 2> rest{asio::buffer(std::as_const(head_)) + sent,
                                                 asio::buffer(*body_) + (sent - std::min(sent, head_.size()))};
    transport_.async_write_some(rest, [self = shared_from_this(), sent](ErrorCode error, std::size_t size) {
      if (!error) self->write_from(sent + size);
    });
  }

  void on_written() {
    std::string().swap(head_);
    body_.reset();
    buffer_.shrink_to_fit();
    if (goes_on_) return read();
    transport_.shut_down();
    end_in(kToTakeLeave);
    drain();
  }

  /// To close with something unread would reset the connection, and the response with it.
  void drain() {
    buffer_.clear();
    transport_.async_read_some(buffer_.prepare(kMaxHeader),
                               [self = shared_from_this()](ErrorCode error, std::size_t /*size*/) {
                                 if (!error) self->drain();
                               });
  }

  void end_in(Duration time) {
    timer_.expires_after(time);
    timer_.async_wait([weak = weak_from_this()](ErrorCode error) {
      if (const auto self = weak.lock(); self && !error) self->transport_.close();
    });
  }

  Transport transport_;
  std::string address_;
  const Serving& serving_;
  Seat seat_;
  std::optional<Response> turned_away_;
  asio::steady_timer timer_{transport_.get_executor()};
  beast::flat_buffer buffer_{2 * kMaxBody};
  std::optional<http::request_parser<http::string_body>> parser_;
  std::string head_;
  SharedBytes body_;
  bool goes_on_ = false;
};

class Listener {
 public:
  Listener(Loop& loop, Serving serving)
      : serving_(std::move(serving)), acceptor_(loop.asio().io), again_(loop, [this] { accept(); }) {}

  Result<void> take_certificate() {
    if (serving_.certificate.empty()) return {};
    return read_certificate(serving_.certificate, serving_.certificate_key).map([this](TlsContext tls) {
      tls_ = std::move(tls);
    });
  }

  Result<bus::Address> listen() {
    ErrorCode error;
    const Tcp::endpoint endpoint(asio::ip::make_address(serving_.address.host, error), serving_.address.port);
    if (!error) acceptor_.open(endpoint.protocol(), error);
    if (!error) acceptor_.set_option(Socket::reuse_address(true), error);
    if (!error) acceptor_.bind(endpoint, error);
    if (!error) acceptor_.listen(Socket::max_listen_connections, error);
    if (error)
      return fail("cannot listen on " + bus::to_text(serving_.address) + ": " + error.message() +
                  "; choose another address or port with --listen");
    accept();
    return bus::Address{serving_.address.host, acceptor_.local_endpoint().port()};
  }

 private:
  void accept() {
    acceptor_.async_accept(peer_, [this](ErrorCode error, Socket socket) {
      if (error) return again_.within(100ms);  // out of descriptors, most likely
      take(std::move(socket), peer_.address().to_string());
      accept();
    });
  }

  void take(Socket socket, const std::string& address) {
    auto seat = serving_.admit(address);
    if (!seat && aside_.use_count() > kMostTurnedAway) return;
    std::make_shared<HttpConnection>(Transport(std::move(socket), tls_.get()), address, serving_, seat.value_or(aside_),
                                     seat ? std::nullopt : std::optional(seat.error()))
        ->read();
  }

  Serving serving_;
  asio::basic_socket_acceptor<Tcp, Socket::executor_type> acceptor_;
  Tcp::endpoint peer_;
  Timer again_;
  TlsContext tls_;
  Seat aside_ = std::make_shared<int>();
};

}  // namespace

Result<bus::Address> serve(Loop& loop, Serving serving) {
  const auto listener = std::make_shared<Listener>(loop, std::move(serving));
  loop.on_signal(SIGHUP, [listener] {
    if (const auto taken = listener->take_certificate(); !taken)
      std::cerr << "gavel-web: certificate reload failed, so the previous certificate stays in use: "
                << taken.error().message << '\n';
  });
  return listener->take_certificate().and_then([&] { return listener->listen(); });
}

}  // namespace gavel::web

#include "client/web/http/server.hpp"

#include <algorithm>
#include <array>
#include <csignal>
#include <iostream>
#include <limits>
#include <optional>

#include "client/web/http/certificate.hpp"
#include "client/web/http/default_headers.hpp"
#include "client/web/http/headers.hpp"
#include "client/web/http/websocket.hpp"
#include "common/base/ascii.hpp"

namespace gavel::web {
namespace {

/// For a request to arrive whole, and for each 64 KiB of a response to leave.
constexpr Duration kHttpPatience = 30s;
constexpr Duration kToTakeLeave = 2s;
/// An upload may wait this long for its turn to be converted and stored.
constexpr Duration kUploadPatience = 10min;
/// An idle connection keeps the buffer for its first read, so that one is small.
constexpr std::size_t kFirstRead = 512;
constexpr std::size_t kFurtherRead = 4096;
constexpr std::size_t kUploadPiece = std::size_t{64} << 10U;

/// Removes the scheme and the authority from a target in absolute form, and returns the authority.
std::optional<std::string> take_authority(std::string& target) {
  const std::string start = lower_case(std::string_view(target).substr(0, 8));
  if (!start.starts_with("http://") && start != "https://") return {};
  const std::size_t begin = target.find('/') + 2;
  const std::size_t end = std::min(target.find_first_of("/?", begin), target.size());
  std::string authority = target.substr(begin, end - begin);
  target.replace(0, end, "/");
  return authority;
}

const std::string& current_http_date() {
  static std::time_t formatted_at = 0;
  static std::string text;
  if (const std::time_t now = std::time(nullptr); std::exchange(formatted_at, now) != now) text = http_date(now);
  return text;
}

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
    parser_->body_limit(std::numeric_limits<std::uint64_t>::max());  // The limit depends on the header.
    goes_on_ = reads_body_ = false;
    skipped_ = 0;
    end_in(turned_away_ ? kToTakeLeave : kHttpPatience);
    read_on();
  }

  void allow(Duration time) override { end_in(time); }

  void answer(Response response) override {
    reads_body_ = false;
    goes_on_ = goes_on_ && parser_->is_done();
    if (const auto tag = response.headers.find("ETag"); response.status == 200 && tag != response.headers.end() &&
                                                        names_tag(request.header("if-none-match"), tag->second)) {
      response.status = 304;
      response.content = {};
    }
    Content& content = response.content;
    const bool gzip = (content.gzip || content.compresses) && accepts_gzip(request.header("accept-encoding"));
    if (gzip && !content.gzip) content = compressed(content.type, content.plain);
    body_ = gzip ? content.gzip : content.plain ? content.plain : share({});
    response.headers.merge(headers);
    thread_local std::string text;
    write_head(text, response, gzip);
    if (parser_->get().method() == http::verb::head) body_ = share({});
    end_in(kHttpPatience * static_cast<std::int64_t>(1 + body_->size() / 65536));
    if (text.size() + body_->size() <= Transport::kMaxPush) return push(text += *body_);
    head_ = text;
    write_from(0);
  }

  void upgrade(std::function<void(const std::shared_ptr<Channel>&)> opened) override {
    timer_.cancel();
    timer_runs_ = false;
    seats.push_back(seat_);
    std::make_shared<WebSocket>(std::move(transport_), std::move(seats))->accept(parser_->get(), std::move(opened));
  }

  void receive(std::uint64_t limit, Response too_large, std::function<void(std::string_view)> piece,
               std::function<void()> complete) override {
    buffer_.reserve(kUploadPiece);  // Beast reads only as much as the buffer has room for.
    read_body(limit,
              std::make_shared<BodyReader>(BodyReader{std::move(too_large), std::move(piece), std::move(complete)}));
  }

 private:
  /// Only the pending read owns this, because its functions may own the connection.
  struct BodyReader {
    Response too_large;
    std::function<void(std::string_view)> piece;
    std::function<void()> complete;
    std::size_t since_progress = 0;
  };

  /// RFC 9112, section 2.2: some clients send an empty line after a body.
  void skip_empty_lines() {
    constexpr std::uint8_t kMostSkipped = 16;
    for (; !parser_->got_some() && buffer_.size() > 0 && skipped_ < kMostSkipped; ++skipped_) {
      const char first = *static_cast<const char*>(buffer_.data().data());
      if (first != '\r' && first != '\n') return;
      buffer_.consume(1);
    }
  }

  /// Reads the header. This avoids the allocations of Beast's read operation, which every request would pay.
  void read_on() {
    skip_empty_lines();
    if (buffer_.size() > 0) {
      IoError error;
      buffer_.consume(parser_->put(buffer_.data(), error));
      if (error ? error != http::error::need_more : parser_->is_header_done()) return on_header(error);
    }
    transport_.read(buffer_.prepare(parser_->got_some() ? kFurtherRead : kFirstRead),
                    [self = shared_from_this()](IoError error, std::size_t size) {
                      self->buffer_.commit(size);
                      if (error == asio::error::eof) error = http::error::partial_message;
                      error ? self->on_header(error) : self->read_on();
                    });
  }

  void refuse_syntax(const std::string& why) { answer(refusal(400, "malformed", "invalid HTTP/1.1 request: " + why)); }

  void on_header(IoError error) {
    if (error == http::error::header_limit)
      return answer(
          refusal(431, "too_large", "request header too large: the limit is " + std::to_string(kMaxHeader) + " bytes"));
    if (error && !parser_->got_some()) return;
    if (error) return refuse_syntax(error.message());
    if (turned_away_) return answer(*turned_away_);
    if (auto refused = fill_request()) return answer(*std::move(refused));
    goes_on_ = parser_->get().keep_alive() && parser_->get().version() > 10;
    // Freeing memory is cheapest while it is in the CPU's cache.
    if (!request.upgrades) parser_->get().clear();
    request.streams = serving_.streams(request);
    if (request.streams) return serving_.handle(shared_from_this());
    if (take_buffered_body()) {
      buffer_.shrink_to_fit();
      end_in(kHttpPatience);
      return serving_.handle(shared_from_this());
    }
    read_body(kMaxBody,
              std::make_shared<BodyReader>(BodyReader{{},
                                                      [this](std::string_view piece) { request.body += piece; },
                                                      [this] { serving_.handle(shared_from_this()); }}));
  }

  /// Returns true if the whole body has arrived with the header, as most do.
  bool take_buffered_body() {
    if (parser_->is_done()) return true;
    const auto length = parser_->content_length();
    if (!length || *length > std::min(buffer_.size(), kMaxBody) || expects_continue()) return false;
    IoError error;
    buffer_.consume(parser_->put(buffer_.data(), error));
    request.body = std::exchange(parser_->get().body(), {});
    return !error && parser_->is_done();
  }

  /// Copies the header to `request`. Returns the response to an invalid header.
  std::optional<Response> fill_request() {
    const auto& message = parser_->get();
    for (const auto& field : message) {
      const std::string name = lower_case({field.name_string().data(), field.name_string().size()});
      auto& value = request.headers[name];
      value.append(value.empty()      ? ""
                   : name == "cookie" ? ";"
                                      : ",")
          .append(field.value().data(), field.value().size());
    }
    std::string target(message.target());
    const std::size_t hosts = message.count(http::field::host);
    if (auto authority = take_authority(target)) request.headers["host"] = *std::move(authority);
    if (hosts > 1 || (hosts == 0 && message.version() > 10) || !is_authority(request.header("host")))
      return refusal(400, "malformed", "invalid Host header: send exactly one, with the server's name and port");
    if (!request.read_target(target))
      return refusal(400, "malformed",
                     "invalid URL: the path must start with /, and each % must be followed by two hexadecimal digits");
    if (!request.header("expect").empty() && message.version() > 10 && !expects_continue())
      return refusal(417, "malformed", "unsupported Expect header: only 100-continue is supported");
    request.method = message.method() == http::verb::head ? "GET" : std::string(message.method_string());
    request.address = address_;
    request.secure = transport_.is_secure();
    request.upgrades = beast::websocket::is_upgrade(message);
    return {};
  }

  bool expects_continue() const {
    return parser_->get().version() > 10 && lower_case(request.header("expect")) == "100-continue";
  }

  void read_body(std::uint64_t limit, const std::shared_ptr<BodyReader>& reader) {
    if (parser_->content_length().value_or(0) > limit) return refuse_size(*reader);
    parser_->body_limit(limit);
    reads_body_ = true;
    if (!expects_continue() || parser_->is_done()) return on_body({}, reader);
    send_continue("HTTP/1.1 100 Continue\r\n\r\n", reader);
  }

  void refuse_size(const BodyReader& reader) {
    answer(request.streams ? reader.too_large
                           : refusal(413, "too_large",
                                     "request body too large: the limit is " + std::to_string(kMaxBody) + " bytes"));
  }

  void send_continue(std::string_view rest, const std::shared_ptr<BodyReader>& reader) {
    if (rest.empty()) return on_body({}, reader);
    transport_.async_write_some(std::array{asio::const_buffer(rest.data(), rest.size())},
                                [self = shared_from_this(), rest, reader](IoError error, std::size_t size) {
                                  if (!error) self->send_continue(rest.substr(size), reader);
                                });
  }

  void on_body(IoError error, const std::shared_ptr<BodyReader>& reader) {
    if (error == http::error::body_limit) return refuse_size(*reader);
    if (error) return refuse_syntax(error.message());
    const std::string piece = std::exchange(parser_->get().body(), {});
    if (!piece.empty()) reader->piece(piece);
    if (!reads_body_) return;
    if (parser_->is_done()) {
      end_in(request.streams ? kUploadPatience : kHttpPatience);
      return reader->complete();
    }
    reader->since_progress += piece.size();
    if (request.streams && reader->since_progress >= kUploadPiece) {
      reader->since_progress = 0;
      end_in(kHttpPatience);
    }
    http::async_read_some(
        transport_, buffer_, *parser_,
        [self = shared_from_this(), reader](IoError next, std::size_t /*size*/) { self->on_body(next, reader); });
  }

  void write_head(std::string& text, const Response& response, bool gzip) const {
    const auto add = [&text](std::string_view name, std::string_view value) {
      text.append("\r\n").append(name).append(": ").append(value);
    };
    const auto reason = http::obsolete_reason(http::int_to_status(response.status));
    text.assign("HTTP/1.1 ").append(std::to_string(response.status)).append(" ").append(reason.data(), reason.size());
    add("Date", current_http_date());
    if (!response.content.type.empty()) add("Content-Type", response.content.type);
    if (gzip) add("Content-Encoding", "gzip");
    if (response.status != 204 && response.status != 304) add("Content-Length", std::to_string(body_->size()));
    if (!goes_on_) add("Connection", "close");
    for (const auto& [name, value] : response.headers) add(name, value);
    for (const auto& [name, value] : kDefaultHeaders)
      if (!response.headers.contains(name)) add(name, value);
    text += "\r\n\r\n";
  }

  /// Sends a short response. The next request is read later, because the handler may still be using this one.
  void push(std::string_view response) {
    body_.reset();
    transport_.push(response, weak_from_this());
    if (!transport_.is_writing())
      return asio::post(transport_.get_executor(), [self = shared_from_this()] { self->on_written(); });
    // An empty write completes when the rest of the push has left.
    transport_.async_write_some(std::array{asio::const_buffer()},
                                [self = shared_from_this()](IoError error, std::size_t /*size*/) {
                                  if (!error) self->on_written();
                                });
  }

  /// Beast's serializer would do the same, and take seconds to compile.
  void write_from(std::size_t sent) {
    if (sent == head_.size() + body_->size()) return on_written();
    const std::array<asio::const_buffer, 2> rest{asio::buffer(std::as_const(head_)) + sent,
                                                 asio::buffer(*body_) + (sent - std::min(sent, head_.size()))};
    transport_.async_write_some(rest, [self = shared_from_this(), sent](IoError error, std::size_t size) {
      if (!error) self->write_from(sent + size);
    });
  }

  void on_written() {
    std::string().swap(head_);
    body_.reset();
    buffer_.shrink_to_fit();
    if (goes_on_) return read();
    transport_.shut_down();
    // A browser reads the refusal of an upload only after it has sent the whole file.
    end_in(request.streams ? kHttpPatience : kToTakeLeave);
    drain();
  }

  /// To close with something unread would reset the connection, and the response with it.
  void drain() {
    buffer_.clear();
    transport_.async_read_some(buffer_.prepare(kMaxHeader),
                               [self = shared_from_this()](IoError error, std::size_t /*size*/) {
                                 if (!error) self->drain();
                               });
  }

  /// Each request postpones the deadline several times, so the timer follows only when it fires.
  void end_in(Duration time) {
    deadline_ = std::chrono::steady_clock::now() + time;
    if (!timer_runs_ || deadline_ < timer_.expiry()) start_timer();
  }

  void start_timer() {
    timer_runs_ = true;
    timer_.expires_at(deadline_);
    timer_.async_wait([weak = weak_from_this()](IoError error) {
      const auto self = weak.lock();
      if (!self || error || !std::exchange(self->timer_runs_, false)) return;
      std::chrono::steady_clock::now() < self->deadline_ ? self->start_timer() : self->transport_.close();
    });
  }

  Transport transport_;
  std::string address_;
  const Serving& serving_;
  Seat seat_;
  std::optional<Response> turned_away_;
  asio::steady_timer timer_{transport_.get_executor()};
  std::chrono::steady_clock::time_point deadline_;
  bool timer_runs_ = false;
  beast::flat_buffer buffer_{2 * kMaxBody};
  std::optional<http::request_parser<http::string_body>> parser_;
  std::string head_;
  SharedBytes body_;
  bool goes_on_ = false;
  bool reads_body_ = false;
  std::uint8_t skipped_ = 0;  ///< Bytes of empty lines before this request.
};

class Listener {
 public:
  Listener(Loop& loop, Serving serving)
      : serving_(std::move(serving)),
        acceptor_(loop.asio().io),
        again_(loop, [this] { accept(); }),
        certificate_(loop, serving_.certificate, serving_.certificate_key) {}

  Certificate& certificate() { return certificate_; }

  Result<bus::Address> listen() {
    IoError error;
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
    acceptor_.async_accept(peer_, [this](IoError error, Socket socket) {
      if (error) return again_.within(100ms);  // out of descriptors, most likely
      take(std::move(socket), peer_.address().to_string());
      accept();
    });
  }

  void take(Socket socket, const std::string& address) {
    auto seat = serving_.admit(address);
    if (!seat && aside_.use_count() > kMostTurnedAway) return;
    std::make_shared<HttpConnection>(Transport(std::move(socket), certificate_.context()), address, serving_,
                                     seat.value_or(aside_), seat ? std::nullopt : std::optional(seat.error()))
        ->read();
  }

  Serving serving_;
  asio::basic_socket_acceptor<Tcp, Socket::executor_type> acceptor_;
  Tcp::endpoint peer_;
  Timer again_;
  Certificate certificate_;
  Seat aside_ = std::make_shared<int>();
};

}  // namespace

Result<bus::Address> serve(Loop& loop, Serving serving) {
  const auto listener = std::make_shared<Listener>(loop, std::move(serving));
  loop.on_signal(SIGHUP, [listener] { listener->certificate().reload(); });
  return listener->certificate().load().and_then([&] { return listener->listen(); });
}

Result<void> check_certificate(const std::string& file, const std::string& key_file) {
  if (file.empty()) return {};
  return read_certificate(file, key_file).map([](const TlsContext& /*context*/) {});
}

}  // namespace gavel::web

// The request and response types through which the rest of the program uses HTTP and WebSocket.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "common/base/bytes.hpp"
#include "common/base/time.hpp"

namespace gavel::web {

inline constexpr std::size_t kMaxHeader = 16 * 1024;
inline constexpr std::size_t kMaxBody = 128 * 1024;

using Fields = std::map<std::string, std::string, std::less<>>;

/// Trims spaces from the parts, and omits empty ones.
std::vector<std::string_view> split(std::string_view text, char at);

struct Request {
  std::string method;             ///< HEAD appears as GET.
  std::vector<std::string> path;  ///< The decoded path segments.
  Fields query;
  Fields headers;  ///< The names are in lower case.
  std::string body;
  std::string address;  ///< The client's address.
  bool secure = false;
  bool upgrades = false;  ///< The client requests a WebSocket.
  bool streams = false;   ///< The body has not been read. Call Exchange::receive() to read it.
  std::string base;       ///< The path below which the site is served, such as "/auction". It is not part of `path`.

  /// Returns an empty string if the header is absent.
  std::string_view header(std::string_view name) const;
  /// The scheme and host by which the visitor reached the site, such as "https://bid.example".
  std::string origin() const { return std::string(secure ? "https://" : "http://").append(header("host")); }
  /// Sets `path` and `query` from a target such as "/a/b?c=d". Returns false if it is malformed.
  bool read_target(std::string_view target);
};

/// A response body. It can include a gzip copy, so that a shared body is compressed only once.
struct Content {
  std::string_view type;
  SharedBytes plain;
  SharedBytes gzip = {};
  bool compresses = false;  ///< Without `gzip`, the server compresses it for each client that accepts that.
};
Content compressed(std::string_view type, SharedBytes plain);
inline constexpr std::string_view kJson = "application/json";

struct Response {
  unsigned status = 200;
  Content content = {};
  Fields headers = {};
};
Response json_response(std::string json, unsigned status = 200);
/// `verdict` and `code` are for programs, `message` for people. An empty code stands for the verdict.
Response refusal(unsigned status, std::string_view verdict, std::string_view message, std::string_view code = {});

/// A WebSocket. By default, any message from the client closes it.
class Channel {
 public:
  virtual ~Channel() = default;
  /// Whether the previous message has been written.
  virtual bool is_ready() const = 0;
  virtual void send(SharedBytes text) = 0;
  virtual void close() = 0;

  /// Returns an empty text, or a reason of at most 123 bytes with which the connection is closed.
  using Receiver = std::function<std::string_view(std::string_view message)>;
  /// Passes each message from the client to `receiver`. One of more than `limit` bytes closes the connection.
  virtual void accept_messages(std::size_t limit, Receiver receiver) = 0;
};

/// Counts against a limit for as long as it is held.
using Seat = std::shared_ptr<void>;

/// Call either answer() or upgrade(), exactly once.
class Exchange {
 public:
  virtual ~Exchange() = default;
  virtual void answer(Response response) = 0;
  /// The channel lives as long as its connection. If the handshake fails, `opened` is not called.
  virtual void upgrade(std::function<void(const std::shared_ptr<Channel>&)> opened) = 0;
  /// Reads the body of a request that `streams`, and passes it to `piece` in parts of at most 64 KiB. Then calls
  /// `complete`. To stop early, `piece` calls answer(). The server itself refuses a body of more than `limit` bytes
  /// with `too_large`. Both functions are destroyed when the body ends or the connection breaks.
  virtual void receive(std::uint64_t limit, Response too_large, std::function<void(std::string_view)> piece,
                       std::function<void()> complete) = 0;
  /// Keeps the connection open this long for the response, instead of the usual time.
  virtual void allow(Duration time) = 0;

  Request request;
  Fields headers;  ///< Added to whichever response is sent.
  std::vector<Seat> seats;
};
using Visit = std::shared_ptr<Exchange>;

}  // namespace gavel::web

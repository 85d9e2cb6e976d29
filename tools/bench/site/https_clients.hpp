// Many HTTPS connections to one gavel-web on loopback, on one thread. They share the CPUs with what they measure, so
// they parse only the status and the length of a response.
#pragma once

#include <cstdint>
#include <deque>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/time.hpp"

struct ssl_st;
struct ssl_ctx_st;

namespace gavel::bench {

inline constexpr const char* kSiteHost = "bench.localhost";

/// Writes a new private key and a self-signed certificate to one PEM file.
void write_certificate(const std::filesystem::path& file);

/// A POST of JSON if there is a body, and a GET otherwise. Each header must end with CRLF.
std::string http_request(const std::string& path, const std::string& headers, const std::string& body = {});

struct HttpResponse {
  int status = 0;  ///< 0: the connection was closed.
  std::string_view body = {};
};

class HttpsClients {
 public:
  using Done = std::function<void(const HttpResponse&)>;
  static constexpr int kUpgraded = 101;

  HttpsClients(std::uint16_t port, std::size_t connections);
  ~HttpsClients();
  HttpsClients(const HttpsClients&) = delete;
  HttpsClients& operator=(const HttpsClients&) = delete;

  /// Connects if necessary, and sends the request after the connection's earlier ones have their responses.
  void send(std::size_t connection, std::string request, Done done);
  /// Opens a WebSocket. `done` gets each message with the status kUpgraded.
  void watch(std::size_t connection, const std::string& path, const std::string& headers, Done done);
  /// Sends a message of less than 64 KiB on an open WebSocket.
  void send_message(std::size_t connection, std::string_view text);
  /// Counts headers and bodies, without the overhead of TLS and TCP.
  std::uint64_t bytes_received(std::size_t connection) const { return streams_.at(connection).bytes; }
  void at(TimePoint time, std::function<void()> task) { timers_.emplace(time, std::move(task)); }

  /// Throws cli::Failure after `patience`, or on Ctrl-C.
  void run_until(const std::function<bool()>& condition, Duration patience = 60s);
  /// Waits until at most that many requests have no response.
  void drain(std::size_t most = 0) {
    run_until([this, most] { return pending_ <= most; });
  }

 private:
  struct Exchange {
    std::string request;
    Done done;
  };
  struct Stream {
    ssl_st* tls = nullptr;
    std::deque<Exchange> queue;
    std::string received;
    bool is_sent = false;  ///< The first request in the queue.
    bool is_reused = false;
    bool is_upgraded = false;
    std::uint64_t bytes = 0;
  };

  void open(Stream& stream);
  static void close(Stream& stream);
  void write(Stream& stream);
  void read(Stream& stream);
  void on_data(Stream& stream, std::string_view data);
  static void on_frames(Stream& stream, std::string_view data);
  void on_closed(Stream& stream);
  void complete(Stream& stream, const HttpResponse& response);

  std::uint16_t port_;
  int epoll_;
  ssl_ctx_st* context_;
  std::vector<Stream> streams_;
  std::multimap<TimePoint, std::function<void()>> timers_;
  std::size_t pending_ = 0;
};

}  // namespace gavel::bench

// The Unix socket in a member's data directory, through which the operator's commands reach the member. A connection
// carries one request and its response, each as one line of JSON. A backup's snapshot follows its response.
#pragma once

#include <functional>
#include <memory>
#include <nlohmann/json.hpp>
#include <string>

#include "common/base/result.hpp"
#include "common/base/rope.hpp"
#include "common/group/host.hpp"
#include "common/threads/worker_pool.hpp"

namespace gavel::server {

using Json = nlohmann::ordered_json;

/// Replaces bytes that are not UTF-8, which an error or an address can contain.
std::string json_line(const Json& value);

struct Response {
  Json fields;
  Rope payload = {};
};

/// The error has the code `not_found` if no member runs on the directory.
Result<Response> ask_member(const std::string& directory, const Json& request, Duration timeout);

class Descriptor {
 public:
  explicit Descriptor(int fd) : fd_(fd) {}
  ~Descriptor();
  Descriptor(const Descriptor&) = delete;
  Descriptor& operator=(const Descriptor&) = delete;
  int fd() const { return fd_; }

 private:
  const int fd_;
};

class ControlSocket {
 public:
  /// Runs on a worker thread, so it may block.
  using Handler = std::function<Result<Response>(const Json& request)>;

  ControlSocket(const std::string& directory, Handler handler);
  /// Removes the socket, so destroy it while the host still locks the directory.
  ~ControlSocket();
  ControlSocket(const ControlSocket&) = delete;
  ControlSocket& operator=(const ControlSocket&) = delete;

  /// Replaces the socket of a member that was killed.
  Result<void> listen(group::Host& host);

 private:
  void respond(int fd, const std::stop_token& stop) const;

  const std::string path_;
  const Descriptor directory_;
  const Descriptor listener_;
  const Handler handler_;
  WorkerPool workers_{4};  ///< `status` responds while a backup waits for a quorum.
};

}  // namespace gavel::server

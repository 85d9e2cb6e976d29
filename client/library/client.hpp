// A client of a group::Host that has Settings::clients. It finds a member that serves, fails over to another one, and
// retries so that each command runs once. Link gavel::group_client.
//
//   auto client = *group::Client::open({.members = {"10.0.0.1:7500", "10.0.0.2:7500"}, .key = *key});
//   const auto reply = client->command("set lamp 25");
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "common/base/bytes.hpp"
#include "common/base/ids.hpp"
#include "common/base/result.hpp"
#include "common/base/time.hpp"
#include "common/bus/lock.hpp"

namespace gavel::group {

struct ClientSettings {
  /// "host:port" of one or more members. The client learns of the others from them.
  std::vector<std::string> members;
  /// The group's Settings::name.
  std::string name = "group";
  /// Needed if the members have keys. keys::read_client_key() reads it from a file.
  std::optional<bus::Pass> key = {};
  /// How long a request is retried, unless it has its own timeout.
  Duration timeout = 30s;
  /// For the service's ClientPolicy::authorize. At most 256 and 8,192 bytes.
  std::string account = {};
  Bytes token = {};
};

/// A point in the group's events: after the first `index` events of the log entry `slot`.
struct Position {
  Slot slot;
  std::uint32_t index = 0;

  auto operator<=>(const Position&) const = default;
};

/// A reply or an event, with its log index.
struct Reply {
  Slot slot;
  Bytes body;
  /// For watch_after(). Each event has one, and so has a query's reply unless the member runs release 2.0.0.
  std::optional<Position> position = {};
};

struct Watcher {
  /// Gets each event once and in order, also across a failover.
  std::function<void(const Reply& event)> on_event;
  /// The member no longer has some events, so read the state again. Later events still arrive.
  std::function<void()> on_gap;
  /// The service has forbidden the watch, which has ended. If this is not set, the watch waits until the service allows
  /// it, and trouble() gives the reason.
  std::function<void(const Error& error)> on_error = {};
};

/// One thread uses a client. Callbacks run inside poll() and the blocking calls, and must not call those themselves.
///
/// A command whose error has the `refusal` "outcome_unknown" may have run. After any other error, it has not.
class Client {
 public:
  using Then = std::function<void(Result<Reply> reply)>;

  /// Fails if an address is invalid, or no name resolves. The first request connects.
  static Result<std::unique_ptr<Client>> open(const ClientSettings& settings);
  /// Pending requests get no callback.
  ~Client();
  Client(const Client&) = delete;
  Client& operator=(const Client&) = delete;

  /// Runs a command once, and waits for its reply.
  Result<Reply> command(Bytes body);
  /// Makes a linearizable read, and waits for its reply.
  Result<Reply> query(Bytes body);
  /// The same two with their own timeout.
  template <class Rep, class Period>
  Result<Reply> command(Bytes body, std::chrono::duration<Rep, Period> timeout) {
    return wait(true, std::move(body), std::chrono::ceil<Duration>(timeout));
  }
  template <class Rep, class Period>
  Result<Reply> query(Bytes body, std::chrono::duration<Rep, Period> timeout) {
    return wait(false, std::move(body), std::chrono::ceil<Duration>(timeout));
  }
  /// The same two without waiting. poll() sends them, and up to 1,024 can be pending. Pending commands can run in any
  /// order after a failover.
  void command(Bytes body, Then then, std::optional<Duration> timeout = {});
  void query(Bytes body, Then then, std::optional<Duration> timeout = {});

  /// Replaces ClientSettings::account and token, for example before a token expires.
  Result<void> set_login(std::string account, Bytes token);

  /// Watches a topic from the start of the log index `from`, which a reply has. That reply may already include some
  /// events of its own index. A new watch of a topic replaces the old one. Fails beyond 64 topics.
  Result<void> watch(Slot from, Watcher watcher, const Bytes& topic = {});
  /// The same for exactly the events after a Reply::position. Fails if that is empty.
  Result<void> watch_after(const std::optional<Position>& after, Watcher watcher, const Bytes& topic = {});
  void unwatch(const Bytes& topic = {});

  /// Waits up to that long for replies and events, and runs their callbacks.
  void poll(Duration at_most);
  /// For an event loop: call poll(0s) whenever this descriptor is readable. It covers timeouts too, and never changes.
  /// Wait for it level-triggered, and do not read or close it.
  int fd() const;
  /// Why the watches get no events. Empty while they do.
  std::string trouble() const;

 private:
  class Impl;
  explicit Client(std::unique_ptr<Impl> impl);
  Result<Reply> wait(bool is_command, Bytes body, std::optional<Duration> timeout);
  std::unique_ptr<Impl> impl_;
};

}  // namespace gavel::group

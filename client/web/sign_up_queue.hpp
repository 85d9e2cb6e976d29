// Lets sign-ups wait their turn. A node hashes one password at a time and refuses a backlog, but a whole saleroom may
// sign up at the same moment. Only a few sign-ups are at the node at once, so logins do not wait behind the crowd.
#pragma once

#include <functional>
#include <list>
#include <map>
#include <memory>
#include <string>

#include "client/web/http/exchange.hpp"
#include "client/web/http/loop.hpp"

namespace gavel::web {

class SignUpQueue {
 public:
  static constexpr std::size_t kMaxWaiting = 1'000;
  static constexpr std::size_t kMaxRunning = 6;
  /// One less than a node accepts from one address.
  static constexpr std::size_t kMaxRunningOfAddress = 3;
  /// With the time that the node takes, this stays below the 60 seconds after which proxies usually give up.
  static constexpr Duration kLongestWait = 40s;

  explicit SignUpQueue(Loop& loop);
  SignUpQueue(const SignUpQueue&) = delete;
  SignUpQueue& operator=(const SignUpQueue&) = delete;

  /// The sign-up counts as running for as long as `serve` keeps the visit that it receives.
  void add(const Visit& visit, std::function<void(const Visit&)> serve);

 private:
  struct Waiting {
    Visit visit;
    std::function<void(const Visit&)> serve;
    TimePoint until;
  };

  void advance();
  void start(const Waiting& next);

  std::list<Waiting> waiting_;
  std::multimap<std::string, std::weak_ptr<Exchange>> running_;  ///< By the visitor's address.
  std::shared_ptr<Timer> timer_;  ///< Shared, because a running sign-up may outlive the queue.
};

}  // namespace gavel::web

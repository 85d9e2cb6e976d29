// Sends the user's requests, one at a time. It has its own thread and connection, so a slow request does not delay a
// key, and a flood of events does not delay a bid.
#pragma once

#include <condition_variable>
#include <mutex>
#include <thread>

#include "client/cli/bid_screen/state.hpp"
#include "client/cli/commands.hpp"

namespace gavel::cli::bid_screen {

class Sender {
 public:
  explicit Sender(const Settings& settings);
  /// Declines an open question. Waits for a pending request, unless interrupted() is true.
  ~Sender();
  Sender(const Sender&) = delete;
  Sender& operator=(const Sender&) = delete;

  /// No other request may be pending.
  void send(Request request);
  void answer(bool yes);
  Progress progress() const;

 private:
  void run(const Settings& settings);
  bool ask(const std::string& question);

  mutable std::mutex mutex_;
  std::condition_variable changed_;
  std::optional<Request> request_;
  std::optional<bool> answer_;
  Progress progress_;
  TimePoint sent_at_;
  bool stopping_ = false;
  std::thread thread_;
};

}  // namespace gavel::cli::bid_screen

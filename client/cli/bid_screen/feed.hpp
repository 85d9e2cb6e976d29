// Watches the cluster on its own thread and connection, and keeps only the latest snapshot for the screen.
#pragma once

#include <atomic>
#include <mutex>
#include <set>
#include <thread>

#include "client/cli/bid_screen/state.hpp"
#include "client/print/settings.hpp"

namespace gavel::cli::bid_screen {

class Feed {
 public:
  Feed(const Settings& settings, std::string selected);
  /// Waits for a pending read, unless interrupted() is true.
  ~Feed();
  Feed(const Feed&) = delete;
  Feed& operator=(const Feed&) = delete;

  void select(const std::string& id);
  /// The user's request about this auction or lot has had its response.
  void note_response(const std::string& id);
  Snapshot snapshot() const;

 private:
  void run(const Settings& settings);
  std::string selection() const;
  std::set<std::string> take_responses();
  void publish(const Snapshot& latest);

  mutable std::mutex mutex_;
  std::string selected_;
  std::set<std::string> responses_;
  Snapshot snapshot_;
  TimePoint published_at_ = kNever;
  std::atomic<bool> stopping_ = false;
  std::thread thread_;
};

}  // namespace gavel::cli::bid_screen

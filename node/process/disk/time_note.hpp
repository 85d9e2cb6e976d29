// Until when this node served, in the cluster's time, kept in the data directory: after an outage of all nodes nobody
// else could say how long it was. A hint that nothing safe rests on, so updates are written in place, unsynced.
#pragma once

#include <future>
#include <string>

#include "common/base/result.hpp"
#include "common/base/time.hpp"
#include "common/threads/worker_pool.hpp"

namespace gavel::node {

class TimeNote {
 public:
  /// `file`: of this life and the one before.
  explicit TimeNote(std::string file);
  TimeNote(const TimeNote&) = delete;
  TimeNote& operator=(const TimeNote&) = delete;
  ~TimeNote();
  /// Of the life before; 0 if it kept none that can be read.
  WallTime former() const { return former_; }
  /// Records the time of a bootstrap durably. If the node stops before its groups have written an entry, the next run
  /// would otherwise count the age of the restored backup as downtime.
  Result<void> begin(WallTime time) const;
  /// Writes it down every few seconds, as often as it is asked, in a thread of its own: nobody waits for it.
  void keep(WallTime time);
  /// The node ends, and served until now if it did so lately.
  void end(WallTime time);

 private:
  void write(WallTime time);

  const std::string file_;
  const WallTime former_;
  WallTime kept_;
  std::future<void> writing_;
  WorkerPool worker_;
};

}  // namespace gavel::node

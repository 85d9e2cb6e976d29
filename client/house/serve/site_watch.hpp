// Reports to every node while this machine's web server or Caddy does not respond, or the public address has a fault,
// so that lots are extended. The checks for alerts are too slow for that, and they also fail if the cluster does.
#pragma once

#include <atomic>
#include <thread>

#include "client/house/serve/address_watch.hpp"

namespace gavel::serve {

class SiteWatch {
 public:
  explicit SiteWatch(const House& house);

 private:
  void probe(const std::stop_token& stop);
  void watch_address(const std::stop_token& stop);
  /// Empty if bidders can use the site.
  std::string fault() const;
  void report(const std::stop_token& stop) const;

  const House& house_;
  std::atomic<TimePoint> waiting_since_{kNever};  ///< When the first probe without a response began.
  std::atomic<AddressFault> address_fault_{AddressFault::none};
  // A probe can block for longer than a report is valid, so each has its own thread.
  std::jthread prober_;
  std::jthread address_watcher_;
  std::jthread reporter_;
};

}  // namespace gavel::serve

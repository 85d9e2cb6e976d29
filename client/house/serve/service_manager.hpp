// Reports the state of the house to systemd, as sd_notify(3) describes. Without systemd, it does nothing.
#pragma once

#include <mutex>
#include <string>
#include <thread>

namespace gavel::serve {

/// `systemctl start` returns after serving(), or after a minute with the latest status. A house that waits for its
/// quorum or restores a large backup keeps running.
class ServiceManager {
 public:
  ServiceManager();
  void set_status(const std::string& status);
  void serving(const std::string& url);

 private:
  void send(const std::string& message) const;

  std::string socket_;
  std::mutex mutex_;
  std::string status_ = "starting";
  std::jthread timer_;
};

}  // namespace gavel::serve

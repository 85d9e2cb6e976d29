// What a member tells its operator: its status, its metrics, and the changes that belong in its log.
#pragma once

#include <map>
#include <string>

#include "common/process/logger.hpp"
#include "common/server/control.hpp"

namespace gavel::server {

/// The output of `status --json`.
Json status_of(const group::Host& host, const group::Settings& settings);
/// The same for people.
std::string status_text(const Json& status);

/// In Prometheus's text format.
std::string metrics_of(const group::Host& host, const Logger& log);

/// Logs each change of the leader, of another member's liveness, and of Host::trouble().
class ChangeLog {
 public:
  void update(const group::Host& host, Logger& log);

 private:
  std::string leader_;
  std::string trouble_;
  std::map<std::string, bool> alive_;  ///< By address, for the members that have been up.
};

}  // namespace gavel::server

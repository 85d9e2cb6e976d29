// Follows the login of a screen, which can end or be renewed in another terminal while the screen is open.
#pragma once

#include <string>

#include "client/remote/account_queries.hpp"

namespace gavel::cli {

/// Switches to the saved login of the same account, if that has changed. It repeats no request.
void adopt_saved_login(Cluster& cluster);

class LoginWatch {
 public:
  explicit LoginWatch(Cluster& cluster) : cluster_(cluster) {}

  /// Checks the login if a check is due. If the cluster does not respond, the last result stays.
  ClusterResult<void> catch_up();
  /// The names are empty while the user cannot bid.
  const OwnNames& user() const { return user_; }
  /// Why the user cannot bid, and what to do. Otherwise empty.
  const std::string& problem() const { return problem_; }

 private:
  ClusterResult<void> check_session();

  Cluster& cluster_;
  OwnNames user_;
  std::string problem_;
  TimePoint check_at_ = kLongAgo;
};

}  // namespace gavel::cli

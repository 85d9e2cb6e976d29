// Finds the two failures of the public address that extend lots. A false outage would postpone a sale every day, so
// each needs evidence that bidders are affected too. The checks for alerts are broader.
#pragma once

#include "client/house/serve/public_address.hpp"
#include "client/remote/cluster.hpp"

namespace gavel::serve {

enum class AddressFault : std::uint8_t { none, certificate_expired, lost_with_machine };

/// Use it on one thread.
class AddressWatch {
 public:
  explicit AddressWatch(const House& house);

  /// Call it about once a second. It can block for several seconds.
  AddressFault check();

 private:
  void check_machines();
  void visit();
  void update_records() const;
  bool visitors_get_expired_certificate() const;

  const House& house_;
  /// Trust from before this start lasts until the cluster has a quorum, because only that can mark a machine as down.
  bool resumes_trust_;
  std::optional<cli::Cluster> cluster_;
  AddressHistory history_;
  bool has_other_machines_ = false;
  bool own_certificate_expired_ = false;
  bool has_worked_ = false;
  AddressVisit latest_visit_;
  TimePoint visit_at_ = kLongAgo;
  std::string last_failure_;
};

}  // namespace gavel::serve

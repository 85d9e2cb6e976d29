// Checks the house at intervals, and alerts its admins. It has its own thread in the agent, and needs no quorum.
#pragma once

#include <memory>

#include "client/house/serve/house.hpp"

namespace gavel::serve {

class Alerts {
 public:
  explicit Alerts(const House& house);
  Alerts(const Alerts&) = delete;
  Alerts& operator=(const Alerts&) = delete;
  ~Alerts();

  /// The response to another agent's "alerts" request. Any thread may call it.
  Bytes report() const;
  /// Whether bidders could bid through this machine at the latest check. Any thread may call it.
  bool accepts_bids() const;
  /// Call it whenever no backup is due. If the calls stop, as they do when the backup disk hangs, that is a finding.
  void note_current_backup();

 private:
  class Watch;
  std::unique_ptr<Watch> watch_;
};

struct TestAlert {
  Words recipients;
  std::string destination;  ///< The mail server or the folder.
};
TestAlert send_test_alert(const House& house);

}  // namespace gavel::serve

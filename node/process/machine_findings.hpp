// Reads the findings that gavel serve keeps in the folder $GAVEL_FINDINGS, so that the node reports them as alarms.
#pragma once

#include <future>
#include <vector>

#include "common/wire/alarm.hpp"

namespace gavel::wire {
struct Counter;
}

namespace gavel::node {

class MachineFindings {
 public:
  /// Takes the result of the previous read, and starts the next. It never waits for the disk.
  void refresh();
  void add_alarms(std::vector<wire::Alarm>& alarms) const;
  void add_counters(std::vector<wire::Counter>& counters) const;

 private:
  std::future<std::vector<wire::Alarm>> reading_;
  std::vector<wire::Alarm> found_;
};

}  // namespace gavel::node

// Injected faults that kill or freeze the process (wire::SetFaults). A short delay lets the response be sent first.
#pragma once

#include <csignal>
#include <thread>

#include "node/host/node_effects.hpp"

namespace gavel::node {

class ProcessFaults {
 public:
  void take(TimePoint now, const host::NodeEffects& effects) {
    if (kill_) return;
    due_ = now + 20ms;
    kill_ = effects.kill;
    freeze_ = effects.freeze;
  }
  TimePoint next_deadline() const { return due_; }
  void tick(TimePoint now) {
    if (now < due_) return;
    due_ = kNever;
    if (kill_) std::raise(SIGKILL);
    std::this_thread::sleep_for(freeze_);
  }

 private:
  TimePoint due_ = kNever;
  bool kill_ = false;
  Duration freeze_{};
};

}  // namespace gavel::node

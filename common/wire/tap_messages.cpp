#include "common/wire/tap_messages.hpp"

#include "common/wire/envelope.hpp"

namespace gavel::wire {

Tapped copy_for_tap(const std::string& cluster, Uid to, BytesView frame) {
  Tapped tapped;
  tapped.to = to;
  tapped.size = frame.size();
  if (const auto opened = open(frame, cluster)) {
    tapped.group = opened->envelope.group;
    tapped.kind = opened->kind;
  }
  if (frame.size() <= kMostTapped) tapped.frame = frame;
  return tapped;
}

}  // namespace gavel::wire

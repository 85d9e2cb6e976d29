#include "tools/sniffer/message/open_calls.hpp"

#include <utility>

namespace gavel::sniffer {

void OpenCalls::pair(Seen& seen) {
  const auto* frame = seen.as<wire::TappedClient>();
  if (frame == nullptr) return;
  const Groups::key_type key{seen.from, frame->client, frame->id};
  if (frame->kind == wire::Call::kKind) {
    if (recent_.size() == kGeneration) older_ = std::exchange(recent_, {});
    recent_[key] = frame->group;
    return;
  }
  // An Operated reports that the call is still waiting, so an Answer follows it.
  const bool is_final = frame->kind == wire::Answer::kKind;
  if (!is_final && frame->kind != wire::Operated::kKind) return;
  for (Groups* calls : {&older_, &recent_}) {
    const auto call = calls->find(key);
    if (call == calls->end()) continue;
    seen.group = call->second;
    if (is_final) calls->erase(call);
  }
}

}  // namespace gavel::sniffer

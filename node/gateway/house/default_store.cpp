#include "node/gateway/house/default_store.hpp"

#include "common/wire/family.hpp"
#include "common/wire/file_messages.hpp"
#include "node/host/node_setup.hpp"

namespace gavel::gateway {

bool DefaultStore::is_first_node() const {
  const directory::NodeRecord* first = nullptr;
  for (const auto& [uid, node] : placement_.directory()->nodes())
    if (node.life == directory::Life::up && (!first || node.joined < first->joined)) first = &node;
  return first && first->uid == setup_.self.uid;
}

void DefaultStore::start(host::FileTask::Kind kind, host::NodeEffects& effects) {
  if (working_ || to_propose_) return;
  tried_to_adopt_ = working_ = true;
  effects.file_tasks.push_back({kTask, kind, placement_.directory()->cluster()});
}

void DefaultStore::on_result(Bytes response) {
  working_ = false;
  const wire::Decoded<files::Response> decoded(response);
  if (const auto* prepared = decoded.get_if<files::Prepared>()) to_propose_ = prepared->location;
  if (decoded.get_if<files::FileRefused>()) failure_ = std::move(response);
}

void DefaultStore::run(Now now, const files::Setting& setting, host::NodeEffects& effects) {
  if (!setup_.draw_secret) return;
  if (setting.current) {
    tried_to_adopt_ = true;
    to_propose_.reset();
  } else if (!to_propose_) {
    if (is_first_node() && placement_.caught_up(now.at)) start(host::FileTask::Kind::adopt_default, effects);
  } else if (now.at >= proposed_ + 1s) {
    proposed_ = now.at;
    const directory::SetFileStore command{setting.revision, *to_propose_, {}, setup_.draw_secret()};
    gathered_.add(
        kDirectoryGroup,
        {kUnansweredProposal, {wire::RequestKind::proposal, {}, {}, wire::encode_as<directory::Command>(command)}});
  }
}

}  // namespace gavel::gateway

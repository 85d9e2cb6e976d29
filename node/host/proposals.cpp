#include "node/host/proposals.hpp"

#include <algorithm>
#include <utility>

namespace gavel::host {

void Proposals::propose(Now now, GroupId group, About about, std::uint64_t subject, Bytes body, NodeEffects& effects) {
  submit(now, {group, about, subject}, {wire::RequestKind::proposal, {}, {}, std::move(body)}, effects);
}

void Proposals::tell_directory(Now now, About about, std::uint64_t subject, const directory::Command& command,
                               NodeEffects& effects) {
  propose(now, kDirectoryGroup, about, subject, wire::encode_any(command), effects);
}

void Proposals::raise(Now now, GroupId group, Level level, NodeEffects& effects) {
  submit(now, {group, About::level, level}, {wire::RequestKind::raise, {}, RequestNumber{level}, {}}, effects);
}

void Proposals::gather(Now now, const Key& key, Bytes body, bool is_query) {
  const auto kind = is_query ? wire::RequestKind::query : wire::RequestKind::proposal;
  if (const auto id = begin(now.at, key)) gathered_[key.group].push_back({*id, {kind, {}, {}, std::move(body)}});
}

void Proposals::gather_paced(Now now, const Key& key, Bytes body) {
  if (const auto id = begin(now.at, key))
    paced_[key.group].push_back({*id, {wire::RequestKind::proposal, {}, {}, std::move(body)}});
  paced_until_ = std::max(paced_until_, now.at);
}

void Proposals::submit_gathered(Now now, NodeEffects& effects) {
  const auto submit_all = [&](auto& batches) {
    for (auto& [group, all] : std::exchange(batches, {}))
      replicas_.step(now, group, order::Submit{std::move(all)}, effects);
  };
  submit_all(gathered_);
  if (next_deadline() > now.at) return;
  paced_until_ = now.at + kPace;
  submit_all(paced_);
}

void Proposals::submit(Now now, const Key& key, wire::Request request, NodeEffects& effects) {
  if (const auto id = begin(now.at, key))
    replicas_.step(now, key.group, order::Submit{{{*id, std::move(request)}}}, effects);
}

std::optional<order::SubmitId> Proposals::begin(TimePoint at, const Key& key) {
  const auto made = made_.find(key);
  if (made != made_.end() && (made->second.under_way || made->second.at + kInterval > at)) return {};
  if (under_way_.size() >= kMost || !replicas_.find(key.group)) return {};
  if (at >= swept_ + kInterval) {
    swept_ = at;
    std::erase_if(made_, [&](const auto& m) { return !m.second.under_way && m.second.at + kInterval <= at; });
  }
  const order::SubmitId id{kProposalBit | ++last_};
  made_[key] = {at, true};
  under_way_.emplace(id, key);
  ++counters_.proposals;
  return id;
}

bool Proposals::under_way(GroupId group, About about, std::uint64_t subject) const {
  const auto made = made_.find({group, about, subject});
  return made != made_.end() && made->second.under_way;
}

std::optional<Proposals::Key> Proposals::on_answer(const order::Answered& answer) {
  const auto it = under_way_.find(answer.id);
  if (it == under_way_.end()) return {};
  const Key key = it->second;
  if (const auto made = made_.find(key); made != made_.end()) made->second.under_way = false;
  under_way_.erase(it);
  return key;
}

void Proposals::forget(GroupId group) {
  gathered_.erase(group);
  paced_.erase(group);
  std::erase_if(under_way_, [&](const auto& entry) { return entry.second.group == group; });
  std::erase_if(made_, [&](const auto& entry) { return entry.first.group == group; });
}

}  // namespace gavel::host

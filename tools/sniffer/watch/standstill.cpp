#include "tools/sniffer/watch/standstill.hpp"

#include <algorithm>
#include <iterator>
#include <set>

namespace gavel::sniffer {

void StandstillWatch::on_seen(const Seen& seen) {
  if (heard_.size() >= kNodes && !heard_.contains(seen.from)) heard_.clear();
  heard_[seen.from] = seen.at;
  const auto* client = seen.as<wire::TappedClient>();
  if (client == nullptr || !client->client || client->id == 0) return;
  const CallKey key{seen.from, client->client, client->id};
  if (client->incoming && client->kind == wire::Call::kKind && client->session && client->number) {
    if (calls_.size() >= kCalls)
      calls_.erase(std::min_element(calls_.begin(), calls_.end(),
                                    [](const auto& a, const auto& b) { return a.second.since < b.second.since; }));
    calls_.insert_or_assign(key, Waiting{client->group, seen.at});
  } else if (!client->incoming && client->kind == wire::Answer::kKind) {
    calls_.erase(key);
  }
}

void StandstillWatch::missed(Uid node) {
  std::erase_if(calls_, [node](const auto& call) { return std::get<Uid>(call.first) == node; });
}

void StandstillWatch::start_anew(WallTime now) {
  for (auto& [key, call] : calls_) call.since = now;
}

bool StandstillWatch::is_heard(Uid node, WallTime now) const {
  const auto heard = heard_.find(node);
  return heard != heard_.end() && now - heard->second < kHeard;
}

void StandstillWatch::look(const Names& names, GroupId group, Slot commit, WallTime now, Duration patience) {
  if (progress_.size() >= kGroups && !progress_.contains(group)) progress_.clear();
  auto& progress = progress_.try_emplace(group, Progress{commit, now}).first->second;
  if (commit != progress.commit) progress = {commit, now};

  std::size_t count = 0;
  WallTime since = now;
  std::set<std::string> gateways;
  for (auto it = calls_.begin(); it != calls_.end();) {
    const auto& [key, call] = *it;
    const bool passed = call.group == group && call.since < progress.at;
    if (!passed && call.group == group && is_heard(std::get<Uid>(key), now)) {
      ++count;
      since = std::min(since, call.since);
      gateways.insert(names.node(std::get<Uid>(key)));
    }
    it = passed ? calls_.erase(it) : std::next(it);
  }
  if (progress.told || now - since < patience) return;
  progress.told = true;
  std::string text = "nothing has been committed for " + std::to_string((now - since).count() / 1000) + " ms, and " +
                     std::to_string(count) + (count == 1 ? " command is waiting at" : " commands are waiting at");
  for (const auto& gateway : gateways) text += " " + gateway;
  found_.push_back({now, group, std::move(text)});
}

}  // namespace gavel::sniffer

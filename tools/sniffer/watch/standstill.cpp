#include "tools/sniffer/watch/standstill.hpp"

#include <algorithm>
#include <iterator>
#include <set>

namespace gavel::sniffer {

void StandstillWatch::on_seen(const Seen& seen) {
  if (heard_.size() >= kNodes && !heard_.contains(seen.from)) heard_.clear();
  heard_[seen.from] = seen.at;
  const auto* client = seen.as<wire::TappedClient>();
  if (client == nullptr) return;
  if (client->kind == wire::Call::kKind) {
    if (client->client && client->id != 0 && calls_.size() < kCalls)
      calls_.try_emplace({client->client, client->id, seen.from}, Waiting{client->group, seen.at});
  } else if (client->kind == wire::Answer::kKind) {
    if (!client->client) return missed(seen.from);
    // The client may have sent the same call to other gateways before.
    calls_.erase(calls_.lower_bound({client->client, client->id, Uid{}}),
                 calls_.upper_bound({client->client, client->id, Uid{UINT64_MAX}}));
  } else if (client->kind == wire::Bye::kKind || client->kind == wire::Redirect::kKind ||
             client->kind == wire::Refused::kKind) {
    calls_.erase(calls_.lower_bound({client->client, 0, Uid{}}),
                 calls_.upper_bound({client->client, UINT64_MAX, Uid{UINT64_MAX}}));
  }
}

void StandstillWatch::missed(Uid node) {
  std::erase_if(calls_, [node](const auto& call) { return std::get<Uid>(call.first) == node; });
}

void StandstillWatch::start_anew(WallTime now) {
  for (auto& [key, call] : calls_) call.since = now;
  for (auto& [group, progress] : progress_) {
    progress.at = std::min(progress.at, now);
    progress.backlog_since.reset();
  }
}

bool StandstillWatch::is_heard(Uid node, WallTime now) const {
  const auto heard = heard_.find(node);
  return heard != heard_.end() && now - heard->second < kHeard;
}

bool StandstillWatch::look(const Names& names, GroupId group, Slot commit, WallTime now, Duration patience,
                           bool has_backlog) {
  if (progress_.size() >= kGroups && !progress_.contains(group)) progress_.clear();
  auto& progress = progress_.try_emplace(group, Progress{commit, now}).first->second;
  if (commit != progress.commit) progress = {commit, now};
  progress.backlog_since = has_backlog ? std::optional(progress.backlog_since.value_or(now)) : std::nullopt;

  std::size_t count = 0;
  WallTime since = now;
  std::set<std::string> gateways;
  for (auto it = calls_.begin(); it != calls_.end();) {
    const auto& [key, call] = *it;
    const bool passed = (call.group == group && call.since < progress.at) || now - call.since > patience + kAbandoned ||
                        names.is_sniffer(std::get<ClientId>(key));
    if (!passed && call.group == group && is_heard(std::get<Uid>(key), now)) {
      ++count;
      since = std::min(since, call.since);
      gateways.insert(names.node(std::get<Uid>(key)));
    }
    it = passed ? calls_.erase(it) : std::next(it);
  }
  if (now - since < patience) return now - progress.backlog_since.value_or(now) >= patience;
  if (std::exchange(progress.told, true)) return true;
  std::string text = "nothing has been committed for " + std::to_string((now - since).count() / 1000) + " ms, and " +
                     std::to_string(count) + (count == 1 ? " request is waiting at" : " requests are waiting at");
  for (const auto& gateway : gateways) text += " " + gateway;
  found_.push_back({now, group, std::move(text)});
  return true;
}

}  // namespace gavel::sniffer

#include "node/gateway/accounts_watch.hpp"

#include <algorithm>
#include <utility>

#include "common/wire/family.hpp"
#include "common/wire/shop/customers.hpp"

namespace gavel::gateway {
namespace {

constexpr Duration kAccountsReadInterval = 250ms;
/// Twice the longest grace period.
constexpr Duration kClosesSoon = 60s;

}  // namespace

void AccountsWatch::run(Now now, Sites sites, host::NodeEffects& effects) {
  for (const auto& [group, hosted] : replicas_.in_upkeep()) {
    const bool locked_out = sites.all_down || (!sites.has_web_server && hosted.machine().needs_web_server());
    // Bids wait while the group's level is too low, which is an outage too.
    const bool takes_bids = !locked_out && hosted.replica->level() >= kOldestServedLevel;
    const bool available = !has_closing(hosted) ||
                           (takes_bids && can_read(now.at, *hosted.machine().next_deadline() - now.wall < kClosesSoon));
    if (available == hosted.available) continue;
    replicas_.find(group)->available = available;
    replicas_.step(now, group, order::SetAvailable{available}, effects);
  }
}

bool AccountsWatch::can_read(TimePoint now, bool closes_soon) {
  const auto* directory = placement_.directory();
  if (directory == nullptr || !directory->state().rules.accounts_required) return true;
  const auto listed = directory->state().standing.find("shop/customers");
  if (listed == directory->state().standing.end()) return true;
  const auto* local = replicas_.find(listed->second.group);
  if (local != nullptr && local->serves() && keeps_up(now, *local->replica)) {
    failed_ = false;
    return true;
  }
  const bool suspect = local != nullptr || failed_ || pending_;
  return !(closes_soon || suspect) || can_read_from_peer(now, listed->second.group);
}

// While the accounts commit nothing, no bidder can log in, and the replica may lack the latest logins.
bool AccountsWatch::keeps_up(TimePoint now, const order::Replica& accounts) {
  if (std::exchange(commit_, accounts.commit()) != accounts.commit() || accounts.commit() == accounts.last())
    waiting_since_ = kNever;
  else
    waiting_since_ = std::min(waiting_since_, now);
  return accounts.leader(now) && waiting_since_ > now - kAccountsReadInterval;
}

bool AccountsWatch::can_read_from_peer(TimePoint now, GroupId accounts) {
  if (!pending_ && now >= asked_at_ + kAccountsReadInterval) {
    pending_ = ids_.next();
    asked_at_ = now;
    // Any cheap query will do. An empty one would enter the log, where keeps_up() would see it waiting.
    Bytes query = wire::encode_as<customers::Question>(customers::AskRating{});
    passing_.take(now, pending_, {0, accounts, wire::CallKind::query, {}, {}, std::move(query)}, {});
  }
  return !failed_ && now < asked_at_ + kAccountsReadInterval;
}

void AccountsWatch::on_answer(order::SubmitId id, const wire::Answer& answer) {
  if (id != pending_) return;
  pending_ = {};
  failed_ = answer.status != wire::AnswerStatus::ok;
}

}  // namespace gavel::gateway

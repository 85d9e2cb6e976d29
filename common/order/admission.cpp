#include "common/order/admission.hpp"

#include <algorithm>
#include <tuple>

#include "common/order/mistakes.hpp"
#include "common/order/peers.hpp"
#include "common/order/print.hpp"

namespace gavel::order {
namespace {

/// Who hears another process of this node says so again within that time.
constexpr Duration kStillThere = 400ms;

/// A node's count of starts; a copy's next start has the number of a life that it knows nothing of.
std::uint64_t start_of(Incarnation life) { return life.value >> 40U; }
/// Without the count of replicas.
Incarnation life_of(Incarnation incarnation) { return {incarnation.value >> 24U << 24U}; }

}  // namespace

void remember(const wire::Member& asking, const wire::Returning& question, GroupId group, const Replica& replica,
              wire::Remembered& answer) {
  const auto known = replica.acquaintance(asking.uid);
  answer.life = asking.incarnation;
  for (const auto incarnation : known.lives) {
    const auto life = life_of(incarnation);
    if (life != life_of(question.former) && life != life_of(asking.incarnation) &&
        start_of(life) >= start_of(question.former))
      answer.another = std::max(answer.another, life);
  }
  const auto asked = std::find_if(question.groups.begin(), question.groups.end(),
                                  [group](const wire::KeptGroup& kept) { return kept.group == group; });
  if (asked == question.groups.end() || replica.blank()) return;
  answer.groups.push_back(
      {group, known.promised, known.durable, replica.last_term(), replica.last(), replica.config().voters});
}

Admission::Admission(wire::Member self, Incarnation former, std::string peer, Duration patience)
    : self_(self), patience_(patience) {
  question_.former = former ? former : self.incarnation;
  question_.peer = std::move(peer);
}

void Admission::hold(GroupId group, const Replica& replica) {
  const wire::KeptGroup kept{group, replica.promised(), replica.last_term(), replica.last()};
  question_.groups.push_back(kept);
  held_.push_back({kept, kept.last_term, kept.last, replica.config()});
  for (const Uid voter : replica.config().voters)
    for (const auto life : replica.acquaintance(voter).lives) latest_[voter] = std::max(latest_[voter], life_of(life));
}

std::optional<wire::Returning> Admission::follow_up(TimePoint now) {
  if (now < follow_up_at_) return std::nullopt;
  follow_up_at_ = now + (now - first_admitted_);
  return wire::Returning{question_.former, question_.peer, {}};
}

bool Admission::answers_follow_up(Uid from, const wire::Remembered& answer) const {
  return first_admitted_ != kNever && has_answered(from) && answer.groups.empty();
}

bool Admission::is_copy(const wire::Member& other) const {
  const auto known = latest_.find(other.uid);
  return known != latest_.end() && known->second != life_of(other.incarnation) &&
         start_of(known->second) >= start_of(other.incarnation);
}

std::string Admission::hear(TimePoint now, const wire::Member& from, const wire::Remembered& answer) {
  if (answer.life != self_.incarnation) return {};
  if (answers_follow_up(from.uid, answer) && !(answer.settled && answer.another > self_.incarnation)) return {};
  if (answer.running) twin_heard_ = now;
  auto why = broken(Mistake::heeds_nobody) ? std::string() : objection(answer);
  if (!why.empty()) {
    objecting_.insert(from.uid);
    return why;
  }
  objecting_.erase(from.uid);
  if (is_copy(from)) {
    copies_.insert(from.uid);
    return {};
  }
  copies_.erase(from.uid);
  if (!answer.running) answered_.insert(from.uid);
  return {};
}

/// Empty: none. The newest log that anybody tells of says who has to be asked.
std::string Admission::objection(const wire::Remembered& answer) {
  if (answer.another)
    return "has seen its start number " + std::to_string(start_of(answer.another)) + ", which these data lack";
  for (const auto& known : answer.groups) {
    const auto held =
        std::find_if(held_.begin(), held_.end(), [&](const Held& each) { return each.kept.group == known.group; });
    if (held == held_.end()) continue;  // it takes part, and may have said more since it asked
    if (auto why = contradiction(held->kept, known); !why.empty()) return why;
    if (std::tie(known.last_term, known.last) <= std::tie(held->last_term, held->last) && !held->config.voters.empty())
      continue;
    std::tie(held->last_term, held->last) = std::tie(known.last_term, known.last);
    held->config.voters = known.voters;
  }
  return {};
}

/// A disk keeps what it was told in its order, so who holds the promise held all that was acknowledged before it.
std::string Admission::contradiction(const wire::KeptGroup& kept, const wire::KnownGroup& known) {
  const std::string there = " in group " + std::to_string(kept.group.value) + ", and its data ";
  if (known.promised > kept.promised)
    return "heard it promise term " + print(known.promised) + there +
           (kept.promised ? "hold no promise after " + print(kept.promised) : "hold no promise");
  if (known.promised == kept.promised && known.durable > kept.last)
    return "heard it acknowledge slot " + print(known.durable) + there + "end at slot " + print(kept.last);
  return {};
}

/// Whoever could object has answered; or a majority has, and the others had the time. The only voter that there is by
/// these data leaves them the time, too: there may be others by newer ones.
bool Admission::may_take_part(Held& held, TimePoint now) const {
  if (broken(Mistake::asks_nobody)) return true;
  const auto& voters = held.config.voters;
  const auto heard = static_cast<std::size_t>(std::count_if(
      voters.begin(), voters.end(), [this](Uid uid) { return uid == self_.uid || answered_.contains(uid); }));
  if (heard == voters.size() && heard > 1) return true;
  const bool enough = voters.empty() || is_majority(heard, held.config);
  held.enough_since = enough ? std::min(held.enough_since, now) : kNever;
  if (!enough) return false;
  return now >= held.enough_since + patience_;
}

std::vector<GroupId> Admission::admitted(TimePoint now) {
  std::vector<GroupId> out;
  if (!objecting_.empty() || now < twin_heard_ + kStillThere) return out;
  std::erase_if(held_, [&](Held& held) {
    if (!may_take_part(held, now)) return false;
    out.push_back(held.kept.group);
    return true;
  });
  if (!out.empty() && first_admitted_ == kNever) {
    first_admitted_ = now;
    follow_up_at_ = now + patience_;
  }
  return out;
}

bool Admission::waits_for(GroupId group) const {
  return std::any_of(held_.begin(), held_.end(), [group](const Held& held) { return held.kept.group == group; });
}

TimePoint Admission::next_deadline() const {
  TimePoint next = kNever;
  for (const auto& held : held_)
    if (held.enough_since != kNever)
      next = std::min(next, std::max(held.enough_since + patience_, twin_heard_ + kStillThere));
  return next;
}

}  // namespace gavel::order

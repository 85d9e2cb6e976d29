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

/// Who is asked again and again, and has not answered for so long, is gone.
constexpr Duration kGone = 3s;

bool lacks(const wire::Member& node, const Lives& lives, Incarnation known) {
  if (broken(Mistake::last_life_only) && !lives.empty()) return lacks_life(node.incarnation, {lives.back()}, known);
  return lacks_life(node.incarnation, lives, known);
}

}  // namespace

void remember(const wire::Member& asking, const wire::Returning& question, GroupId group, const Replica& replica,
              wire::Remembered& answer) {
  const auto known = replica.acquaintance(asking.uid);
  answer.life = asking.incarnation;
  for (const auto life : known.lives)
    if (lacks(asking, question.lives, life)) answer.another = std::max(answer.another, life_of(life));
  const auto asked = std::find_if(question.groups.begin(), question.groups.end(),
                                  [group](const wire::KeptGroup& kept) { return kept.group == group; });
  if (asked == question.groups.end() || replica.blank()) return;
  answer.groups.push_back(
      {group, known.promised, known.durable, replica.last_term(), replica.last(), replica.config().voters});
}

Admission::Admission(wire::Member self, Lives lives, std::string peer, Duration patience)
    : self_(self), patience_(patience), question_{std::move(lives), std::move(peer), {}} {}

void Admission::hold(GroupId group, const Replica& replica) {
  const wire::KeptGroup kept{group, replica.promised(), replica.last_term(), replica.last()};
  question_.groups.push_back(kept);
  held_.push_back({kept, kept.last_term, kept.last, replica.config()});
  for (const Uid voter : replica.config().voters)
    for (const auto life : replica.acquaintance(voter).lives) latest_[voter] = std::max(latest_[voter], life_of(life));
}

void Admission::replace(GroupId group, const Replica& replica) {
  if (std::erase_if(held_, [group](const Held& held) { return held.kept.group == group; }) == 0) return;
  std::erase_if(question_.groups, [group](const wire::KeptGroup& kept) { return kept.group == group; });
  hold(group, replica);
}

std::optional<wire::Returning> Admission::follow_up(TimePoint now) {
  if (now < follow_up_at_) return std::nullopt;
  follow_up_at_ = now + (now - first_admitted_);
  return wire::Returning{question_.lives, question_.peer, {}};
}

bool Admission::answers_follow_up(Uid from, const wire::Remembered& answer) const {
  return first_admitted_ != kNever && has_answered(from) && answer.groups.empty();
}

bool Admission::note_if_copy(TimePoint now, const wire::Member& from, const wire::Remembered& answer) {
  const auto known = latest_.find(from.uid);
  if (known == latest_.end() || !lacks(from, answer.lives, known->second) || broken(Mistake::heeds_copies)) {
    copies_.erase(from.uid);
    return false;
  }
  auto& copy = copies_[from.uid];
  copy = {from.incarnation, answer.settled || (copy.serves && copy.life == from.incarnation), now};
  return true;
}

/// To join a cluster that lives with a copy would be to overwrite one of two histories.
bool Admission::is_barred() const {
  return !objections_.empty() ||
         std::any_of(copies_.begin(), copies_.end(), [](const auto& copy) { return copy.second.serves; });
}

/// Who is let in itself may forget what it knew, as its log gives way to that of the leader.
std::string Admission::earlier_objection(const wire::Member& of) const {
  const auto earlier = objections_.find(of.uid);
  const bool stands =
      first_admitted_ != kNever && earlier != objections_.end() && earlier->second.life == of.incarnation;
  return stands ? earlier->second.why : std::string();
}

std::string Admission::hear(TimePoint now, const wire::Member& from, const wire::Remembered& answer) {
  if (answer.life != self_.incarnation) return {};
  if (answers_follow_up(from.uid, answer) && !(answer.settled && answer.another > self_.incarnation)) return {};
  if (answer.running) twin_heard_ = now;
  const bool is_copy = note_if_copy(now, from, answer);
  auto why = broken(Mistake::heeds_nobody) ? std::string() : objection(answer);
  if (why.empty()) why = earlier_objection(from);
  if (!why.empty()) {
    objections_[from.uid] = {from.incarnation, why, now};
    answered_.erase(from.uid);
    overtaken_ = overtaken_ || answer.settled || (broken(Mistake::ends_for_anybody) && !waits());
    return why;
  }
  objections_.erase(from.uid);
  if (!is_copy && !answer.running) answered_.insert(from.uid);
  return {};
}

std::map<Uid, std::string> Admission::objections(TimePoint now) const {
  std::map<Uid, std::string> out;
  for (const auto& [uid, objection] : objections_)
    if (waits() || now < objection.heard + kGone) out.emplace(uid, objection.why);
  return out;
}

std::set<Uid> Admission::copies(TimePoint now) const {
  std::set<Uid> out;
  for (const auto& [uid, copy] : copies_)
    if (now < copy.heard + kGone) out.insert(uid);
  return out;
}

/// Empty: none. The newest log that anybody tells of says who has to be asked.
std::string Admission::objection(const wire::Remembered& answer) {
  if (answer.another)
    return "saw this node restart (start " + std::to_string(start_of(answer.another)) + ") after this data was written";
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
  const std::string there = " in group " + std::to_string(kept.group.value) + ", but its data ";
  if (known.promised > kept.promised)
    return "has seen its vote in term " + print(known.promised) + there +
           (kept.promised ? "has no vote after term " + print(kept.promised) : "has no vote");
  if (known.promised == kept.promised && known.durable > kept.last)
    return "has seen it acknowledge log index " + print(known.durable) + there + "ends at index " + print(kept.last);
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
  std::erase_if(copies_, [now](const auto& copy) { return now >= copy.second.heard + kGone; });
  if (is_barred() || now < twin_heard_ + kStillThere) return out;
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
  if (is_barred()) return next;
  for (const auto& held : held_)
    if (held.enough_since != kNever)
      next = std::min(next, std::max(held.enough_since + patience_, twin_heard_ + kStillThere));
  return next;
}

}  // namespace gavel::order

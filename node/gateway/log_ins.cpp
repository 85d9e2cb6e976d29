#include "node/gateway/log_ins.hpp"

#include <sodium.h>

#include <algorithm>
#include <utility>
#include <variant>

#include "common/base/check.hpp"
#include "common/wire/family.hpp"
#include "node/services/mistakes.hpp"

namespace gavel::gateway {
namespace {

constexpr std::size_t kLongestName = 256;

Bytes question_about(const shop::Caller& by) {
  return wire::encode_any(customers::Question(customers::AskSession{by}));
}

std::optional<customers::SessionNow> session_in(BytesView said) {
  auto answer = wire::decode_any<customers::Answer>(said);
  auto* session = answer ? std::get_if<customers::SessionNow>(&*answer) : nullptr;
  return session ? std::optional(std::move(*session)) : std::nullopt;
}

}  // namespace

shop::SessionKey digest_of_session(const shop::SessionKey& id) {
  shop::SessionKey key{Bytes(shop::kSessionKeyBytes, '\0')};
  const auto in = reinterpret_cast<const unsigned char*>(id.bytes.data());
  const auto out = reinterpret_cast<unsigned char*>(key.bytes.data());
  GAVEL_CHECK(crypto_generichash(out, key.bytes.size(), in, id.bytes.size(), nullptr, 0) == 0,
              "a session's id can be digested");
  return key;
}

LogIns::Found LogIns::find(Now now, const shop::Caller& by, host::NodeEffects& effects) {
  const auto* directory = placement_.directory();
  constexpr Found kTooEarly{nullptr, "this node has not located the accounts yet"};
  if (!directory) return kTooEarly;
  if (by.account.size() > shop::kMaxAccountBytes) return {};
  const auto listed = directory->state().standing.find("shop/customers");
  if (listed == directory->state().standing.end()) return placement_.caught_up(now.at) ? Found{} : kTooEarly;
  const GroupId group = listed->second.group;

  if (known_.size() >= kMost && !known_.contains(by.session)) known_.erase(known_.begin());
  Known& known = known_[by.session];
  if (known.account != by.account) (known = {}).account = by.account;
  known.used = now.at;
  if (known.session && cluster::broken(cluster::Mistake::asks_once)) return {&*known.session};

  const auto reach = placement_.reach(now, group, effects);
  if (reach == host::Placement::Reach::elsewhere) return find_elsewhere(now, group, by, known);
  const auto* hosted = reach == host::Placement::Reach::here ? replicas_.find(group) : nullptr;
  if (hosted && hosted->defers_to_peers()) return find_elsewhere(now, group, by, known);
  if (!hosted || !hosted->serves()) return {nullptr, kNoAccountsYet};
  return find_here(now, *hosted, by, known);
}

LogIns::Found LogIns::find_here(Now now, const host::Hosted& hosted, const shop::Caller& by, Known& known) {
  const auto& replica = *hosted.replica;
  known.said = kLongAgo;
  if (std::exchange(known.slot, replica.commit()) != replica.commit() || !known.session)
    known.session = session_in(hosted.machine().query(question_about(by)));
  if (!hosted.machine().has_state()) return {nullptr, kNoAccountsYet};  // The database failed during this read.
  if (known.session && known.session->until <= now.wall) known.session.reset();
  if (!known.session) {
    if (!replica.leader(now.at)) {
      known.missed = kNever;
    } else if (known.missed == kNever) {
      known.missed = now.at;
      known.awaited = replica.heard_of();
    } else if (now.at >= known.missed + kUnheard && replica.commit() >= std::min(known.awaited, replica.heard_of())) {
      return {};
    }
    return {nullptr, "this node cannot confirm the login yet"};
  }
  known.missed = kNever;
  const bool heard_of_lately = known.session->is_remembered()
                                   ? known.session->remembered_use + kStayRemembered > now.wall
                                   : known.session->until + (kStay - customers::kIdle) > now.wall;
  if (!heard_of_lately && now.at >= known.kept_alive + kStay) {
    known.kept_alive = now.at;
    gathered_.add(hosted.group,
                  {ids_.next(),
                   {wire::RequestKind::proposal, {}, {}, wire::encode_any(customers::Command(customers::Stay{by}))}});
  }
  return {&*known.session};
}

/// The node that receives the query keeps the session alive.
LogIns::Found LogIns::find_elsewhere(Now now, GroupId group, const shop::Caller& by, Known& known) {
  if (known.asked == kNever && now.at >= known.said + kBelieved / 2 && passing_.has_room()) {
    const auto id = ids_.next();
    known.asked = now.at;
    questions_[id] = {by.session, now.at};
    passing_.take(now.at, id, {0, group, wire::CallKind::query, {}, {}, question_about(by)}, {});
  }
  if (now.at >= known.said + kBelieved) return {nullptr, "this node is checking the login with another node"};
  if (known.session && known.session->until <= now.wall) known.session.reset();
  return {known.session ? &*known.session : nullptr};
}

bool LogIns::is_known_staff(const shop::Caller& by) const {
  const auto found = known_.find(by.session);
  if (found == known_.end() || found->second.account != by.account) return false;
  const auto& session = found->second.session;
  return session && is_staff_login(&*session);
}

void LogIns::expect(Now now, const shop::Caller& by, host::NodeEffects& effects) {
  if (const auto known = known_.find(by.session); known != known_.end()) known->second.said = kLongAgo;
  find(now, by, effects);
}

bool LogIns::KnownHolder::read(BytesView response) {
  const wire::Decoded<customers::Answer> answer(response);
  const auto* holder = answer.get_if<customers::Holder>();
  if (holder != nullptr) account = holder->account.value_or("");
  return holder != nullptr;
}

bool LogIns::has_caught_up(TimePoint at) {
  const auto* directory = has_caught_up_ ? nullptr : placement_.directory();
  if (directory == nullptr) return has_caught_up_;
  const auto listed = directory->state().standing.find("shop/customers");
  const auto* hosted = listed == directory->state().standing.end() ? nullptr : replicas_.find(listed->second.group);
  has_caught_up_ = hosted != nullptr && hosted->serves() && hosted->replica->leader(at) &&
                   hosted->replica->commit() >= hosted->replica->heard_of();
  return has_caught_up_;
}

access::FoundAccount LogIns::find_holder(Now now, const customers::AskHolder& ask, host::NodeEffects& effects) {
  const auto* directory = placement_.directory();
  if (directory == nullptr) return {.doubt = kNoAccountsYet};
  const auto listed = directory->state().standing.find("shop/customers");
  // Every service refuses a longer name.
  if (listed == directory->state().standing.end() || ask.name.size() > kLongestName) return {};
  const GroupId group = listed->second.group;
  if (holders_.size() >= kMost) holders_.clear();
  auto& [query, known] = *holders_.try_emplace(wire::encode_as<customers::Question>(ask)).first;

  const auto reach = placement_.reach(now, group, effects);
  const auto* hosted = reach == host::Placement::Reach::here ? replicas_.find(group) : nullptr;
  if (hosted != nullptr && hosted->serves() && has_caught_up(now.at)) {
    if (known.slot != hosted->replica->commit() && !known.read(hosted->machine().query(query)))
      return {.doubt = kNoAccountsYet};
    known.slot = hosted->replica->commit();
    return {known.account};
  }
  const bool asks_peer = reach == host::Placement::Reach::elsewhere || (hosted != nullptr && hosted->defers_to_peers());
  if (asks_peer && known.asked == kNever && now.at >= known.said + kBelieved / 2 && passing_.has_room()) {
    const auto id = ids_.next();
    known.asked = now.at;
    holder_queries_[id] = query;
    passing_.take(now.at, id, {0, group, wire::CallKind::local, {}, {}, query}, {});
  }
  if (now.at >= known.said + kBelieved) return {.doubt = kNoAccountsYet};
  return {known.account};
}

void LogIns::on_answer(order::SubmitId id, const wire::Answer& answer) {
  if (const auto query = holder_queries_.extract(id)) {
    const auto known = holders_.find(query.mapped());
    if (known == holders_.end() || known->second.asked == kNever) return;
    const TimePoint asked = std::exchange(known->second.asked, kNever);
    known->second.slot.reset();
    if (answer.status == wire::AnswerStatus::ok && known->second.read(answer.body)) known->second.said = asked;
    return;
  }
  const auto question = questions_.extract(id);
  if (!question) return;
  const auto found = known_.find(question.mapped().session);
  if (found == known_.end() || found->second.asked != question.mapped().at) return;
  Known& known = found->second;
  known.asked = kNever;
  if (answer.status != wire::AnswerStatus::ok || answer.body.empty()) return;  // Empty: the read failed there.
  known.said = question.mapped().at;
  known.slot = {};
  known.session = session_in(answer.body);
}

void LogIns::forget_idle(TimePoint at) {
  std::erase_if(known_, [&](const auto& each) { return at > each.second.used + kStay; });
}

}  // namespace gavel::gateway

#include "node/gateway/house/ledger_relay.hpp"

#include <algorithm>
#include <utility>

#include "common/wire/family.hpp"
#include "common/wire/kind_ranges.hpp"
#include "common/wire/ledger/messages.hpp"
#include "common/wire/sale/messages.hpp"
#include "node/host/listed_group.hpp"

namespace gavel::gateway {

bool LedgerRelay::may_take(const wire::Call& call) {
  const std::uint64_t kind = wire::claimed_kind(call.body).value_or(0);
  return kind != sale::Bid::kKind && wire::service_of_kind(kind) == "sale";
}

bool LedgerRelay::refers_to_ledger(const wire::Answer& response) {
  const std::uint64_t kind = wire::claimed_kind(response.body).value_or(0);
  return kind == sale::Deferred::kKind || kind == sale::InLedger::kKind;
}

void LedgerRelay::take(TimePoint at, order::SubmitId id, GroupId group, const wire::Answer& response) {
  Waiting waiting{group, response.slot, response.index, at};
  const wire::Decoded<sale::Reply> reply(response.body);
  const wire::Decoded<sale::Answer> answer(response.body);
  if (const auto* deferred = reply.get_if<sale::Deferred>()) waiting.ticket = deferred->ticket;
  if (auto* referral = answer.get_if<sale::InLedger>()) waiting.question = std::move(referral->question);
  // During an upgrade, the ledger's node may not know the newest fields.
  const auto* hosted = replicas_.find(group);
  if (const wire::Decoded<ledger::Question> ask(waiting.question); ask && hosted != nullptr) {
    const auto* metadata = replicas_.find(kDirectoryGroup);
    waiting.question =
        wire::encode_any_at(*ask, std::max(hosted->replica->level(), (metadata ? metadata : hosted)->replica->level()));
  }
  waiting_[id] = std::move(waiting);
  is_due_ = true;
}

void LedgerRelay::on_group_changed(GroupId group) {
  is_due_ = is_due_ || std::ranges::any_of(waiting_, [group](const auto& entry) { return entry.second.sale == group; });
}

std::vector<wire::Answer> LedgerRelay::run(Now now, host::NodeEffects& effects) {
  std::vector<wire::Answer> responses;
  if (!std::exchange(is_due_, false)) return responses;
  for (auto& [id, waiting] : waiting_) {
    auto body = waiting.ticket != 0 ? outcome(waiting) : forward(now, id, waiting, effects);
    if (!body && now.at < waiting.since + kTimeout) continue;
    wire::Answer& response = responses.emplace_back();
    response.id = id.value;
    response.status = body ? wire::AnswerStatus::ok : wire::AnswerStatus::lost;
    response.body = std::move(body).value_or(Bytes());
  }
  return responses;
}

std::optional<Bytes> LedgerRelay::outcome(const Waiting& waiting) const {
  const auto* hosted = replicas_.find(waiting.sale);
  if (hosted == nullptr || !hosted->serves()) return {};
  return ledger_outcome(*hosted, waiting.ticket);
}

std::optional<Bytes> ledger_outcome(const host::Hosted& hosted, std::uint64_t ticket) {
  const Bytes question = wire::encode_as<sale::Question>(sale::AskOutcome{ticket});
  const wire::Decoded<sale::Answer> answer(
      hosted.machine().query(wire::encode_as<sale::Question>(sale::Query{question})));
  auto* found = answer.get_if<sale::RequestOutcome>();
  if (found == nullptr || found->reply.empty()) return {};
  return std::move(found->reply);
}

std::optional<Bytes> LedgerRelay::forward(Now now, order::SubmitId id, Waiting& waiting, host::NodeEffects& effects) {
  const auto* directory = placement_.directory();
  if (waiting.question.empty() || directory == nullptr) return {};
  const auto listed = host::listed_group(*directory, std::string(ledger::kGroupName));
  if (!listed)
    return placement_.current() ? std::optional(wire::encode_as<sale::Answer>(sale::Invoices{})) : std::nullopt;
  const auto reach = placement_.reach(now, listed->group, effects);
  if (reach == host::Placement::Reach::here)
    gathered_.add(listed->group, {id, {wire::RequestKind::query, {}, {}, std::exchange(waiting.question, {})}});
  else if (reach == host::Placement::Reach::elsewhere && passing_.has_room())
    passing_.take(now.at, id, {0, listed->group, wire::CallKind::query, {}, {}, std::exchange(waiting.question, {})},
                  {});
  return {};
}

void LedgerRelay::finish(order::SubmitId id, wire::Answer& response) {
  const auto found = waiting_.find(id);
  if (found == waiting_.end()) return;
  response.slot = found->second.slot;
  response.index = found->second.index;
  // A client would take this to mean that the sale's group is unknown.
  if (response.status == wire::AnswerStatus::unknown_group) response.status = wire::AnswerStatus::lost;
  waiting_.erase(found);
}

}  // namespace gavel::gateway

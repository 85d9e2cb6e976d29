#include "node/gateway/house/party_lookups.hpp"

#include <algorithm>

#include "common/base/digest.hpp"
#include "common/wire/sale/messages.hpp"
#include "node/gateway/house/ledger_relay.hpp"

namespace gavel::gateway {

access::Identification PartyLookups::identify(Now now, wire::Call& call, const customers::SessionNow* log_in,
                                              const DirectoryState* metadata, host::NodeEffects& effects) {
  const bool is_here = placement_.reach(now, call.group, effects) == host::Placement::Reach::here;
  const auto* target = replicas_.find(is_here ? call.group : kDirectoryGroup);
  if (target == nullptr || !target->serves()) return {true};
  std::erase_if(waiting_, [&now](const auto& entry) { return now.at >= entry.second.since + entry.second.kept; });
  const auto entry = waiting_.try_emplace({call.group, call.session, call.number}, Waiting{now.at}).first;
  const auto look_up = [&](const auto& where, const Bytes& question) {
    return read(now, where, question, entry->second, effects);
  };
  auto result = access::identify_parties(call.body, log_in, look_up, look_up);
  if (metadata != nullptr && !result.pending && result.objection.empty()) {
    const auto read_latest = [&](ServiceKind service, const Bytes& question) {
      return read(now, service, question, entry->second, effects, Freshness::latest);
    };
    const auto pass = [&](GroupId sale, access::IfSaleIsSilent if_silent) {
      return pass_results(now, sale, entry->second, effects) ||
             (if_silent == access::IfSaleIsSilent::proceed && now.at >= entry->second.since + kSilentAfter);
    };
    const auto* cluster = replicas_.find(kDirectoryGroup);
    const Level level = cluster != nullptr ? cluster->replica->level() : kFirstLevel;
    result =
        access::apply_cross_group_rules(call.body, call.group, {*metadata, look_up, read_latest, look_up, pass, level});
  }
  if (!result.pending || entry->second.queries.empty()) waiting_.erase(entry);
  return result;
}

std::optional<AccountLinks> PartyLookups::links_of(Now now, GroupId group, const std::string& account,
                                                   host::NodeEffects& effects) {
  std::erase_if(waiting_, [&now](const auto& entry) { return now.at >= entry.second.since + entry.second.kept; });
  // A query has no session or request number, so the account takes their place.
  const auto entry =
      waiting_.try_emplace({group, SessionId(), RequestNumber{digest_of(account).value}}, Waiting{now.at}).first;
  const auto* metadata = placement_.directory();
  const auto* listed = metadata != nullptr ? sale_of(metadata->state(), group) : nullptr;
  auto links = access::account_links(
      account, listed != nullptr ? listed->id : std::string(),
      [&](ServiceKind service, const Bytes& question) { return read(now, service, question, entry->second, effects); });
  if (links || entry->second.queries.empty()) waiting_.erase(entry);
  return links;
}

std::optional<Bytes> PartyLookups::read(Now now, ServiceKind service, const Bytes& question, Waiting& waiting,
                                        host::NodeEffects& effects, Freshness freshness) {
  const auto* directory = placement_.directory();
  if (directory == nullptr) return {};
  const auto& standing = directory->state().standing;
  const auto listed = std::ranges::find(standing, service, [](const auto& entry) { return entry.second.service; });
  if (listed == standing.end()) return placement_.current() ? std::optional(Bytes()) : std::nullopt;
  return read(now, listed->second.group, question, waiting, effects, freshness);
}

std::optional<Bytes> PartyLookups::read(Now now, const std::string& sale, const Bytes& question, Waiting& waiting,
                                        host::NodeEffects& effects) {
  const auto* directory = placement_.directory();
  if (directory == nullptr) return {};
  const auto listed = directory->state().sales.find(sale);
  if (listed == directory->state().sales.end()) return placement_.current() ? std::optional(Bytes()) : std::nullopt;
  return listed->second.archived ? Bytes() : read(now, listed->second.group, question, waiting, effects);
}

std::optional<Bytes> PartyLookups::read(Now now, GroupId group, const Bytes& question, Waiting& waiting,
                                        host::NodeEffects& effects, Freshness freshness) {
  if (const auto asked = waiting.queries.find(question); asked != waiting.queries.end()) return asked->second.response;
  const auto reach = placement_.reach(now, group, effects);
  const auto* hosted = reach == host::Placement::Reach::here ? replicas_.find(group) : nullptr;
  if (freshness == Freshness::recent && hosted != nullptr && hosted->serves() && hosted->replica->leader(now.at) &&
      hosted->replica->commit() >= hosted->replica->heard_of()) {
    Bytes response = hosted->machine().query(question);
    return response.empty() ? std::nullopt : std::optional(std::move(response));
  }
  if (waiting_.size() > kMostCommands) return {};
  const order::SubmitId id = ids_.next();
  if (hosted != nullptr && hosted->replica->accepts_requests())
    gathered_.add(group, {id, {wire::RequestKind::query, {}, {}, question}});
  else if (reach == host::Placement::Reach::elsewhere && passing_.has_room())
    passing_.take(now.at, id, {0, group, wire::CallKind::query, {}, {}, question}, {});
  else
    return {};
  waiting.queries[question] = {id};
  return {};
}

bool PartyLookups::pass_results(Now now, GroupId sale, Waiting& waiting, host::NodeEffects& effects) {
  if (waiting_.size() > kMostCommands) return false;
  Query& passing = waiting.queries["results of " + std::to_string(sale.value)];
  const auto* hosted =
      placement_.reach(now, sale, effects) == host::Placement::Reach::here ? replicas_.find(sale) : nullptr;
  if (hosted == nullptr || !hosted->serves()) return false;
  if (passing.id == order::SubmitId() && hosted->replica->accepts_requests()) {
    passing.id = ids_.next();
    gathered_.add(
        sale, {passing.id, {wire::RequestKind::proposal, {}, {}, wire::encode_as<sale::Command>(sale::PassResults{})}});
  }
  if (!passing.response) return false;
  const wire::Decoded<sale::Reply> reply(*passing.response);
  if (const auto* deferred = reply.get_if<sale::Deferred>()) {
    waiting.kept = kKeptForResults;
    return ledger_outcome(*hosted, deferred->ticket).has_value();
  }
  const auto* done = reply.get_if<sale::Done>();
  return done != nullptr && done->verdict != sale::Verdict::busy;
}

void PartyLookups::on_answer(order::SubmitId id, const wire::Answer& answer) {
  for (auto& [command, waiting] : waiting_) {
    const auto query = std::ranges::find(waiting.queries, id, [](const auto& entry) { return entry.second.id; });
    if (query == waiting.queries.end()) continue;
    if (answer.status == wire::AnswerStatus::ok && !answer.body.empty())
      query->second.response = answer.body;
    else
      waiting.queries.erase(query);
  }
}

}  // namespace gavel::gateway

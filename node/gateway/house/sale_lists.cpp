#include "node/gateway/house/sale_lists.hpp"

#include <limits>

#include "common/wire/family.hpp"
#include "common/wire/sale/summary.hpp"
#include "node/directory/archives.hpp"

namespace gavel::gateway {
namespace {

/// Reads a sale's replica with the rights of the public.
template <class Reply, class Question>
Reply read_sale_replica(const host::Hosted& hosted, const Question& question) {
  const wire::Decoded<sale::Answer> response(
      hosted.machine().query(wire::encode_as<sale::Question>(sale::Query{wire::encode_as<sale::Question>(question)})));
  auto* reply = response.template get_if<Reply>();
  return reply != nullptr ? std::move(*reply) : Reply{};
}

bool account_has_paddle(const host::Hosted& hosted, const std::string& account) {
  const sale::AskMine no_lots{account, std::numeric_limits<std::uint32_t>::max(), true};
  return read_sale_replica<sale::Mine>(hosted, no_lots).paddle != 0;
}

}  // namespace

bool SaleLists::is_request(const wire::Call& call) {
  return call.group == kDirectoryGroup && is_read(call) &&
         wire::claims_to_be<std::variant<directory::AskSaleSummaries, directory::AskOwnSales>>(call.body);
}

std::optional<wire::Answer> SaleLists::take(Now now, BytesView routing_id, const Client& client, const wire::Call& call,
                                            host::NodeEffects& effects) {
  const auto retry = [&call](std::string_view why) {
    return declined(call, wire::AnswerStatus::busy, std::string(why), LogIns::kMoment);
  };
  if (wire::claimed_kind(call.body) == directory::AskSaleSummaries::kKind)
    return response_with(call.id, wire::encode_as<directory::Answer>(summaries(now, effects)));
  if (waiting_.size() >= kMaxWaiting) return retry("too many requests are queued on this node");
  const auto [session, doubt] = client.log_in ? log_ins_.find(now, *client.log_in, effects) : LogIns::Found{};
  if (!doubt.empty()) return retry(doubt);
  if (session == nullptr)
    return declined(call, wire::AnswerStatus::needs_log_in,
                    "listing your sales needs " + std::string(wire::kLacksLogIn));
  return find_own(now, client, {{Bytes(routing_id), call.id, client.visit, client.reply_level}, session->account},
                  effects);
}

std::vector<SaleLists::Listed> SaleLists::sales_with_replicas(Now now, host::NodeEffects& effects) {
  std::vector<Listed> listed;
  const DirectoryState& state = placement_.directory()->state();
  for (const std::string& id : placement_.directory()->sale_index().without_card) {
    const directory::Sale& one = state.sales.at(id);
    if (one.archived && summary_of(state, one.group) != nullptr) continue;
    const bool is_here = placement_.reach(now, one.group, effects) == host::Placement::Reach::here;
    if (one.archived && !is_here) continue;
    const auto* hosted = is_here ? replicas_.find(one.group) : nullptr;
    const bool is_usable = hosted != nullptr && hosted->serves() && hosted->replica->leader(now.at) &&
                           hosted->replica->commit() >= std::min(hosted->kept, hosted->replica->last());
    listed.push_back({&one, is_usable ? hosted : nullptr});
  }
  std::erase_if(summaries_, [this](const auto& entry) { return replicas_.find(entry.first) == nullptr; });
  return listed;
}

const directory::SaleSummary& SaleLists::summary(const host::Hosted& hosted) {
  Cached& cached = summaries_[hosted.group];
  if (cached.summary.sale.empty() || cached.life != hosted.life || cached.slot != hosted.replica->commit())
    cached = {hosted.life, hosted.replica->commit(),
              sale::summarize(hosted.group, read_sale_replica<sale::SaleView>(hosted, sale::AskSale{}),
                              read_sale_replica<sale::Lots>(hosted, sale::AskLots{"", 1}))};
  return cached.summary;
}

directory::SaleSummaries SaleLists::summaries(Now now, host::NodeEffects& effects) {
  directory::SaleSummaries all;
  for (const auto& [one, hosted] : sales_with_replicas(now, effects))
    if (hosted != nullptr && !guard_.is_draft(one->group)) all.sales.push_back(summary(*hosted));
  return all;
}

std::optional<wire::Answer> SaleLists::find_own(Now now, const Client& client, Waiting request,
                                                host::NodeEffects& effects) {
  const std::uint64_t id = ++last_id_;
  for (const auto& [one, hosted] : sales_with_replicas(now, effects)) {
    const bool is_draft = guard_.is_draft(one->group);
    if (is_draft && !guard_.is_staff(now, client, effects).yes) continue;
    const bool is_past = hosted != nullptr && summary(*hosted).is_past();
    if (hosted != nullptr && !account_has_paddle(*hosted, request.account)) {
      if (is_past && hosted->replica->commit() >= hosted->replica->heard_of()) continue;
      if (hosted->replica->accepts_requests()) {
        wait_for_barrier(now.at, one->group, id);
        ++request.barriers;
      }
    }
    request.found.sales.push_back({one->id, one->group, is_draft, is_past ? summary(*hosted).last_end : WallTime{}});
  }
  if (request.barriers == 0)
    return response_with(request.waiter.call, wire::encode_as<directory::Answer>(request.found));
  waiting_[id] = std::move(request);
  return {};
}

void SaleLists::wait_for_barrier(TimePoint at, GroupId group, std::uint64_t request) {
  order::SubmitId& id = unsent_[group];
  if (!barriers_.contains(id)) {
    id = barrier_ids_.next();
    barriers_[id] = {group, at};
    // The response is unused, but an empty query would enter the log.
    Bytes query = wire::encode_as<sale::Question>(sale::Query{wire::encode_as<sale::Question>(sale::AskMine{})});
    gathered_.add(group, {id, {wire::RequestKind::query, {}, {}, std::move(query)}});
  }
  barriers_[id].requests.push_back(request);
}

std::vector<SaleLists::Finished> SaleLists::on_barrier(order::SubmitId id, bool passed) {
  std::vector<Finished> finished;
  const auto barrier = barriers_.extract(id);
  if (barrier.empty()) return finished;
  const GroupId group = barrier.mapped().group;
  const auto* hosted = replicas_.find(group);
  for (const std::uint64_t number : barrier.mapped().requests) {
    Waiting& request = waiting_.at(number);
    if (passed && hosted != nullptr && hosted->serves() && !account_has_paddle(*hosted, request.account))
      std::erase_if(request.found.sales, [group](const directory::OwnSale& one) { return one.group == group; });
    if (--request.barriers > 0) continue;
    finished.push_back(
        {request.waiter, response_with(request.waiter.call, wire::encode_as<directory::Answer>(request.found))});
    waiting_.erase(number);
  }
  return finished;
}

std::vector<SaleLists::Finished> SaleLists::run(TimePoint at) {
  std::vector<Finished> finished;
  while (!barriers_.empty() && at >= barriers_.begin()->second.since + kTimeout)
    for (Finished& one : on_barrier(barriers_.begin()->first, false)) finished.push_back(std::move(one));
  return finished;
}

wire::Answer SaleLists::response_with(std::uint64_t call, Bytes body) const {
  wire::Answer response;
  response.id = call;
  if (const auto* metadata = replicas_.find(kDirectoryGroup)) response.slot = metadata->replica->commit();
  response.body = std::move(body);
  return response;
}

}  // namespace gavel::gateway

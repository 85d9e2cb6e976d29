#include "node/host/outboxes.hpp"

#include <algorithm>
#include <utility>

#include "common/wire/family.hpp"
#include "common/wire/finding_codes.hpp"
#include "node/directory/directory_service.hpp"
#include "node/host/listed_group.hpp"

namespace gavel::host {
namespace {

/// A few jobs still check lower levels, because the tests of the older rules create their data through them.
bool delivers_jobs(const Hosted& hosted) {
  return !hosted.observer && leads_surely(*hosted.replica) && hosted.serves() &&
         hosted.replica->level() >= kOldestServedLevel;
}

}  // namespace

void Outboxes::run(Now now, const DirectoryService& directory, NodeEffects& effects) {
  forwarding_.run(now.at);
  if (replicas_.all_in_upkeep())
    std::erase_if(led_, [this](const auto& entry) { return !leader_of(entry.first, entry.second); });
  for (const auto& [group, hosted] : replicas_.in_upkeep()) run(now, hosted, effects);
  // An idle group has upkeep only now and then, but its jobs should not wait for that.
  for (auto& [group, led] : led_)
    if (!led.outboxes.empty() && !replicas_.in_upkeep().contains(group))
      for (auto& box : led.outboxes)
        if (box.has_jobs()) take_turn(now, group, led, effects, [&](auto& turn) { box.run(turn); });
  // The jobs of a built-in group also depend on other groups, so they are listed even while the group is idle.
  for (const auto& [name, standing] : directory.state().standing)
    if (const auto* hosted = replicas_.find(standing.group); hosted && !replicas_.in_upkeep().contains(standing.group))
      run(now, *hosted, effects);
}

void Outboxes::run(Now now, const Hosted& hosted, NodeEffects& effects) {
  if (!delivers_jobs(hosted)) {
    led_.erase(hosted.group);
    return;
  }
  Led& led = led_[hosted.group];
  if (std::exchange(led.life, hosted.life) != hosted.life) {
    led.outboxes.clear();
    for (auto& source : sources_of_(hosted.machine())) led.outboxes.emplace_back(std::move(source));
  }
  for (auto& box : led.outboxes) take_turn(now, hosted.group, led, effects, [&](auto& turn) { box.run(turn); });
}

void Outboxes::on_changed(Now now, GroupId group, NodeEffects& effects) {
  const auto led = led_.find(group);
  if (led == led_.end()) return;
  for (auto& box : led->second.outboxes)
    if (box.traits().lists_new) take_turn(now, group, led->second, effects, [&](auto& turn) { box.on_changed(turn); });
}

void Outboxes::on_answer(Now now, const Proposals::Key& key, const order::Answered& answer, NodeEffects& effects) {
  if (key.about == Proposals::About::forwarded_job) return forwarding_.on_answer(key, answer, effects);
  if (key.about == Proposals::About::job && answer.status == wire::AnswerStatus::ok)
    on_reply(now, key.subject, answer.body, effects);
}

void Outboxes::on_forwarded_reply(Now now, const wire::ForwardedJobReply& reply, NodeEffects& effects) {
  if (forwarding_.accept(reply)) on_reply(now, reply.ticket, reply.reply, effects);
}

void Outboxes::on_reply(Now now, std::uint64_t ticket, BytesView reply, NodeEffects& effects) {
  for (auto& [group, led] : led_)
    for (auto& box : led.outboxes)
      if (box.awaits_reply(ticket))
        take_turn(now, group, led, effects, [&](auto& turn) { box.on_reply(turn, ticket, reply); });
}

void Outboxes::on_payment(Now now, const payment::Outcome& outcome, NodeEffects& effects) {
  if (const auto* provider = std::get_if<payment::Provider>(&outcome)) {
    provider_ = *provider;
    return;
  }
  for (auto& [group, led] : led_)
    for (auto& box : led.outboxes)
      if (box.awaits_payment()) take_turn(now, group, led, effects, [&](auto& turn) { box.on_payment(turn, outcome); });
}

void Outboxes::add_alarms(std::vector<wire::Alarm>& alarms) const {
  for (const auto& [group, led] : led_)
    if (leader_of(group, led))
      for (const auto& box : led.outboxes) box.add_alarms(alarms);
  if (setup_.takes_payments) return;
  for (const auto& [group, led] : led_) {
    for (const auto& box : led.outboxes) {
      if (!box.awaits_payment() || !leader_of(group, led)) continue;
      std::string alarm(box.traits().unpaid_alarm);
      alarm += " but has no payment service. Restart it with --payment HOST:PORT";
      if (std::ranges::find(alarms, alarm, &wire::Alarm::text) == alarms.end())
        alarms.push_back({wire::finding::kNoPaymentService, std::move(alarm)});
    }
  }
}

std::string Outboxes::subject_of_payment(const std::string& key) const {
  for (const auto& [group, led] : led_) {
    if (!leader_of(group, led)) continue;
    for (const auto& box : led.outboxes)
      if (auto subject = box.subject_of_payment(key); !subject.empty()) return subject;
  }
  return {};
}

const Hosted* Outboxes::leader_of(GroupId group, const Led& led) const {
  const auto* hosted = replicas_.find(group);
  return hosted && hosted->life == led.life && delivers_jobs(*hosted) ? hosted : nullptr;
}

void Outboxes::take_turn(Now now, GroupId group, const Led& led, NodeEffects& effects,
                         const std::function<void(outbox::Turn&)>& step) {
  const auto* leader = leader_of(group, led);
  const auto* metadata = replicas_.find(kDirectoryGroup);
  const auto* directory = metadata ? service_in<DirectoryService>(metadata->machine()) : nullptr;
  if (!leader || !directory) return;  // The job is delivered again, and gets the same response.
  const auto find = [&](ServiceKind service) { return replica_of(service, *leader, *directory); };
  const auto query = [&find](ServiceKind service, BytesView question) {
    const auto* hosted = find(service);
    return hosted && !hosted->observer && hosted->serves() ? hosted->machine().query(question) : Bytes();
  };
  outbox::Turn turn{
      now.at,
      {leader->replica->level(), leader->replica->time(now), directory->auctions(), query, &directory->state()},
      last_ticket_,
      effects.payments};
  if (provider_) turn.view.provider = &*provider_;
  step(turn);
  for (auto& proposal : turn.proposals) {
    const auto* to = proposal.group ? replicas_.find(proposal.group) : find(proposal.to);
    // The job is delivered again, when the receiver has reached the level too.
    if (to != nullptr && to->serves() && to->replica->level() < kOldestServedLevel) continue;
    if (to == nullptr)
      send_elsewhere(now, *directory, std::move(proposal), effects);
    else if (const Proposals::Key key{to->group, Proposals::About::job, proposal.ticket}; proposal.paced)
      proposals_.gather_paced(now, key, std::move(proposal.body));
    else
      proposals_.gather(now, key, std::move(proposal.body), proposal.question);
  }
}

void Outboxes::send_elsewhere(Now now, const DirectoryService& directory, outbox::Turn::Proposal proposal,
                              NodeEffects& effects) {
  if (!proposal.group) {
    const auto service = std::ranges::find(kStandingServices, proposal.to, &StandingService::kind);
    if (service == kStandingServices.end()) return;
    const std::string name(service->name);
    const auto standing = directory.state().standing.find(name);
    if (standing == directory.state().standing.end())
      return proposals_.gather(now,
                               {kDirectoryGroup, Proposals::About::opening, static_cast<std::uint64_t>(proposal.to)},
                               wire::encode_as<directory::Command>(directory::OpenStanding{name}));
    proposal.group = standing->second.group;
  }
  if (const auto listed = listed_group(directory, proposal.group))
    forwarding_.forward(now.at, {proposal.group, proposal.ticket, std::move(proposal.body), proposal.question},
                        listed->members, effects);
}

const Hosted* Outboxes::replica_of(ServiceKind service, const Hosted& leader, const DirectoryService& directory) const {
  if (leader.machine().kind() == static_cast<std::uint16_t>(service)) return &leader;
  for (const auto& [name, standing] : directory.state().standing)
    if (standing.service == service) return replicas_.find(standing.group);
  return nullptr;
}

}  // namespace gavel::host

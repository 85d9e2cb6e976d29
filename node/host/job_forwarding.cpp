#include "node/host/job_forwarding.hpp"

#include <utility>

#include "common/wire/envelope.hpp"

namespace gavel::host {

void JobForwarding::forward(TimePoint now, wire::ForwardedJob job, const std::vector<Uid>& members,
                            NodeEffects& effects) {
  if (members.empty() || (sent_.size() >= kMost && !sent_.contains(job.ticket))) return;
  const auto [entry, is_new] = sent_.try_emplace(job.ticket, Sent{now, responsive_member_});
  Sent& sent = entry->second;
  if (!is_new) {
    if (now < sent.at + kPatience) return;
    sent = {now, sent.member + 1};
  }
  const Uid to = members[sent.member % members.size()];
  if (to == setup_.self.uid) return;  // Its own replica is about to start.
  effects.peers.push_back({to, wire::seal(envelope(), job)});
  counters_.count_out(effects.peers.back().frame);
}

bool JobForwarding::accept(const wire::ForwardedJobReply& reply) {
  const auto sent = sent_.find(reply.ticket);
  if (reply.life != setup_.self.incarnation || sent == sent_.end()) return false;
  responsive_member_ = sent->second.member;
  sent_.erase(sent);
  return true;
}

void JobForwarding::on_job(Now now, const wire::Member& from, wire::ForwardedJob job) {
  const auto* hosted = replicas_.find(job.group);
  if (!hosted || hosted->observer || received_.size() >= kMost) return;
  if (hosted->serves() && hosted->replica->level() < kOldestServedLevel) return;  // The job is delivered again.
  received_[++last_subject_] = {now.at, from, job.ticket};
  proposals_.gather(now, {job.group, Proposals::About::forwarded_job, last_subject_}, std::move(job.command),
                    job.question);
}

void JobForwarding::on_answer(const Proposals::Key& key, const order::Answered& answer, NodeEffects& effects) {
  const auto received = received_.extract(key.subject);
  if (!received || answer.status != wire::AnswerStatus::ok) return;
  const Received& job = received.mapped();
  const wire::ForwardedJobReply reply{job.from.incarnation, job.ticket, Bytes(answer.body)};
  effects.peers.push_back({job.from.uid, wire::seal(envelope(), reply)});
  counters_.count_out(effects.peers.back().frame);
}

void JobForwarding::run(TimePoint now) {
  const auto is_stale = [now](const auto& entry) { return entry.second.at + kForget <= now; };
  std::erase_if(sent_, is_stale);
  std::erase_if(received_, is_stale);
}

}  // namespace gavel::host

#include "node/core/mail_watch.hpp"

#include <algorithm>
#include <optional>
#include <string>

#include "common/wire/family.hpp"
#include "common/wire/finding_codes.hpp"
#include "common/wire/people/mail.hpp"
#include "node/host/exposition.hpp"
#include "node/host/service_machine.hpp"

namespace gavel::host {
namespace {

/// The queue is a problem once a message has waited this long, or once this many wait.
constexpr Duration kMailLate = std::chrono::minutes(5);
constexpr std::uint64_t kMailMany = 20'000;

std::optional<mail::MailStatus> mail_status(const order::Replica& replica) {
  if (!replica.leads() || replica.retakes_state()) return {};
  const auto* machine = dynamic_cast<const ServiceMachine*>(&replica.machine());
  if (!machine || machine->kind() != static_cast<std::uint16_t>(ServiceKind::people) || !machine->has_state())
    return {};
  const wire::Decoded<mail::Answer> answer(machine->query(wire::encode_as<mail::Question>(mail::AskMailStatus{})));
  const auto* status = answer.get_if<mail::MailStatus>();
  return status ? std::optional(*status) : std::nullopt;
}

Duration longest_mail_wait(const mail::MailStatus& status, WallTime now) {
  return status.waiting == 0 ? Duration{} : std::max(Duration{}, now - status.oldest);
}

}  // namespace

// The texts contain no counts, because a node logs each alarm whose text is new.
void add_mail_alarms(const order::Replica& replica, Now now, std::vector<wire::Alarm>& alarms) {
  const auto status = mail_status(replica);
  if (!status) return;
  const WallTime time = replica.time(now);
  if (longest_mail_wait(*status, time) > kMailLate || status->waiting >= kMailMany) {
    const bool has_adapter = time - status->last_taken < kMailLate;
    alarms.push_back({wire::finding::kMailBacklog,
                      has_adapter ? "e-mail is delayed: gavel-mail cannot deliver it, or cannot keep up. For the "
                                    "reasons, run: gavel mail list"
                                  : "e-mail is waiting, but no gavel-mail is sending it. Start gavel-mail",
                      "house/people"});
  }
  if (status->failed != 0)
    alarms.push_back({wire::finding::kMailFailed,
                      "some e-mail could not be delivered. For the reasons, run: gavel mail list --failed",
                      "house/people", true});
}

void write_mail(Exposition& out, const Node& node, Now now) {
  for (const GroupId group : node.groups()) {
    const order::Replica& replica = *node.replica(group);
    const auto status = mail_status(replica);
    if (!status) continue;
    out.gauge("gavel_mail_queue", "Messages in the mail queue. Only the leader of house/people reports them.");
    out.sample(status->waiting, {{"state", "waiting"}});
    out.sample(status->failed, {{"state", "failed"}});
    out.gauge("gavel_mail_oldest_seconds", "How long the oldest waiting message has waited.");
    out.sample(in_seconds(longest_mail_wait(*status, replica.time(now))));
    out.counter("gavel_mail_done_total", "Messages that were sent, or dropped because they were no longer true.");
    out.sample(status->sent, {{"outcome", "sent"}});
    out.sample(status->obsolete, {{"outcome", "obsolete"}});
  }
}

}  // namespace gavel::host

#include "node/core/mail_watch.hpp"

#include <algorithm>
#include <optional>
#include <set>
#include <string>

#include "common/hosting/exposition.hpp"
#include "common/wire/family.hpp"
#include "common/wire/finding_codes.hpp"
#include "common/wire/people/mail.hpp"
#include "node/host/service_machine.hpp"

namespace gavel::host {
namespace {

/// The queue is a problem once a message has waited this long, or once this many wait.
constexpr Duration kMailLate = std::chrono::minutes(5);
constexpr std::uint64_t kMailMany = 20'000;

template <class Wanted>
std::optional<Wanted> ask_mail_queue(const order::Replica& replica, wire::MessageRef<mail::Question> question) {
  if (!replica.leads() || replica.retakes_state()) return {};
  const auto* machine = dynamic_cast<const ServiceMachine*>(&replica.machine());
  if (!machine || machine->kind() != static_cast<std::uint16_t>(ServiceKind::people) || !machine->has_state())
    return {};
  const wire::Decoded<mail::Answer> answer(machine->query(wire::encode_as(question)));
  const auto* found = answer.get_if<Wanted>();
  return found ? std::optional(*found) : std::nullopt;
}

std::optional<mail::MailStatus> mail_status(const order::Replica& replica) {
  return ask_mail_queue<mail::MailStatus>(replica, mail::AskMailStatus{});
}

mail::MailPause mail_pause(const order::Replica& replica) {
  return ask_mail_queue<mail::MailPause>(replica, mail::AskMailPause{}).value_or(mail::MailPause{});
}

Duration longest_mail_wait(const mail::MailStatus& status, WallTime now) {
  return status.waiting == 0 ? Duration{} : std::max(Duration{}, now - status.oldest);
}

/// A buyer's later wins wait on purpose until they are due.
bool is_job_late(const mail::Job& job, WallTime now) {
  const bool joins_wins = job.kind == mail::Kind::won && job.attempts == 0;
  return now - (joins_wins ? std::max(job.queued, job.due) : job.queued) > kMailLate;
}

/// Tells a late queue from a message that waits for its own recipient. A status of the class 4.2 or 5.2 blames the
/// mailbox (RFC 3463). Any other deferral may concern all messages, once a second person has it too.
bool is_mail_late(const order::Replica& replica, const mail::MailStatus& status, bool paused, WallTime now) {
  if (longest_mail_wait(status, now) <= kMailLate) return false;
  if (paused || now - status.next_due > kMailLate) return true;
  const auto page = ask_mail_queue<mail::MailJobs>(replica, mail::AskMailJobs{});
  if (!page) return true;
  std::set<std::uint64_t> people;
  std::uint64_t unlisted = status.waiting;
  for (const mail::ListedJob& one : page->jobs) {
    if (one.job.state == mail::State::failed) continue;
    if (unlisted > 0) --unlisted;
    const bool blames_mailbox =
        one.reason.find(" 4.2.") != std::string::npos || one.reason.find(" 5.2.") != std::string::npos;
    if (!blames_mailbox && is_job_late(one.job, now)) people.insert(one.job.person);
  }
  // The page ends before the late messages do, so the others are unknown.
  const bool is_incomplete = page->more && unlisted > 1 && is_job_late(page->jobs.back().job, now);
  return people.size() > 1 || is_incomplete;
}

}  // namespace

// The texts contain no counts, because a node logs each alarm whose text is new.
void add_mail_alarms(const order::Replica& replica, Now now, std::vector<wire::Alarm>& alarms) {
  const auto status = mail_status(replica);
  if (!status) return;
  const WallTime time = replica.time(now);
  const mail::MailPause pause = mail_pause(replica);
  if (pause.is_house_replaced())
    return alarms.push_back(
        {wire::finding::kHouseReplaced, "all e-mail is held, because " + pause.reason, "house/people"});
  if (pause.paused)
    alarms.push_back(
        {wire::finding::kMailPaused,
         "e-mail is paused: " + pause.reason +
             ". All messages are kept, and gavel-mail retries by itself. To retry now, run: gavel mail retry all",
         "house/people"});
  if (pause.held != 0)
    alarms.push_back({wire::finding::kMailHeld,
                      "e-mail about sales and documents is held after a restore, because it may be outdated or sent "
                      "already. Check gavel mail list, then run: gavel mail release",
                      "house/people"});
  if (is_mail_late(replica, *status, pause.paused, time) || status->waiting >= kMailMany) {
    const bool has_adapter = time - status->last_taken < kMailLate;
    alarms.push_back(
        {wire::finding::kMailBacklog,
         has_adapter
             ? "e-mail is delayed: gavel-mail cannot deliver it, or cannot keep up. For the "
               "reasons, run: gavel mail list"
             : "e-mail is waiting, but no gavel-mail is sending it. Start gavel-mail, or set mail.smtp for gavel serve",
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
    out.gauge("gavel_mail_paused",
              "1 while all e-mail is paused, as after trouble with the mail account or its server.");
    out.sample(std::uint64_t{mail_pause(replica).paused ? 1U : 0U});
    out.counter("gavel_mail_done_total", "Messages that were sent, or dropped because they were no longer true.");
    out.sample(status->sent, {{"outcome", "sent"}});
    out.sample(status->obsolete, {{"outcome", "obsolete"}});
  }
}

}  // namespace gavel::host

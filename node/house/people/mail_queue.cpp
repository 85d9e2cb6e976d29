#include "node/house/people/mail_queue.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "common/base/plain_text.hpp"
#include "common/house/sale/proof.hpp"
#include "common/text/house/person_details.hpp"
#include "common/wire/people/notices.hpp"
#include "node/services/mistakes.hpp"

namespace gavel::mail {
namespace {

/// The clocks of two groups may differ by this much.
constexpr Duration kClockSlack = std::chrono::minutes(1);

MailDone no_such_job(std::uint64_t job) {
  return {Verdict::unknown, "there is no message " + std::to_string(job) + " in the mail queue"};
}

MailDone invalid_token_hash() { return {Verdict::invalid, "the hash of a token must have 32 bytes"}; }

std::string address_for(const JobRow& row, const people::Person& person) {
  const std::string fixed = fixed_address_in(row);
  return fixed.empty() ? person.details.email : fixed;
}

MailDone no_such_person() {
  return {Verdict::unknown, "the account has no contact details; add an e-mail address first"};
}

Duration retry_delay(std::uint32_t attempts) {
  return std::min(kLongestRetry, kFirstRetry * (1 << (std::clamp(attempts, 1U, 16U) - 1)));
}

Duration bounded_lease(Duration lease) { return std::clamp<Duration>(lease, std::chrono::seconds(1), kLongestLease); }

constexpr const char* kReplacedHouseReason =
    "another server has restored this house, and copies its backups to the same restic repository. If that server "
    "replaces this one, stop and disable gavel serve on all machines of this house. To keep this house instead, stop "
    "that server, and run this on each machine that copies with restic: "
    "gavel serve DIR --back-up --claim-repository";

/// Begins the reason of a job whose refusal may or may not concern other messages.
constexpr std::string_view kUnclearRefusal = "not accepted: ";

std::uint32_t domain_hash(const std::string& email) {
  return static_cast<std::uint32_t>(digest_of(people::email_key(email.substr(email.rfind('@') + 1))).value);
}

/// This key has the time of the person's latest message about timed wins in the sale. Like any key, it follows a merge
/// and expires.
std::string timed_wins_key(const std::string& sale) { return "wins/" + sale; }

}  // namespace

bool Queue::receives(const std::optional<people::Person>& person, Kind kind) const {
  return person && person->state != people::State::deleted && !person->details.email.empty() &&
         choices_.wants(person->id, kind);
}

bool Queue::add(WallTime now, const Request& request) {
  const auto person = records_.find(people::PersonRef{request.person, request.account});
  if (!person || !receives(person, request.kind) || request.key.size() > kMaxKey) return false;
  const WallTime happened = request.time == WallTime{} ? now : std::min(request.time, now);
  // A sale hands over all its notices when the people group first opens. An import must not mail those.
  if (request.kind < Kind::invoice && happened + kClockSlack < person->created) return false;
  if (!request.key.empty() && !jobs_.record_key(now, person->id, request.key)) return false;
  const bool held = jobs_.must_hold(request, happened);
  // Only nodes at level 4 request notices. An unverified address may be a stranger's, so it gets none about the
  // account.
  if (is_notice(request))
    return (person->email_verified || is_sale_notice(request.document)) &&
           add_for_address(now, person->id, person->details.email, request.document, held);

  const LotId lot{request.sale, request.lot, request.kind == Kind::closing ? "" : request.account};
  const auto open = job_to_join(now, person->id, request);
  if (open && !is_about_reserve(*open) && (open->priority == kHeld) == held) {
    auto lots = lots_in(*open);
    if (lot.lot.empty() || std::ranges::count(lots, lot) != 0) return true;
    if (lots.size() < kMaxLotsInMessage) {
      lots.push_back(lot);
      JobRow merged = *open;
      set_lots(merged, std::move(lots));
      jobs_.update(*open, std::move(merged));
      return true;
    }
  }
  if (jobs_.totals().waiting >= kMaxWaiting) return false;
  if (jobs_.totals().waiting == 0) pauses_.resume(now);  // An empty queue has nothing to pause.
  JobRow row{.kind = request.kind, .person = person->id, .document = request.document, .queued = now, .started = now};
  set_lots(row, lot.lot.empty() ? std::vector<LotId>() : std::vector{lot});
  row.due = lot.lot.empty() ? now : happened + kBurst;
  if (request.kind == Kind::outbid) row.due = std::max(row.due, choices_.last_outbid(person->id) + kOutbidGap);
  if (request.timed_win && !held) row.due = schedule_wins(now, person->id, request.sale, row.due);
  jobs_.add(held ? on_hold(std::move(row)) : std::move(row));
  return true;
}

std::optional<JobRow> Queue::job_to_join(WallTime now, people::PersonId person, const Request& request) const {
  if (!request.document.empty()) return {};
  if (request.kind != Kind::won || !has(level_, Feature::joined_wins)) return jobs_.unattempted(person, request.kind);
  // Neither the first win in another sale nor the summary of a live sale waits with a sale's later wins.
  std::optional<JobRow> newest;
  for (JobRow& row : jobs_.all_unattempted(person, Kind::won))
    if (request.timed_win ? std::ranges::count(lots_in(row), request.sale, &LotId::sale) != 0 : row.due <= now + kBurst)
      newest = std::move(row);
  return newest;
}

WallTime Queue::schedule_wins(WallTime now, people::PersonId person, const std::string& sale, WallTime earliest) {
  if (cluster::broken(cluster::Mistake::mail_hurries_wins)) return earliest;
  const std::string key = timed_wins_key(sale);
  const auto last = jobs_.key_time(person, key);
  const WallTime due = last ? std::max(earliest, *last + kWinGap) : earliest;
  if (!last) jobs_.record_key(now, person, key);
  jobs_.renew_key(due, person, key);
  return due;
}

bool Queue::add_outbid(WallTime now, const std::string& sale_id, const OutbidBidder& bidder, std::uint64_t accepted) {
  std::set<std::string_view> unlisted;
  for (const OutbidLot& one : bidder.lots)
    if (one.notice > accepted) unlisted.insert(one.lot);
  if (unlisted.empty()) return false;
  const auto person = records_.find(people::PersonRef{bidder.person, bidder.account});
  const WallTime happened = std::min(bidder.time, now);
  if (!person || !receives(person, Kind::outbid) || happened + kClockSlack < person->created) return false;

  // A lot waits in only one message, so a bidding war cannot grow the queue.
  std::vector<JobRow> waiting = jobs_.all_unattempted(person->id, Kind::outbid);
  const bool held = jobs_.must_hold({.kind = Kind::outbid, .sale = sale_id}, happened);
  std::erase_if(waiting, [held](const JobRow& row) { return (row.priority == kHeld) != held; });
  for (const JobRow& row : waiting) {
    for (const std::string_view listed : lot_numbers_in(row, sale_id, bidder.account)) unlisted.erase(listed);
    if (unlisted.empty()) return true;
  }
  std::vector<LotId> newest = waiting.empty() ? std::vector<LotId>() : lots_in(waiting.back());
  auto next = bidder.lots.begin();
  const auto filled = [&](JobRow row, std::vector<LotId> lots) {
    for (; !unlisted.empty() && lots.size() < kMaxLotsInMessage; ++next)
      if (unlisted.erase(next->lot) != 0) lots.push_back({sale_id, next->lot, bidder.account});
    set_lots(row, std::move(lots));
    return held ? on_hold(std::move(row)) : std::move(row);
  };
  if (!waiting.empty() && newest.size() < kMaxLotsInMessage)
    jobs_.update(waiting.back(), filled(waiting.back(), std::move(newest)));
  if (waiting.empty() && jobs_.totals().waiting == 0) pauses_.resume(now);  // An empty queue has nothing to pause.
  for (WallTime due = waiting.empty() ? choices_.last_outbid(person->id) : waiting.back().due; !unlisted.empty();) {
    due = std::max(happened + kBurst, due + kOutbidGap);
    jobs_.add(filled({.kind = Kind::outbid, .person = person->id, .queued = now, .started = now, .due = due}, {}));
  }
  return true;
}

bool Queue::add_for_address(WallTime now, people::PersonId person, const std::string& address, std::string_view notice,
                            bool held) {
  JobRow row{.kind = Kind::verify,
             .person = person,
             .document = std::string(notice),
             .queued = now,
             .started = now,
             .due = now};
  return add_fixed(std::move(row), address, held);
}

bool Queue::add_fixed(JobRow row, const std::string& address, bool held) {
  fix_address(row, address);
  // A repeat replaces the waiting message, so that the last notice to arrive describes the current state.
  for (const JobRow& other : jobs_.of_person(row.person))
    if (other.attempts == 0 && other.document == row.document && fixed_address_in(other) == address)
      jobs_.remove(other);
  if (jobs_.totals().waiting >= kMaxWaiting) return false;
  jobs_.add(held ? on_hold(std::move(row)) : std::move(row));
  return true;
}

void Queue::resend_invitation(WallTime now, const people::Person& guest, const std::string& sale) {
  JobRow row{.kind = Kind::reset,
             .person = guest.id,
             .document = std::string(kInvitationTo) + sale,
             .queued = now,
             .started = now,
             .due = now};
  add_fixed(std::move(row), guest.details.email, false);
}

void Queue::expedite_invitation(people::PersonId person) {
  if (const auto invitation = jobs_.unattempted(person, Kind::reset)) jobs_.expedite(*invitation);
}

void Queue::drop_invitation(people::PersonId person, const std::string& sale) {
  for (const JobRow& row : jobs_.of_person(person))
    if (is_invitation(row) && (sale.empty() || row.document.substr(kInvitationTo.size()) == sale)) jobs_.remove(row);
}

std::optional<JobRow> Queue::invitation_being_sent(people::PersonId person) const {
  std::optional<JobRow> latest;
  for (JobRow& row : jobs_.of_person(person))
    if (is_invitation(row) && row.state == State::sending && (!latest || row.due >= latest->due))
      latest = std::move(row);
  return latest;
}

void Queue::notice_restore(const Context& context) {
  if (has(context.level, Feature::restore_holds) && jobs_.hold_if_restored(context.slot, context.time))
    on(context.time, SetHouseReplaced{.replaced = false});
}

std::optional<Bytes> Queue::apply(const Context& context, BytesView command) {
  if (!wire::claims_to_be<Command>(command)) return {};
  // An older release does not know these as mail commands, and its refusal must be the same.
  if (!has(context.level, Feature::mail_pauses) &&
      wire::claims_to_be<std::variant<ReportMailTrouble, RenewMailLease, ReleaseMail>>(command))
    return {};
  if (!has(context.level, Feature::replaced_houses) && wire::claimed_kind(command) == SetHouseReplaced::kKind)
    return {};
  if (!has(context.level, Feature::mail_bursts) && wire::claimed_kind(command) == ReportAndTakeMail::kKind) return {};
  level_ = context.level;
  const auto decoded = wire::decode_any<Command>(command, context.level);
  if (!decoded) return wire::encode_any(Reply(Refused{"invalid mail command: " + decoded.error().message}));
  notice_restore(context);
  return wire::encode_any(std::visit([&](const auto& one) { return on(context.time, one); }, *decoded));
}

std::optional<Bytes> Queue::query(BytesView question) const {
  if (!wire::claims_to_be<Question>(question)) return {};
  const auto decoded = wire::decode_any<Question>(question);
  if (!decoded) return wire::encode_any(Answer(Refused{"invalid mail query: " + decoded.error().message}));
  return wire::encode_any(std::visit([this](const auto& one) { return on(one); }, *decoded));
}

void Queue::on_change(const Context& context, const people::Person& before, const people::Person& after) {
  notice_restore(context);
  if (after.state == people::State::deleted) {
    for (const JobRow& row : jobs_.of_person(after.id)) jobs_.remove(row);
    jobs_.move_keys(after.id, 0);
    choices_.forget(after.id);
  } else if (before.id != 0 && !before.approved && after.approved && !after.account.empty()) {
    add(context.time, {.kind = Kind::approved, .person = after.id});
  }
}

void Queue::on_merge(const Context& /*context*/, people::PersonId duplicate, people::PersonId into) {
  for (const JobRow& row : jobs_.of_person(duplicate)) {
    JobRow moved = row;
    moved.person = into;
    jobs_.update(row, std::move(moved));
  }
  jobs_.move_keys(duplicate, into);
  choices_.merge(duplicate, into);
}

Reply Queue::on(WallTime now, const QueueMail& queue) {
  if (queue.requests.size() > kMaxBatch)
    return MailDone{Verdict::invalid, "one command can queue at most " + std::to_string(kMaxBatch) + " messages"};
  std::size_t most_jobs = queue.requests.size();
  std::uint64_t last_notice = 0;
  for (const OutbidBidder& bidder : queue.outbid.bidders) {
    most_jobs += 1 + bidder.lots.size() / kMaxLotsInMessage;
    for (const OutbidLot& one : bidder.lots) last_notice = std::max(last_notice, one.notice);
  }
  if (!queue.restored_sale.empty()) jobs_.hold_sale(queue.restored_sale, queue.restored);
  if (jobs_.totals().waiting + most_jobs > kMaxWaiting)
    return MailDone{Verdict::full, "the mail queue is full; check that gavel-mail is running"};
  MailDone done;
  for (const Request& request : queue.requests) done.jobs += add(now, request) ? 1U : 0U;
  if (last_notice == 0) return done;
  const std::uint64_t accepted = jobs_.advance_series(queue.outbid.series, last_notice);
  for (const OutbidBidder& bidder : queue.outbid.bidders)
    done.jobs += add_outbid(now, queue.outbid.sale, bidder, accepted) ? 1U : 0U;
  return done;
}

Reply Queue::on(WallTime now, const TakeMail& take) {
  if (has(take.level, Feature::link_logins)) {
    const auto delivery = delivery_.find(0);
    if (take.delivers && !delivery) delivery_.insert({.since = now});
    if (!take.delivers && delivery) delivery_.remove(*delivery);
  }
  TotalsRow totals = jobs_.totals();
  totals.last_taken = now;
  jobs_.save(totals);
  TroubleRow trouble = pauses_.trouble();
  if (now < trouble.next_attempt || replaced_.find(0)) return MailTaken{{}, now};
  const auto row =
      trouble.is_paused() ? jobs_.least_attempted(now, take.level) : jobs_.most_urgent(now, level_, take.level);
  if (!row) return MailTaken{{}, now};
  if (trouble.is_paused()) {
    trouble.next_attempt = now + bounded_lease(take.lease);  // Other adapters wait for the result.
    pauses_.save(trouble);
  }
  // In a backlog, a message goes out later than it was due. The gap to the next one begins now.
  if (row->kind == Kind::won && has(level_, Feature::joined_wins))
    for (const LotId& lot : lots_in(*row)) jobs_.renew_key(now, row->person, timed_wins_key(lot.sale));
  JobRow taken = *row;
  taken.state = State::sending;
  ++taken.attempts;
  taken.due = now + bounded_lease(take.lease);
  if (cluster::broken(cluster::Mistake::mail_leaves_when_taken))
    jobs_.remove(*row);
  else
    jobs_.update(*row, taken);
  return MailTaken{job_from(taken), now};
}

Reply Queue::on(WallTime now, const AddUnsubscribeLink& link) {
  const auto row = jobs_.find(link.job);
  if (!row) return no_such_job(link.job);
  if (link.hash.size() != kTokenHashBytes) return invalid_token_hash();
  choices_.add_link(now, link.hash, row->person, row->kind);
  return MailDone{};
}

Reply Queue::on(WallTime now, const ReportMail& report) {
  const auto row = jobs_.find(report.job);
  if (!row) return no_such_job(report.job);
  if (TroubleRow trouble = pauses_.trouble(); trouble.is_paused() && report.outcome == Outcome::obsolete) {
    trouble.next_attempt = now;  // The server was not asked, so another job tests it.
    pauses_.save(trouble);
  } else if (trouble.is_paused() || report.outcome == Outcome::sent) {
    // The account was not the obstacle this time. If it still is one, the next attempt pauses the sender again.
    pauses_.resume(now);
  }
  if (report.outcome == Outcome::sent || report.outcome == Outcome::obsolete) {
    jobs_.remove(*row);
    TotalsRow totals = jobs_.totals();
    ++(report.outcome == Outcome::sent ? totals.sent : totals.obsolete);
    jobs_.save(totals);
    if (report.outcome == Outcome::sent && row->kind == Kind::outbid) choices_.record_outbid(row->person, now);
    return MailDone{.jobs = 1};
  }
  if (row->state != State::sending || row->attempts != report.attempt) return MailDone{};
  record_failure(now, *row, report.outcome, checked_reason(report.reason));
  return MailDone{.jobs = 1};
}

Reply Queue::on(WallTime now, const ReportAndTakeMail& both) {
  if (both.hash.size() != kTokenHashBytes) return invalid_token_hash();
  on(now, both.report);  // Staff may have discarded that job, which does not concern the next one.
  auto taken = std::get<MailTaken>(on(now, both.take));
  const auto row = taken.job ? jobs_.find(taken.job->id) : std::nullopt;
  if (!row) return taken;
  if (is_optional(row->kind)) choices_.add_link(now, both.hash, row->person, row->kind);
  taken.fingerprint = recipient_of(*row).transform(fingerprint_of).value_or(0);
  return taken;
}

Reply Queue::on(WallTime now, const ReportMailTrouble& report) {
  const auto row = jobs_.find(report.job);
  if (!row) return no_such_job(report.job);
  if (row->state != State::sending || row->attempts != report.attempt) return MailDone{};
  TroubleRow trouble = pauses_.trouble();
  bool pauses = report.certain || trouble.is_paused();
  // Only a job's first refusal is evidence. Otherwise the retries of two bad addresses would pause the sender whenever
  // it has nothing else to send.
  if (!pauses && !row->reason.starts_with(kUnclearRefusal)) {
    const std::uint32_t domain = domain_hash(records_.find(row->person).value_or(people::Person{}).details.email);
    pauses = trouble.person != 0 && trouble.person != row->person && trouble.domain != domain;
    trouble.person = row->person;
    trouble.domain = domain;
  }
  const std::string reason = std::string(report.certain ? "" : kUnclearRefusal) + checked_reason(report.reason);
  if (pauses) {
    if (trouble.failures++ == 0) trouble.since = now;
    trouble.next_attempt =
        now + std::min(retry_delay(trouble.failures), report.certain ? kLongestRetry : kLongestDoubtfulPause);
    trouble.reason = checked_reason(report.reason);
    JobRow kept = *row;
    kept.state = State::retrying;
    kept.due = report.certain ? now : now + retry_delay(row->attempts);
    kept.reason = reason;
    jobs_.update(*row, std::move(kept));
  } else {
    record_failure(now, *row, Outcome::deferred, reason);
  }
  pauses_.save(trouble);
  return MailDone{.jobs = 1};
}

Reply Queue::on(WallTime now, const RenewMailLease& renew) {
  const auto row = jobs_.find(renew.job);
  if (!row || row->state != State::sending || row->attempts != renew.attempt) return MailDone{};
  JobRow renewed = *row;
  renewed.due = now + bounded_lease(renew.lease);
  jobs_.update(*row, std::move(renewed));
  TotalsRow totals = jobs_.totals();
  totals.last_taken = now;  // The adapter is running, although it takes no job.
  jobs_.save(totals);
  return MailDone{.jobs = 1};
}

std::string Queue::checked_reason(const std::string& reason) const {
  return is_plain_text(reason, 1, max_reason(level_)) ? reason : "no reason was given";
}

void Queue::record_failure(WallTime now, const JobRow& row, Outcome outcome, const std::string& reason) {
  JobRow after = row;
  after.reason = reason;
  const bool permanent =
      outcome == Outcome::rejected || now >= row.started + kRetryFor + pauses_.paused_between(row.started, now);
  after.state = permanent ? State::failed : State::retrying;
  after.due = permanent ? WallTime{} : now + retry_delay(row.attempts);
  if (permanent && jobs_.totals().failed >= kMaxFailed)
    for (const JobRow& oldest : jobs_.page(0, true, 1)) jobs_.remove(oldest);
  jobs_.update(row, std::move(after));
}

Reply Queue::on(WallTime now, const RetryMail& retry) {
  std::vector<JobRow> rows;
  if (retry.job == 0)
    rows = jobs_.page(0, false, kMaxWaiting + kMaxFailed);
  else if (auto row = jobs_.find(retry.job))
    rows.push_back(*std::move(row));
  else
    return no_such_job(retry.job);
  if (TroubleRow trouble = pauses_.trouble(); trouble.is_paused()) {
    trouble.next_attempt = now;
    pauses_.save(trouble);
  }
  MailDone done;
  for (const JobRow& row : rows) {
    if (row.state != State::failed && row.state != State::retrying) continue;
    JobRow again = row;
    if (row.state == State::failed) again.started = now;
    again.state = State::retrying;
    again.due = now;
    jobs_.update(row, std::move(again));
    ++done.jobs;
  }
  return done;
}

Reply Queue::on(WallTime /*now*/, const DiscardMail& discard) {
  std::vector<JobRow> rows;
  if (discard.job == 0)
    rows = jobs_.page(0, true, kMaxFailed);
  else if (auto row = jobs_.find(discard.job))
    rows.push_back(*std::move(row));
  else
    return no_such_job(discard.job);
  for (const JobRow& row : rows) jobs_.remove(row);
  return MailDone{.jobs = rows.size()};
}

Reply Queue::on(WallTime now, const ReleaseMail& release) {
  return MailDone{.jobs = jobs_.release(now, release.discard)};
}

Reply Queue::on(WallTime now, const SetHouseReplaced& set) {
  const auto row = replaced_.find(0);
  if (set.replaced && !row) replaced_.insert({.since = now});
  if (!set.replaced && row) replaced_.remove(*row);
  return MailDone{};
}

Reply Queue::on(WallTime /*now*/, const SetMailPreferences& set) {
  const auto person = records_.of_account(set.account);
  if (!person) return no_such_person();
  if (const auto required = std::ranges::find_if_not(set.off, is_optional); required != set.off.end())
    return MailDone{Verdict::invalid, "messages of the kind " + std::string(words_for(*required)) + " are always sent"};
  if (set.on.size() + set.off.size() > 2 * kKindNames.size())
    return MailDone{Verdict::invalid, "the request lists too many kinds; list each kind once"};
  for (const Kind kind : set.on) choices_.choose(person->id, kind, true);
  for (const Kind kind : set.off) choices_.choose(person->id, kind, false);
  return choices_.preferences_of(person->id);
}

Reply Queue::on(WallTime now, const Unsubscribe& unsubscribe) {
  const auto link = choices_.find_link(now, sale::hash_of(unsubscribe.token));
  if (!link) return MailDone{Verdict::unknown, "the link is invalid or has expired; sign in to change your settings"};
  for (const Kind kind : choices_.preferences_of(link->person).on)
    if (unsubscribe.all || kind == link->kind) choices_.choose(link->person, kind, false);
  return choices_.preferences_of(link->person);
}

Answer Queue::on(const AskMailStatus& /*ask*/) const {
  MailStatus status = jobs_.status();
  if (status.waiting != 0) status.next_due = std::max(status.next_due, pauses_.trouble().next_attempt);
  // An adapter keeps asking while a job is due, and each request adds a log entry.
  if (const auto replaced = replaced_.find(0); replaced && status.waiting != 0)
    status.next_due = replaced->since + std::chrono::years(100);
  return status;
}

Answer Queue::on(const AskMailPause& /*ask*/) const {
  if (const auto replaced = replaced_.find(0))
    return MailPause{.paused = true, .since = replaced->since, .reason = kReplacedHouseReason, .held = jobs_.held()};
  const TroubleRow trouble = pauses_.trouble();
  if (!trouble.is_paused() || jobs_.totals().waiting == 0) return MailPause{.held = jobs_.held()};
  return MailPause{true, trouble.since, std::max(trouble.next_attempt, jobs_.status().next_due), trouble.reason,
                   jobs_.held()};
}

Answer Queue::on(const AskMailJobs& ask) const {
  auto rows = jobs_.page(ask.after, ask.only_failed, kMaxBatch + 1);
  MailJobs page{.more = rows.size() > kMaxBatch};
  if (page.more) rows.pop_back();
  for (const JobRow& row : rows)
    page.jobs.push_back(
        {job_from(row), address_for(row, records_.find(row.person).value_or(people::Person{})), row.reason});
  return page;
}

Answer Queue::on(const AskMailPreferences& ask) const {
  const auto person = records_.of_account(ask.account);
  if (!person) return no_such_person();
  return choices_.preferences_of(person->id);
}

Answer Queue::on(const AskMailRecipient& ask) const {
  const auto row = jobs_.find(ask.job);
  if (!row) return MailRecipient{};
  MailRecipient found{recipient_of(*row)};
  if (!ask.reads_ahead) return found;
  for (const JobRow& next : jobs_.next_due(row->priority)) {
    if (auto recipient = recipient_of(next)) found.next_recipients.push_back(*std::move(recipient));
    if (found.next_lots.size() < kMaxBatch) found.next_lots.append_range(lots_in(next));
  }
  return found;
}

std::optional<Recipient> Queue::recipient_of(const JobRow& row) const {
  const auto person = records_.find(row.person);
  if (!person || (fixed_address_in(row).empty() && !receives(person, row.kind))) return {};
  const people::Details& details = person->details;
  return Recipient{person->id, address_for(row, *person), details.name.empty() ? details.company : details.name,
                   details.language, person->account};
}

}  // namespace gavel::mail

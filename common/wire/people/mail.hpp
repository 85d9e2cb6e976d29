// The mail queue of the people group. A job holds only its kind and IDs. gavel-mail takes a due job, fetches what the
// message shows, sends it and reports the result.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "common/base/bytes.hpp"
#include "common/base/digest.hpp"
#include "common/base/features.hpp"
#include "common/base/time.hpp"
#include "common/wire/codec.hpp"

namespace gavel::mail {

/// The most requests in one QueueMail, and the most jobs in one MailJobs.
inline constexpr std::size_t kMaxBatch = 150;
/// Limits in bytes.
inline constexpr std::size_t kMaxKey = 128;
constexpr std::size_t max_reason(Level level) { return has(level, Feature::mail_pauses) ? 4000 : 300; }
inline constexpr std::size_t kTokenHashBytes = 32;

enum class Kind : std::uint8_t {
  verify = 0,
  reset = 1,
  approved = 2,
  outbid = 3,
  closing = 4,
  won = 5,
  withdrawn = 6,
  offered = 7,
  invoice = 8,
  credit_note = 9,
  reminder = 10,
  settlement = 11
};
constexpr bool is_known(Kind kind) { return kind <= Kind::settlement; }
/// These also name the templates.
inline constexpr std::array<std::string_view, 12> kKindNames{"verify",  "reset",       "approved",  "outbid",
                                                             "closing", "won",         "withdrawn", "offered",
                                                             "invoice", "credit_note", "reminder",  "settlement"};
constexpr std::string_view words_for(Kind kind) { return kKindNames[static_cast<std::size_t>(kind)]; }
/// Whether a person can turn these messages off. Messages about the account and documents are always sent.
constexpr bool is_optional(Kind kind) { return kind >= Kind::approved && kind <= Kind::offered; }

/// Asks for one message. A request for a person who has no address, or who turned its kind off, has no effect.
struct Request {
  /// A second request with the same key for the same person has no effect for seven days. Empty: no such check.
  std::string key = {};
  Kind kind = Kind::verify;
  std::uint64_t person = 0;
  std::string account = {};  ///< The name in the sale. It identifies the person if `person` is 0.
  std::string sale = {};
  std::string lot = {};
  std::string document = {};  ///< The ID of a document in the ledger.
  WallTime time = {};         ///< When the event happened. 0: now.
  bool timed_win = false;     ///< The lot was not sold live, so the message may wait for the buyer's next wins.
  GAVEL_FIELDS(key, kind, person, account, sale, lot, document, time, timed_win);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::joined_wins) ? 9 : 8; }
  bool operator==(const Request&) const = default;
};

struct OutbidLot {
  std::string lot = {};
  std::uint64_t notice = 0;  ///< The number of the bidder's latest notice about the lot.
  GAVEL_FIELDS(lot, notice);
  bool operator==(const OutbidLot&) const = default;
};
/// `person` and `account` are as in Request.
struct OutbidBidder {
  std::uint64_t person = 0;
  std::string account = {};
  WallTime time = {};  ///< Of the latest notice.
  std::vector<OutbidLot> lots = {};
  GAVEL_FIELDS(person, account, time, lots);
  bool operator==(const OutbidBidder&) const = default;
};
/// Consecutive outbid notices of a sale, joined for each bidder. The queue remembers the highest number in each series,
/// and ignores repeated notices up to that number.
struct OutbidNotices {
  std::string series = {};
  std::string sale = {};
  std::vector<OutbidBidder> bidders = {};
  GAVEL_FIELDS(series, sale, bidders);
  bool operator==(const OutbidNotices&) const = default;
};

struct LotId {
  std::string sale = {};
  std::string lot = {};
  /// The bidder's name in that sale. Empty if the job is not about a bidder.
  std::string bidder = {};
  GAVEL_FIELDS(sale, lot, bidder);
  bool operator==(const LotId&) const = default;
};

enum class State : std::uint8_t { queued = 0, sending = 1, retrying = 2, failed = 3 };
constexpr bool is_known(State state) { return state <= State::failed; }
constexpr std::string_view words_for(State state) {
  constexpr std::array<std::string_view, 4> kWords{"queued", "sending", "retrying", "failed"};
  return kWords[static_cast<std::size_t>(state)];
}

/// One message. Its lots do not change after its first attempt.
struct Job {
  std::uint64_t id = 0;
  Kind kind = Kind::verify;
  std::uint64_t person = 0;
  std::vector<LotId> lots = {};
  std::string document = {};
  WallTime queued = {};  ///< With `id`, this makes the Message-ID.
  State state = State::queued;
  std::uint32_t attempts = 0;
  WallTime due = {};  ///< When it can next be taken.
  GAVEL_FIELDS(id, kind, person, lots, document, queued, state, attempts, due);
};

/// What the adapter needs to know of a person. It is read when a job is taken, and is not part of the job.
struct Recipient {
  std::uint64_t person = 0;
  std::string email = {};
  std::string name = {};
  std::string language = {};  ///< Such as "de". Empty: the default.
  std::string account = {};
  GAVEL_FIELDS(person, email, name, language, account);
  bool operator==(const Recipient&) const = default;
};
inline std::uint64_t fingerprint_of(const Recipient& recipient) { return digest_of(wire::encode(recipient)).value; }
inline std::string shown(const Recipient& /*recipient*/) { return "(private)"; }

// Commands. The reply is MailDone unless stated otherwise.

/// Sent by outboxes. If the queue is full, nothing is added and the verdict is `full`.
struct QueueMail {
  static constexpr std::uint64_t kKind = 6700;
  static constexpr Level kSince = 3;
  std::vector<Request> requests = {};
  OutbidNotices outbid = {};
  /// Set by a sale that was restored from a backup. The first command with a new time holds that sale's messages.
  std::string restored_sale = {};
  WallTime restored = {};
  GAVEL_FIELDS(requests, outbid, restored_sale, restored);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::restore_holds) ? 4 : 1; }
};
/// Takes the most urgent job that is due. It is due again after `lease` unless it is reported. The reply is MailTaken.
struct TakeMail {
  static constexpr std::uint64_t kKind = 6701;
  static constexpr Level kSince = 3;
  Duration lease = {};
  /// The adapter's feature level. It gets no newer kind of message, because it has no template for one.
  Level level = 0;
  bool delivers = false;  ///< Its messages reach their readers, so that the site can offer login links.
  GAVEL_FIELDS(lease, level, delivers);
  static constexpr std::size_t fields_at(Level at) { return has(at, Feature::mailer_levels) ? 3 : 1; }
};
/// Stores the hash (sale::hash_of) of the token in a job's unsubscribe link.
struct AddUnsubscribeLink {
  static constexpr std::uint64_t kKind = 6702;
  static constexpr Level kSince = 3;
  std::uint64_t job = 0;
  Bytes hash = {};
  GAVEL_FIELDS(job, hash);
};
enum class Outcome : std::uint8_t {
  sent = 0,
  obsolete = 1,  ///< The message is no longer true, for example because the bidder leads again.
  deferred = 2,  ///< A temporary failure.
  rejected = 3   ///< A permanent failure.
};
constexpr bool is_known(Outcome outcome) { return outcome <= Outcome::rejected; }
struct ReportMail {
  static constexpr std::uint64_t kKind = 6703;
  static constexpr Level kSince = 3;
  std::uint64_t job = 0;
  std::uint32_t attempt = 0;  ///< A failure of an earlier attempt is ignored.
  Outcome outcome = Outcome::sent;
  std::string reason = {};
  GAVEL_FIELDS(job, attempt, outcome, reason);
};
/// Does the work of ReportMail, TakeMail and AddUnsubscribeLink for a backlog. The reply is MailTaken.
struct ReportAndTakeMail {
  static constexpr std::uint64_t kKind = 6962;
  static constexpr Level kSince = level_of(Feature::mail_bursts);
  ReportMail report = {};
  TakeMail take = {};
  Bytes hash = {};  ///< For the unsubscribe link of the new job, if its kind is optional.
  GAVEL_FIELDS(report, take, hash);
};
/// Reports a failure that may concern every message. The job stays in the queue.
struct ReportMailTrouble {
  static constexpr std::uint64_t kKind = 6950;
  static constexpr Level kSince = level_of(Feature::mail_pauses);
  std::uint64_t job = 0;
  std::uint32_t attempt = 0;
  /// The account or the server is at fault, so the sender pauses. Otherwise it pauses only if other domains fail too.
  bool certain = false;
  std::string reason = {};  ///< It appears in health findings and logs, so it must not name the recipient.
  GAVEL_FIELDS(job, attempt, certain, reason);
};
/// Renews the lease of a job while its adapter waits for a slow server. It has no effect on any other attempt.
struct RenewMailLease {
  static constexpr std::uint64_t kKind = 6951;
  static constexpr Level kSince = level_of(Feature::mail_pauses);
  std::uint64_t job = 0;
  std::uint32_t attempt = 0;
  Duration lease = {};
  GAVEL_FIELDS(job, attempt, lease);
};
/// Makes a failed or waiting job due now. Job 0 means all of them.
struct RetryMail {
  static constexpr std::uint64_t kKind = 6704;
  static constexpr Level kSince = 3;
  std::uint64_t job = 0;
  GAVEL_FIELDS(job);
};
/// Removes a job. Job 0 means all failed jobs.
struct DiscardMail {
  static constexpr std::uint64_t kKind = 6705;
  static constexpr Level kSince = 3;
  std::uint64_t job = 0;
  GAVEL_FIELDS(job);
};
/// Ends the hold that a restore has put on messages about sales and documents.
struct ReleaseMail {
  static constexpr std::uint64_t kKind = 6960;
  static constexpr Level kSince = level_of(Feature::restore_holds);
  bool discard = false;  ///< Removes the held messages instead of sending them.
  GAVEL_FIELDS(discard);
};
/// Holds all mail, because a restored copy of the house has replaced it, or ends that hold. A restore ends it too.
struct SetHouseReplaced {
  static constexpr std::uint64_t kKind = 6961;
  static constexpr Level kSince = level_of(Feature::replaced_houses);
  bool replaced = false;
  GAVEL_FIELDS(replaced);
};
/// Turns optional kinds on and off for the person who has this account. The reply is MailPreferences.
struct SetMailPreferences {
  static constexpr std::uint64_t kKind = 6706;
  static constexpr Level kSince = 3;
  std::string account = {};
  std::vector<Kind> on = {};
  std::vector<Kind> off = {};
  GAVEL_FIELDS(account, on, off);
};
/// Turns off the kind of the message that had this link, or all optional kinds. It needs no login, and may be repeated.
/// The reply is MailPreferences.
struct Unsubscribe {
  static constexpr std::uint64_t kKind = 6707;
  static constexpr Level kSince = 3;
  std::string token = {};  ///< As it is in the link.
  bool all = false;
  GAVEL_FIELDS(token, all);
};

// Questions.

/// The answer is MailStatus.
struct AskMailStatus {
  static constexpr std::uint64_t kKind = 6720;
  static constexpr Level kSince = 3;
  GAVEL_FIELDS();
};
/// The answer is MailPause.
struct AskMailPause {
  static constexpr std::uint64_t kKind = 6952;
  static constexpr Level kSince = level_of(Feature::mail_pauses);
  GAVEL_FIELDS();
};
/// The answer is MailJobs, in the order of their IDs.
struct AskMailJobs {
  static constexpr std::uint64_t kKind = 6721;
  static constexpr Level kSince = 3;
  std::uint64_t after = 0;
  bool only_failed = false;
  GAVEL_FIELDS(after, only_failed);
};
/// The answer is MailPreferences, or MailDone with the verdict `unknown`.
struct AskMailPreferences {
  static constexpr std::uint64_t kKind = 6722;
  static constexpr Level kSince = 3;
  std::string account = {};
  GAVEL_FIELDS(account);
};
/// The answer is MailRecipient. This is a question so that no address becomes part of a stored reply.
struct AskMailRecipient {
  static constexpr std::uint64_t kKind = 6723;
  static constexpr Level kSince = 3;
  std::uint64_t job = 0;
  bool reads_ahead = false;
  GAVEL_FIELDS(job, reads_ahead);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::mail_bursts) ? 2 : 1; }
};
/// The answer is LoginLinks.
struct AskLoginLinks {
  static constexpr std::uint64_t kKind = 6724;
  static constexpr Level kSince = level_of(Feature::link_logins);
  GAVEL_FIELDS();
};

// Replies and answers.

/// The message could not be decoded.
struct Refused {
  static constexpr std::uint64_t kKind = 6746;
  static constexpr Level kSince = 3;
  std::string message = {};
  GAVEL_FIELDS(message);
};
enum class Verdict : std::uint8_t { ok = 0, unknown = 1, invalid = 2, full = 3 };
constexpr bool is_known(Verdict verdict) { return verdict <= Verdict::full; }
/// Both a reply and an answer.
struct MailDone {
  static constexpr std::uint64_t kKind = 6740;
  static constexpr Level kSince = 3;
  Verdict verdict = Verdict::ok;
  std::string message = {};
  std::uint64_t jobs = 0;  ///< How many jobs the command added or changed.
  GAVEL_FIELDS(verdict, message, jobs);
};
struct MailTaken {
  static constexpr std::uint64_t kKind = 6741;
  static constexpr Level kSince = 3;
  std::optional<Job> job = {};
  WallTime now = {};  ///< The group's time.
  /// After ReportAndTakeMail: fingerprint_of() the job's recipient, or 0. It shows whether one that was read ahead is
  /// still right.
  std::uint64_t fingerprint = 0;
  GAVEL_FIELDS(job, now, fingerprint);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::mail_bursts) ? 3 : 2; }
};
/// Both a reply and an answer.
struct MailPreferences {
  static constexpr std::uint64_t kKind = 6742;
  static constexpr Level kSince = 3;
  std::vector<Kind> on = {};
  std::vector<Kind> off = {};
  GAVEL_FIELDS(on, off);
};
struct MailStatus {
  static constexpr std::uint64_t kKind = 6743;
  static constexpr Level kSince = 3;
  std::uint64_t waiting = 0;  ///< Jobs that are neither done nor failed.
  std::uint64_t failed = 0;
  std::uint64_t sent = 0;      ///< Since the group was created.
  std::uint64_t obsolete = 0;  ///< Since the group was created.
  WallTime oldest = {};        ///< When the oldest waiting job was queued. 0: none waits.
  WallTime next_due = {};      ///< 0: no job waits.
  WallTime last_taken = {};    ///< When an adapter last asked for a job. 0: never.
  GAVEL_FIELDS(waiting, failed, sent, obsolete, oldest, next_due, last_taken);
};
struct MailPause {
  static constexpr std::uint64_t kKind = 6953;
  static constexpr Level kSince = level_of(Feature::mail_pauses);
  bool paused = false;
  WallTime since = {};
  WallTime next_attempt = {};  ///< 0 if the pause lasts until SetHouseReplaced ends it.
  std::string reason = {};     ///< With the server's whole response.
  std::uint64_t held = 0;      ///< Jobs that wait for ReleaseMail. MailStatus does not count them.
  GAVEL_FIELDS(paused, since, next_attempt, reason, held);

  bool is_house_replaced() const { return paused && next_attempt == WallTime{}; }
};
struct ListedJob {
  Job job = {};
  std::string email = {};
  std::string reason = {};  ///< Why the last attempt failed. A server's response may quote the address.
  GAVEL_FIELDS(job, email, reason);
};
inline std::string shown(const ListedJob& /*job*/) { return "(private)"; }
struct MailJobs {
  static constexpr std::uint64_t kKind = 6744;
  static constexpr Level kSince = 3;
  std::vector<ListedJob> jobs = {};
  bool more = false;
  GAVEL_FIELDS(jobs, more);
};
struct MailRecipient {
  static constexpr std::uint64_t kKind = 6745;
  static constexpr Level kSince = 3;
  /// Absent if the job is gone, or if its person has no address or has turned its kind off.
  std::optional<Recipient> recipient = {};
  /// With `reads_ahead`: the recipients and the lots of some jobs that are due next.
  std::vector<Recipient> next_recipients = {};
  std::vector<LotId> next_lots = {};
  GAVEL_FIELDS(recipient, next_recipients, next_lots);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::mail_bursts) ? 3 : 1; }
};
struct LoginLinks {
  static constexpr std::uint64_t kKind = 6747;
  static constexpr Level kSince = level_of(Feature::link_logins);
  bool offered = false;  ///< TakeMail::delivers of the last adapter that stated its level.
  GAVEL_FIELDS(offered);
};

using Command =
    std::variant<QueueMail, TakeMail, AddUnsubscribeLink, ReportMail, RetryMail, DiscardMail, SetMailPreferences,
                 Unsubscribe, ReportMailTrouble, RenewMailLease, ReleaseMail, SetHouseReplaced, ReportAndTakeMail>;
using Reply = std::variant<Refused, MailDone, MailTaken, MailPreferences>;
using Question =
    std::variant<AskMailStatus, AskMailJobs, AskMailPreferences, AskMailRecipient, AskMailPause, AskLoginLinks>;
using Answer =
    std::variant<Refused, MailDone, MailPreferences, MailStatus, MailJobs, MailRecipient, MailPause, LoginLinks>;

}  // namespace gavel::mail

GAVEL_CODECS(extern, gavel::mail::Command);
GAVEL_CODECS(extern, gavel::mail::Reply);
GAVEL_CODECS(extern, gavel::mail::Question);
GAVEL_CODECS(extern, gavel::mail::Answer);

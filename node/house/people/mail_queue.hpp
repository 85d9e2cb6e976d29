// The mail queue, as a part of the people service. A job leaves it only when an adapter reports that it was sent or is
// obsolete, when staff discard it, or when its person is deleted.
#pragma once

#include <cstdint>
#include <optional>

#include "common/wire/people/mail.hpp"
#include "node/house/people/mail_choices.hpp"
#include "node/house/people/mail_jobs.hpp"
#include "node/house/people/mail_pauses.hpp"
#include "node/house/people/part.hpp"
#include "node/house/people/records.hpp"

namespace gavel::mail {

/// A message about lots waits this long after its first event, so that a burst becomes one message.
inline constexpr Duration kBurst = std::chrono::seconds(3);
/// The minimum time between two outbid messages to one person.
inline constexpr Duration kOutbidGap = std::chrono::seconds(30);
/// The minimum time between two messages about one person's timed wins in one sale.
inline constexpr Duration kWinGap = std::chrono::minutes(10);
/// The delay after a temporary failure doubles from the first value up to the second.
inline constexpr Duration kFirstRetry = std::chrono::seconds(2);
inline constexpr Duration kLongestRetry = std::chrono::minutes(5);
/// A pause that only refused recipients caused may be a coincidence, so it is tested more often.
inline constexpr Duration kLongestDoubtfulPause = std::chrono::seconds(30);
/// After this long, not counting pauses, a temporary failure counts as permanent.
inline constexpr Duration kRetryFor = std::chrono::hours(72);
inline constexpr Duration kLongestLease = std::chrono::hours(1);
inline constexpr std::size_t kMaxLotsInMessage = 50;
inline constexpr std::size_t kMaxWaiting = 100'000;
/// Beyond this number, a new failure removes the oldest one.
inline constexpr std::size_t kMaxFailed = 10'000;

/// The table has its one row while the adapters deliver mail (TakeMail::delivers).
struct DeliveryRow {
  static constexpr std::string_view kTable = "mail_delivery";
  static constexpr Level kTableLevel = level_of(Feature::link_logins);
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 1;
  std::uint64_t id = 0;
  WallTime since = {};
  GAVEL_FIELDS(id, since);
};

/// The table has its one row while all mail is held (SetHouseReplaced).
struct ReplacedHouseRow {
  static constexpr std::string_view kTable = "mail_replaced_house";
  static constexpr Level kTableLevel = level_of(Feature::replaced_houses);
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 1;
  std::uint64_t id = 0;
  WallTime since = {};
  GAVEL_FIELDS(id, since);
};

class Queue final : public people::Part {
 public:
  Queue(SQLite::Database& database, shop::RowSum& sum, people::Records& records)
      : records_(records),
        jobs_(database, sum),
        choices_(database, sum),
        pauses_(database, sum),
        delivery_(database, sum),
        replaced_(database, sum) {}

  /// Adds a job, or merges the request into a job that has not been attempted. Returns false if it did neither.
  bool add(WallTime now, const Request& request);
  /// Adds a verification link, or the security notice of that name, for an address that need not be the person's own.
  bool add_for_address(WallTime now, people::PersonId person, const std::string& address, std::string_view notice = {},
                       bool held = false);
  /// Adds an invitation that a visitor has caused. Only such an invitation has a fixed address.
  void resend_invitation(WallTime now, const people::Person& guest, const std::string& sale);
  /// Moves the invitation that was just added ahead of outbid messages.
  void expedite_invitation(people::PersonId person);
  /// Removes the person's invitations to this sale, or to all sales.
  void drop_invitation(people::PersonId person, const std::string& sale = {});
  /// The person's invitation that an adapter has taken last, if it is still being sent.
  std::optional<JobRow> invitation_being_sent(people::PersonId person) const;
  MailPreferences preferences_of(people::PersonId person) const { return choices_.preferences_of(person); }

  std::optional<Bytes> apply(const Context& context, BytesView command) override;
  std::optional<Bytes> query(BytesView question) const override;
  void on_change(const Context& context, const people::Person& before, const people::Person& after) override;
  void on_merge(const Context& context, people::PersonId duplicate, people::PersonId into) override;
  std::uint64_t count() const override {
    return jobs_.count() + choices_.count() + pauses_.count() + delivery_.count() + replaced_.count();
  }

 private:
  Reply on(WallTime now, const QueueMail& queue);
  Reply on(WallTime now, const TakeMail& take);
  Reply on(WallTime now, const AddUnsubscribeLink& link);
  Reply on(WallTime now, const ReportMail& report);
  Reply on(WallTime now, const ReportAndTakeMail& both);
  Reply on(WallTime now, const ReportMailTrouble& report);
  Reply on(WallTime now, const RenewMailLease& renew);
  Reply on(WallTime now, const RetryMail& retry);
  Reply on(WallTime now, const DiscardMail& discard);
  Reply on(WallTime now, const ReleaseMail& release);
  Reply on(WallTime now, const SetHouseReplaced& set);
  Reply on(WallTime now, const SetMailPreferences& set);
  Reply on(WallTime now, const Unsubscribe& unsubscribe);

  Answer on(const AskMailStatus& ask) const;
  Answer on(const AskMailPause& ask) const;
  Answer on(const AskMailJobs& ask) const;
  Answer on(const AskMailPreferences& ask) const;
  Answer on(const AskMailRecipient& ask) const;
  Answer on(const AskLoginLinks& /*ask*/) const { return LoginLinks{delivery_.find(0).has_value()}; }

  /// A restored house holds only the mail that the backup may have outdated, even if its original was replaced.
  void notice_restore(const Context& context);
  /// The waiting job to which the request's lot can be added.
  std::optional<JobRow> job_to_join(WallTime now, people::PersonId person, const Request& request) const;
  /// Returns the first time from `earliest` on that keeps kWinGap, and reserves it.
  WallTime schedule_wins(WallTime now, people::PersonId person, const std::string& sale, WallTime earliest);
  /// Adds the bidder's notices after the number `accepted`. Returns false if there is nothing to send.
  bool add_outbid(WallTime now, const std::string& sale_id, const OutbidBidder& bidder, std::uint64_t accepted);
  /// Adds a job for a fixed address, which replaces an equal one that has not been attempted.
  bool add_fixed(JobRow row, const std::string& address, bool held);
  bool receives(const std::optional<people::Person>& person, Kind kind) const;
  std::optional<Recipient> recipient_of(const JobRow& row) const;
  void record_failure(WallTime now, const JobRow& row, Outcome outcome, const std::string& reason);
  std::string checked_reason(const std::string& reason) const;

  people::Records& records_;
  JobTable jobs_;
  Choices choices_;
  Pauses pauses_;
  shop::Table<DeliveryRow> delivery_;
  shop::Table<ReplacedHouseRow> replaced_;
  Level level_ = kFirstLevel;  ///< Of the command that is being applied.
};

}  // namespace gavel::mail

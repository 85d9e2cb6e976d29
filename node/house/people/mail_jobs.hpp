// The tables of the mail queue: its jobs, their totals, and the keys of recent requests.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/wire/people/mail.hpp"
#include "node/services/sql/table.hpp"

namespace gavel::mail {

/// Jobs are taken in the order of their priority, so that a thousand invoices do not delay a password reset.
/// Links share the first priority with outbid messages. From feature level 7, they are taken before those.
inline constexpr std::uint8_t kPriorities = 3;
/// The priority of a job that waits for staff after a restore. No adapter takes it.
inline constexpr std::uint8_t kHeld = kPriorities + 1;

/// The notice that the owner of a verified address gets instead of another account's verification link.
inline constexpr std::string_view kExistingAccount = "existing_account";

struct JobRow {
  static constexpr std::string_view kTable = "mail_jobs";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 1;
  std::uint64_t id = 0;
  Kind kind = Kind::verify;
  std::uint64_t person = 0;
  shop::Blob lots = {};  ///< An encoded list of LotId, and the address if it is fixed.
  std::string document = {};
  WallTime queued = {};
  WallTime started = {};  ///< When it was queued, or when staff last retried it.
  State state = State::queued;
  std::uint8_t priority = 0;  ///< 0 is the most urgent. A failed job has kPriorities.
  std::uint32_t attempts = 0;
  WallTime due = {};
  std::string reason = {};
  GAVEL_FIELDS(id, kind, person, lots, document, queued, started, state, priority, attempts, due, reason);
};

struct TotalsRow {
  static constexpr std::string_view kTable = "mail_totals";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 1;
  std::uint64_t id = 0;  ///< The table has at most one row.
  std::uint64_t last_job = 0;
  std::uint64_t waiting = 0;
  std::uint64_t failed = 0;
  std::uint64_t sent = 0;
  std::uint64_t obsolete = 0;
  WallTime last_taken = {};
  GAVEL_FIELDS(id, last_job, waiting, failed, sent, obsolete, last_taken);
};

struct KeyRow {
  static constexpr std::string_view kTable = "mail_keys";
  static constexpr std::size_t kKeys = 2;
  static constexpr std::size_t kFixed = 2;
  std::uint64_t person = 0;
  std::string request = {};
  WallTime expires = {};
  GAVEL_FIELDS(person, request, expires);
};

/// The highest outbid notice that the queue has accepted from a sale.
struct SeriesRow {
  static constexpr std::string_view kTable = "mail_series";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 1;
  std::string series = {};
  std::uint64_t notice = 0;
  GAVEL_FIELDS(series, notice);
};

struct HoldRow {
  static constexpr std::string_view kTable = "mail_hold";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 1;
  std::uint64_t id = 0;         ///< The table has at most one row.
  std::uint64_t log_index = 0;  ///< A recent one. A restore shows as a jump from it.
  WallTime since = {};          ///< When the group noticed its restore. 0 after the release.
  GAVEL_FIELDS(id, log_index, since);
};

struct RestoredSaleRow {
  static constexpr std::string_view kTable = "mail_restored_sales";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 1;
  std::string sale = {};
  WallTime restored = {};
  bool held = false;
  GAVEL_FIELDS(sale, restored, held);
};

/// The job as it waits for staff.
JobRow on_hold(JobRow row);
std::vector<LotId> lots_in(const JobRow& row);
/// The numbers of that bidder's lots in that sale. They point into the row, which saves copying three strings for each.
std::vector<std::string_view> lot_numbers_in(const JobRow& row, std::string_view sale, std::string_view bidder);
void set_lots(JobRow& row, std::vector<LotId> lots);
/// Empty if the message goes to whichever address its person has when it is sent.
std::string fixed_address_in(const JobRow& row);
/// For a message without lots.
void fix_address(JobRow& row, std::string address);
Job job_from(const JobRow& row);

class JobTable {
 public:
  static constexpr Duration kKeyLifetime = std::chrono::hours(24 * 7);
  /// A script that invites hundreds of guests one by one must not delay outbid messages.
  static constexpr std::uint64_t kMaxExpedited = 10;

  JobTable(SQLite::Database& database, shop::RowSum& sum);

  std::optional<JobRow> find(std::uint64_t id) const { return jobs_.find(id); }
  /// The person's newest job of that kind that has not been attempted.
  std::optional<JobRow> unattempted(std::uint64_t person, Kind kind) const { return unattempted_.first(person, kind); }
  /// All such jobs, oldest first.
  std::vector<JobRow> all_unattempted(std::uint64_t person, Kind kind) const {
    return all_unattempted_.all(person, kind);
  }
  std::vector<JobRow> of_person(std::uint64_t person) const { return of_person_.all(person); }
  /// This and least_attempted() skip the jobs that are too new for the level of the `adapter`.
  std::optional<JobRow> most_urgent(WallTime now, Level level, Level adapter) const;
  /// The due job that best shows whether a pause can end. Jobs take turns, and documents go first, because a visitor
  /// cannot queue those.
  std::optional<JobRow> least_attempted(WallTime now, Level adapter) const {
    return least_attempted_.first(kPriorities, now, adapter);
  }
  /// The first few jobs of that priority that were due when an adapter last took one.
  std::vector<JobRow> next_due(std::uint8_t priority) const { return next_due_.all(priority, totals().last_taken); }
  /// At most `limit` jobs after that ID.
  std::vector<JobRow> page(std::uint64_t after, bool only_failed, std::size_t limit) const;
  TotalsRow totals() const { return totals_.find(0).value_or(TotalsRow{}); }
  MailStatus status() const;

  /// These three keep the totals and the row's priority up to date. `add` assigns the ID.
  void add(JobRow row);
  void update(const JobRow& before, JobRow after);
  void remove(const JobRow& row);
  void save(const TotalsRow& totals);
  /// Gives an invitation from staff the priority of a link, unless kMaxExpedited others have it.
  void expedite(const JobRow& invitation);

  /// If the group was restored since the last call, holds the backup's jobs about sales and documents, and returns
  /// true.
  bool hold_if_restored(Slot slot, WallTime now);
  /// Holds the sale's jobs, unless this restore is already known.
  void hold_sale(const std::string& sale, WallTime restored);
  /// Whether the message may have been sent before a restore, or may depend on bids or payments that it lost.
  bool must_hold(const Request& request, WallTime happened) const;
  /// Ends the hold, and returns the number of jobs that it affected.
  std::uint64_t release(WallTime now, bool discard);
  std::uint64_t held() const;

  /// Returns false if the key has been recorded for this person before.
  bool record_key(WallTime now, std::uint64_t person, const std::string& key);
  /// When the key was recorded or last renewed.
  std::optional<WallTime> key_time(std::uint64_t person, const std::string& key) const;
  /// Moves the key's time forward. It does nothing if the key is not recorded.
  void renew_key(WallTime time, std::uint64_t person, const std::string& key);
  /// Gives the person's keys to another person, or removes them if `into` is 0.
  void move_keys(std::uint64_t person, std::uint64_t into);
  /// Raises the highest accepted notice of the series, and returns the previous one.
  std::uint64_t advance_series(const std::string& series, std::uint64_t notice);

  std::uint64_t count() const {
    return jobs_.count() + totals_.count() + keys_.count() + hold_.count() + restored_sales_.count() + series_.count();
  }

 private:
  shop::Table<JobRow> jobs_;
  shop::Table<TotalsRow> totals_;
  shop::Table<KeyRow> keys_;
  shop::Selection<JobRow> unattempted_;
  shop::Selection<JobRow> of_person_;
  shop::Selection<JobRow> first_due_;
  shop::Selection<JobRow> next_due_;
  shop::Selection<JobRow> least_attempted_;
  shop::Selection<JobRow> page_;
  shop::Selection<JobRow> page_of_priority_;
  shop::Selection<KeyRow> keys_of_;
  shop::Selection<KeyRow> expired_keys_;
  shop::Table<HoldRow> hold_;
  shop::Table<RestoredSaleRow> restored_sales_;
  shop::Selection<RestoredSaleRow> held_sales_;
  shop::Statement count_of_priority_;
  shop::Table<SeriesRow> series_;
  shop::Selection<JobRow> all_unattempted_;
  shop::Selection<JobRow> first_link_;
  shop::Statement count_expedited_;
};

}  // namespace gavel::mail

#include "node/house/people/mail_jobs.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "common/base/features.hpp"
#include "common/wire/archive.hpp"
#include "common/wire/cursor.hpp"
#include "common/wire/people/held_mail.hpp"
#include "common/wire/people/notices.hpp"
#include "common/wire/restored_slots.hpp"

namespace gavel::mail {
namespace {

struct StoredLots {
  std::vector<LotId> lots = {};
  std::string address = {};
  bool expedited = false;
  GAVEL_FIELDS(lots, address, expedited);
  static constexpr std::size_t fields_at(Level level) {
    return has(level, Feature::confirmed_guests) ? 3 : has(level, Feature::account_safeguards) ? 2 : 1;
  }
};

/// The condition for links that a person is waiting for. A `verify` job with a document is a notice.
constexpr const char* kAwaitedLinks = " WHERE priority = 0 AND (kind = 1 OR (kind = 0 AND length(document) = 0))";
static_assert(Kind::verify == Kind{0} && Kind::reset == Kind{1});

std::string among_awaited_links(const char* rest) {
  return std::string("INDEXED BY mail_links_by_due") + kAwaitedLinks + rest;
}

/// The messages that need an adapter of a certain level, by the start of their document. Add every new message here.
constexpr std::array kNewerMessages{std::pair{kRestored, Feature::restore_warnings},
                                    std::pair{kReturningGuest, Feature::returning_guests},
                                    std::pair{kExistingAccount, Feature::honest_sign_ups}};

/// The condition for jobs that an adapter can send. Its one parameter is the adapter's level.
std::string known_to_adapter() {
  std::string condition = "? >= CASE";
  for (const auto& [start, feature] : kNewerMessages)
    condition.append(" WHEN CAST(document AS TEXT) GLOB '")
        .append(start)
        .append("*' THEN ")
        .append(std::to_string(level_of(feature)));
  return condition + " ELSE 0 END";
}

/// Invitations come in hundreds, but a guest waits for one that is resent or is sent alone.
bool is_bulk_invitation(const JobRow& row) {
  if (is_notice(row)) return row.document.starts_with(kReturningGuest);
  if (!is_invitation(row)) return false;
  const StoredLots stored = wire::decode<StoredLots>(row.lots.bytes).value_or(StoredLots{});
  return stored.address.empty() && !stored.expedited;
}

std::uint8_t priority_of(const JobRow& row) {
  if (row.state == State::failed) return kPriorities;
  if (row.priority == kHeld) return kHeld;
  if (is_bulk_invitation(row)) return kPriorities - 1;
  if (row.kind == Kind::verify || row.kind == Kind::reset || row.kind == Kind::outbid) return 0;
  return row.document.empty() ? 1 : 2;
}

bool is_about_account(const JobRow& row) { return row.kind <= Kind::approved && !is_sale_notice(row.document); }

std::uint64_t& total_for(TotalsRow& totals, const JobRow& row) {
  return row.state == State::failed ? totals.failed : totals.waiting;
}

}  // namespace

JobRow on_hold(JobRow row) {
  row.priority = kHeld;
  row.state = State::queued;
  row.reason = kHeldReason;
  return row;
}

std::vector<LotId> lots_in(const JobRow& row) {
  return wire::decode<StoredLots>(row.lots.bytes).value_or(StoredLots{}).lots;
}

std::vector<std::string_view> lot_numbers_in(const JobRow& row, std::string_view sale, std::string_view bidder) {
  static_assert(shop::kColumns<LotId> == 3, "this function reads each field of a LotId");
  wire::Cursor stored(row.lots.bytes);
  std::size_t fields = 0;
  std::size_t count = 0;
  std::vector<std::string_view> numbers;
  if (!stored.array(fields) || !stored.array(count)) return numbers;
  numbers.reserve(count);
  for (BytesView its_sale, number, its_bidder; count > 0; --count) {
    if (!stored.array(fields) || !stored.bin(its_sale) || !stored.bin(number) || !stored.bin(its_bidder)) break;
    if (its_sale == sale && its_bidder == bidder) numbers.push_back(number);
  }
  return numbers;
}

void set_lots(JobRow& row, std::vector<LotId> lots) { row.lots.bytes = wire::encode(StoredLots{std::move(lots)}); }

std::string fixed_address_in(const JobRow& row) {
  return wire::decode<StoredLots>(row.lots.bytes).value_or(StoredLots{}).address;
}

void fix_address(JobRow& row, std::string address) {
  row.lots.bytes = wire::encode(StoredLots{{}, std::move(address)});
}

Job job_from(const JobRow& row) {
  return {row.id, row.kind, row.person, lots_in(row), row.document, row.queued, row.state, row.attempts, row.due};
}

JobTable::JobTable(SQLite::Database& database, shop::RowSum& sum)
    : jobs_(database, sum,
            "CREATE INDEX IF NOT EXISTS mail_jobs_by_person ON mail_jobs (person, kind);"
            "CREATE INDEX IF NOT EXISTS mail_jobs_by_due ON mail_jobs (priority, due);"
            "CREATE INDEX IF NOT EXISTS mail_jobs_by_priority ON mail_jobs (priority, id);"
            "CREATE INDEX IF NOT EXISTS mail_links_by_due ON mail_jobs (due)" +
                std::string(kAwaitedLinks)),
      totals_(database, sum),
      keys_(database, sum, "CREATE INDEX IF NOT EXISTS mail_keys_by_expiry ON mail_keys (expires)"),
      unattempted_(database, "WHERE person = ? AND kind = ? AND attempts = 0 ORDER BY id DESC LIMIT 1"),
      of_person_(database, "WHERE person = ? ORDER BY id"),
      first_due_(database, "WHERE priority = ? AND " + known_to_adapter() + " ORDER BY due, id LIMIT 1"),
      next_due_(database, "WHERE priority = ? AND due <= ? ORDER BY due, id LIMIT 32"),
      least_attempted_(database, "WHERE priority < ? AND due <= ? AND " + known_to_adapter() +
                                     " ORDER BY attempts, priority DESC, id LIMIT 1"),
      page_(database, "WHERE id > ? ORDER BY id LIMIT ?"),
      page_of_priority_(database, "WHERE priority = ? AND id > ? ORDER BY id LIMIT ?"),
      keys_of_(database, "WHERE person = ? ORDER BY request"),
      expired_keys_(database, "WHERE expires <= ? ORDER BY expires, person, request LIMIT 2"),
      hold_(database, sum),
      restored_sales_(database, sum),
      held_sales_(database, "WHERE held ORDER BY sale"),
      count_of_priority_(database, "SELECT count(*) FROM mail_jobs WHERE priority = ?"),
      series_(database, sum),
      all_unattempted_(database, "WHERE person = ? AND kind = ? AND attempts = 0 ORDER BY id"),
      first_link_(database, among_awaited_links(" ORDER BY due, id LIMIT 1")),
      count_expedited_(database, "SELECT count(*) FROM mail_jobs " + among_awaited_links(" AND lots = ?")) {}

bool JobTable::hold_if_restored(Slot slot, WallTime now) {
  const auto before = hold_.find(0);
  if (before && slot.value < before->log_index + wire::kSlotsSkipped / 256) return false;
  const bool restored = before ? wire::went_on_from_backup(Slot{before->log_index}, slot) : slot >= kRestoredPeopleSlot;
  const HoldRow after{.log_index = slot.value, .since = restored ? now : before.value_or(HoldRow{}).since};
  before ? hold_.update(*before, after) : hold_.insert(after);
  if (!restored) return false;
  for (const JobRow& row : page(0, false, totals().waiting + totals().failed))
    if (row.state != State::failed && !is_about_account(row)) update(row, on_hold(row));
  return true;
}

void JobTable::hold_sale(const std::string& sale, WallTime restored) {
  const auto before = restored_sales_.find(sale);
  if (before && before->restored == restored) return;
  const RestoredSaleRow after{sale, restored, true};
  before ? restored_sales_.update(*before, after) : restored_sales_.insert(after);
  for (std::uint8_t priority = 0; priority < kPriorities; ++priority)
    for (const JobRow& row : page_of_priority_.all(priority, 0, totals().waiting))
      if (std::ranges::count(lots_in(row), sale, &LotId::sale) > 0) update(row, on_hold(row));
}

bool JobTable::must_hold(const Request& request, WallTime happened) const {
  if (is_notice(request) && request.document.starts_with(kRestored)) return false;
  const bool is_document = request.kind >= Kind::invoice;
  // New outbid and closing notices are up to date, and bidders need them to bid again in time.
  if (const auto sale = restored_sales_.find(request.sale); sale && sale->held)
    return is_document || request.kind == Kind::won || is_about_reserve(request) || happened < sale->restored;
  if (!is_document) return false;
  const WallTime since = hold_.find(0).value_or(HoldRow{}).since;
  return since != WallTime{} && (happened < since || request.kind == Kind::reminder);
}

std::uint64_t JobTable::release(WallTime now, bool discard) {
  for (const RestoredSaleRow& sale : held_sales_.all()) restored_sales_.update(sale, {sale.sale, sale.restored, false});
  if (const auto before = hold_.find(0)) hold_.update(*before, {.log_index = before->log_index});
  const auto rows = page_of_priority_.all(kHeld, 0, totals().waiting);
  for (const JobRow& row : rows) {
    JobRow released = row;
    released.priority = 0;
    released.started = released.due = now;
    released.reason.clear();
    discard ? remove(row) : update(row, std::move(released));
  }
  return rows.size();
}

std::uint64_t JobTable::held() const { return count_of_priority_.value_or(std::uint64_t{0}, kHeld); }

std::optional<JobRow> JobTable::most_urgent(WallTime now, Level level, Level adapter) const {
  if (has(level, Feature::confirmed_guests))
    if (auto link = first_link_.first(); link && link->due <= now) return link;
  for (std::uint8_t priority = 0; priority < kPriorities; ++priority)
    if (auto row = first_due_.first(priority, adapter); row && row->due <= now) return row;
  return {};
}

std::vector<JobRow> JobTable::page(std::uint64_t after, bool only_failed, std::size_t limit) const {
  return only_failed ? page_of_priority_.all(kPriorities, after, limit) : page_.all(after, limit);
}

MailStatus JobTable::status() const {
  const TotalsRow all = totals();
  MailStatus status{.waiting = all.waiting - held(),
                    .failed = all.failed,
                    .sent = all.sent,
                    .obsolete = all.obsolete,
                    .last_taken = all.last_taken};
  const auto keep_earlier = [](WallTime& earliest, WallTime time) {
    if (earliest == WallTime{} || time < earliest) earliest = time;
  };
  for (std::uint8_t priority = 0; priority < kPriorities && all.waiting != 0; ++priority) {
    if (const auto row = first_due_.first(priority, kLevel)) keep_earlier(status.next_due, row->due);
    if (const auto row = page_of_priority_.first(priority, 0, 1)) keep_earlier(status.oldest, row->started);
  }
  return status;
}

void JobTable::add(JobRow row) {
  TotalsRow all = totals();
  row.id = ++all.last_job;
  row.priority = priority_of(row);
  ++total_for(all, row);
  jobs_.insert(row);
  save(all);
}

void JobTable::update(const JobRow& before, JobRow after) {
  after.priority = priority_of(after);
  jobs_.update(before, after);
  if ((before.state == State::failed) == (after.state == State::failed)) return;
  TotalsRow all = totals();
  --total_for(all, before);
  ++total_for(all, after);
  save(all);
}

void JobTable::remove(const JobRow& row) {
  TotalsRow all = totals();
  --total_for(all, row);
  jobs_.remove(row);
  save(all);
}

void JobTable::save(const TotalsRow& totals) {
  if (const auto before = totals_.find(0))
    totals_.update(*before, totals);
  else
    totals_.insert(totals);
}

void JobTable::expedite(const JobRow& invitation) {
  JobRow expedited = invitation;
  expedited.lots.bytes = wire::encode(StoredLots{.expedited = true});
  if (count_expedited_.value_or(std::uint64_t{0}, expedited.lots) < kMaxExpedited)
    update(invitation, std::move(expedited));
}

bool JobTable::record_key(WallTime now, std::uint64_t person, const std::string& key) {
  if (keys_.find(person, key)) return false;
  // Each new key removes two expired ones, which bounds the table without a timer.
  for (const KeyRow& expired : expired_keys_.all(now)) keys_.remove(expired);
  keys_.insert({person, key, now + kKeyLifetime});
  return true;
}

std::optional<WallTime> JobTable::key_time(std::uint64_t person, const std::string& key) const {
  const auto row = keys_.find(person, key);
  return row ? std::optional(row->expires + -kKeyLifetime) : std::nullopt;
}

void JobTable::renew_key(WallTime time, std::uint64_t person, const std::string& key) {
  if (const auto row = keys_.find(person, key); row && row->expires < time + kKeyLifetime)
    keys_.update(*row, {person, key, time + kKeyLifetime});
}

std::uint64_t JobTable::advance_series(const std::string& series, std::uint64_t notice) {
  const auto before = series_.find(series);
  if (!before)
    series_.insert({series, notice});
  else if (notice > before->notice)
    series_.update(*before, {series, notice});
  return before ? before->notice : 0;
}

void JobTable::move_keys(std::uint64_t person, std::uint64_t into) {
  for (const KeyRow& row : keys_of_.all(person)) {
    keys_.remove(row);
    if (into != 0 && !keys_.find(into, row.request)) keys_.insert({into, row.request, row.expires});
  }
}

}  // namespace gavel::mail

#include "client/serve/backup_retention.hpp"

#include <algorithm>

namespace gavel::serve {
namespace {

constexpr Duration kBackupClockTolerance = 1min;
constexpr std::size_t kLatestBackupsSpared = 2;
/// Without a schedule, backups expire as on the default one. Otherwise the oldest could stay forever.
constexpr Duration kIntervalOfManualBackups = 24h;

bool has_outlived_schedule(const StoredBackup& backup, std::size_t keep, WallTime now) {
  const Duration interval = backup.interval > Duration{} ? backup.interval : kIntervalOfManualBackups;
  return (now - backup.date) / static_cast<Duration::rep>(keep) > interval;  // The product could overflow.
}

Duration gap_to_next_backup(const StoredBackups& backups, const StoredBackup& backup) {
  Duration gap = Duration::max();
  for (const StoredBackup& other : backups)
    if (&other != &backup && other.date >= backup.date) gap = std::min(gap, other.date - backup.date);
  return gap;
}

StoredBackups::const_iterator next_backup_to_delete(const StoredBackups& backups, std::size_t keep, WallTime now) {
  const auto first = backups.begin();
  const auto spared = backups.end() - static_cast<std::ptrdiff_t>(std::min(keep, kLatestBackupsSpared));
  const auto future = std::find_if(first, spared, [now](const auto& one) { return is_dated_in_future(one.date, now); });
  if (future != spared) return future;
  const auto old = std::find_if(first, spared, [&](const auto& one) { return has_outlived_schedule(one, keep, now); });
  if (old != spared) return old;
  std::vector<Duration> gaps;
  for (auto at = first; at != spared; ++at) gaps.push_back(gap_to_next_backup(backups, *at));
  return first + (std::ranges::min_element(gaps) - gaps.begin());
}

}  // namespace

bool is_dated_in_future(WallTime date, WallTime now) { return date > now + kBackupClockTolerance; }

WallTime order_after(const StoredBackups& backups, WallTime date) {
  return backups.empty() ? date : std::max(date, backups.back().order + 1us);
}

StoredBackups surplus_backups(StoredBackups backups, std::size_t keep, WallTime now) {
  keep = std::max<std::size_t>(keep, 1);
  StoredBackups surplus;
  while (backups.size() > keep) {
    const auto next = next_backup_to_delete(backups, keep, now);
    surplus.push_back(*next);
    backups.erase(next);
  }
  return surplus;
}

const StoredBackup* rival_of_latest(const StoredBackups& backups, WallTime now) {
  if (backups.size() < 2) return nullptr;
  const StoredBackup& rival = *std::ranges::max_element(backups.begin(), backups.end() - 1, {}, &StoredBackup::date);
  // Version 1.3.0 recorded no order, so a backup from the future may only seem to be the last.
  return rival.date > backups.back().date || is_dated_in_future(backups.back().date, now) ? &rival : nullptr;
}

}  // namespace gavel::serve

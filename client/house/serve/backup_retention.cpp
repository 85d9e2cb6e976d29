#include "client/house/serve/backup_retention.hpp"

#include <algorithm>
#include <map>
#include <set>

namespace gavel::serve {
namespace {

constexpr Duration kBackupClockTolerance = 1min;
constexpr std::size_t kLatestBackupsSpared = 2;

std::set<const StoredBackup*> latest_and_daily_backups(const StoredBackups& backups, std::size_t keep, WallTime now) {
  std::set<const StoredBackup*> kept;
  std::map<std::int64_t, const StoredBackup*> last_of_day;
  for (auto at = backups.rbegin(); at != backups.rend(); ++at) {
    if (is_dated_in_future(at->date, now)) continue;
    if (kept.size() < keep) kept.insert(&*at);
    last_of_day.try_emplace((at->date - WallTime{}) / 24h, &*at);
    if (last_of_day.size() > keep) last_of_day.erase(last_of_day.begin());
  }
  for (const auto& day : last_of_day) kept.insert(day.second);
  return kept;
}

}  // namespace

bool is_dated_in_future(WallTime date, WallTime now) { return date > now + kBackupClockTolerance; }

WallTime order_after(const StoredBackups& backups, WallTime date) {
  return backups.empty() ? date : std::max(date, backups.back().order + 1us);
}

StoredBackups surplus_backups(const StoredBackups& backups, std::size_t keep, WallTime now) {
  keep = std::max<std::size_t>(keep, 1);
  if (backups.size() <= keep) return {};
  const auto is_future = [now](const StoredBackup& one) { return is_dated_in_future(one.date, now); };
  const auto spared = backups.end() - static_cast<std::ptrdiff_t>(std::min(keep, kLatestBackupsSpared));
  StoredBackups surplus;
  if (const auto future = std::find_if(backups.begin(), spared, is_future); future != spared)
    surplus.push_back(*future);
  const auto kept = latest_and_daily_backups(backups, keep, now);
  for (const StoredBackup& backup : backups)
    if (!is_future(backup) && !kept.contains(&backup)) surplus.push_back(backup);
  return surplus;
}

const StoredBackup* rival_of_latest(const StoredBackups& backups, WallTime now) {
  if (backups.size() < 2) return nullptr;
  const StoredBackup& rival = *std::ranges::max_element(backups.begin(), backups.end() - 1, {}, &StoredBackup::date);
  // Version 1.3.0 recorded no order, so a backup from the future may only seem to be the last.
  return rival.date > backups.back().date || is_dated_in_future(backups.back().date, now) ? &rival : nullptr;
}

}  // namespace gavel::serve

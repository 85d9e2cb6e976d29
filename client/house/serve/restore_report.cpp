#include "client/house/serve/restore_report.hpp"

#include <algorithm>
#include <fstream>

#include "client/house/serve/backup_folder.hpp"
#include "client/house/serve/backups.hpp"
#include "client/house/serve/supervisor.hpp"
#include "client/print/times.hpp"
#include "common/bus/clock.hpp"
#include "common/keys/key_text.hpp"
#include "common/wire/archive_records.hpp"
#include "common/wire/codec.hpp"

namespace gavel::serve {
namespace {

/// Reads only the first record, because the file may be large.
std::optional<WallTime> date_in_cluster_backup(const fs::path& file) {
  constexpr std::size_t kHeadAt = wire::archive::kMagic.size() + wire::archive::kLengthBytes;
  constexpr std::size_t kLongestHead = 255;
  Bytes start(kHeadAt + kLongestHead, '\0');
  std::ifstream(file, std::ios::binary).read(start.data(), std::ssize(start));
  if (!start.starts_with(wire::archive::kMagic)) return {};
  const auto length = static_cast<unsigned char>(start[wire::archive::kMagic.size()]);
  const auto head = wire::decode<wire::archive::Head>(BytesView(start).substr(kHeadAt, length));
  if (!head) return {};
  return head->made;
}

std::string age_of_backup(WallTime date, WallTime now) {
  if (is_dated_in_future(date, now)) return "which is in the future by this machine's clock";
  const auto ago = [](std::int64_t count, const char* unit) {
    return cli::plural(static_cast<std::uint64_t>(count), unit) + " ago";
  };
  const Duration age = std::max(now, date) - date;
  if (age >= 48h) return ago(age / 24h, "day");
  if (age >= 2h) return ago(age / 1h, "hour");
  return age >= 2min ? ago(age / 1min, "minute") : ago(age / 1s, "second");
}

Words setting_in_effect(const Config& config, const std::string& name) {
  return config.list(name).empty() ? Words{config[name]} : config.list(name);
}

}  // namespace

void report_chosen_backup(const fs::path& backup) {
  auto date = date_of_backup(backup.filename());
  if (!date) date = date_in_cluster_backup(fs::is_directory(backup) ? backup / kClusterBackup : backup);
  const std::string when =
      date ? "taken " + cli::moment(*date) + ", " + age_of_backup(*date, bus::wall_now()) : "whose date is unreadable";
  log("serve", "using the backup " + backup.string() + ", " + when);
}

void report_kept_settings(const House& house, const fs::path& backup, const Words& chosen) {
  const fs::path file = backup / "house.toml";
  if (!fs::exists(file)) return;
  Words names = Config::names();
  const std::string trouble = failure_of([&] {
    const Config saved(read_small_file(file), file);
    std::erase_if(names, [&](const std::string& name) {
      // Every new folder has another node name.
      return name == "machine.name" || std::ranges::count(chosen, name) > 0 ||
             setting_in_effect(saved, name) == setting_in_effect(house.config, name);
    });
  });
  const std::string kept = "warning: the restore keeps the settings in " + house.settings_file().string();
  if (!trouble.empty())
    log("serve", kept + ", and cannot compare them with the backup's: " + trouble);
  else if (!names.empty())
    log("serve", kept + ". These differ from the backup's: " + cli::joined(names) +
                     ". To use the backup's, copy them from " + file.string() + ", and restart gavel serve");
}

void report_kept_key(const House& house, const fs::path& backup) {
  const fs::path own = house.keys() / "cluster.key";
  const fs::path saved = backup / "cluster.key";
  if (!fs::exists(own) || !fs::exists(saved)) return;
  const auto key_in = [](const fs::path& file) {
    return keys::text_of(or_fail(keys::parse_key(read_small_file(file))));
  };
  bool is_same = false;
  failure_of([&] { is_same = key_in(own) == key_in(saved); });
  if (is_same) return;
  log("serve",
      "warning: the restore keeps this folder's cluster key, which differs from the backup's, so the old house's key "
      "files and invitations do not work. To use the backup's, stop gavel serve, and run: cp " +
          saved.string() + " " + own.string());
}

}  // namespace gavel::serve

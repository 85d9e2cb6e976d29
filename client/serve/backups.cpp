#include "client/serve/backups.hpp"

#include <algorithm>
#include <thread>

#include "client/serve/journals.hpp"
#include "client/serve/peer_calls.hpp"
#include "client/serve/programs.hpp"
#include "common/base/duration_text.hpp"
#include "common/bus/clock.hpp"

namespace gavel::serve {
namespace {

constexpr const char* kCompletePrefix = "backup-";
/// Partial backups are counted separately, so that a long outage cannot push out the last complete one.
constexpr const char* kPartialPrefix = "partial-";
constexpr std::size_t kPartialBackupsKept = 3;

/// The latest first.
Words backups_in(const fs::path& folder, const std::string& prefix) {
  Words names;
  std::error_code missing;
  for (const auto& entry : fs::directory_iterator(folder, missing)) {
    const std::string name = entry.path().filename();
    if (name.starts_with(prefix) && name.ends_with('Z') && name.size() == prefix.size() + time_stamp({}).size())
      names.push_back(name);
  }
  std::ranges::sort(names, std::greater());
  return names;
}

void back_up_cluster(const House& house, const fs::path& file) {
  int code = 0;
  std::string errors;
  Words words{"cluster", "backup", "--to", file, "--separate-files"};
  if (const Words older = backups_in(house.backups(), kCompletePrefix); !older.empty())
    words.insert(words.end(), {"--previous", (house.backups() / older.front() / kClusterBackup).string()});
  Program command = operator_command(house, "backup", words);
  command.on_line = [&errors](const std::string& line) {
    if (line.starts_with("gavel: ") || !errors.empty()) errors.append("\n").append(line);
  };
  command.on_exit = [&code](int status) {
    code = status;
    return false;
  };
  Supervisor supervisor;
  supervisor.start(command);
  while (supervisor.has("backup") && !cli::interrupted()) supervisor.turn(50ms);
  if (code != 0) fail_with(Exit::no_quorum, "gavel cluster backup failed" + errors);
  if (errors.find("previous backup") != std::string::npos)
    log("backup", "the file store has lost files, so this backup has their previous copies. Run: gavel files verify");
}

void back_up_journals(const House& house, cli::Cluster& cluster, const fs::path& to) {
  copy_journals(spare_journals(house), to);  // If the fetch fails, a partial backup has at least these.
  const directory::PaymentHost host = read_payment_host(cluster);
  const std::string& owner = host.from.empty() ? host.node : host.from;
  fetch_journals(house, owner.empty() ? house.config.address(Port::agent) : agent_of(cluster, owner), to);
}

void wait_briefly() {
  if (cli::interrupted()) fail_with(Exit::interrupted, "");
  std::this_thread::sleep_for(100ms);
}

}  // namespace

fs::path take_backup(const House& house) {
  cli::Cluster cluster = cli::need(cli::Cluster::at(house.operator_settings()));
  cli::need(cluster.nodes());
  const fs::path folder = house.backups();
  Descriptor lock = try_lock(folder);
  if (!lock) log("backup", "waiting for another backup to finish");
  for (; !lock; lock = try_lock(folder)) wait_briefly();
  const fs::path work = folder / ".work";
  fs::remove_all(work);
  fs::create_directory(work);

  std::string trouble = failure_of([&] { back_up_cluster(house, work / kClusterBackup); });
  if (cli::interrupted() || !fs::exists(work / kClusterBackup)) {
    fs::remove_all(work);
    fail_with(cli::interrupted() ? Exit::interrupted : Exit::no_quorum, trouble);
  }
  // The journal is copied second, so it has every payment that the cluster's backup knows.
  const std::string journal_trouble = failure_of([&] {
    if (!fs::exists(live_journals(house))) return back_up_journals(house, cluster, work / "payment");
    fetch_journals(house, house.config.address(Port::agent), work / "payment");
  });
  if (cli::interrupted()) fail_with(Exit::interrupted, "");  // The next backup removes the work folder.
  if (trouble.empty()) trouble = journal_trouble;
  for (const char* name : {"house.toml", "cluster.key", "setup-token"})
    if (fs::exists(house.run() / name)) write_file(work / name, read_file(house.run() / name));

  const std::string prefix = trouble.empty() ? kCompletePrefix : kPartialPrefix;
  const Words older = backups_in(folder, prefix);
  fs::path backup;
  while (fs::exists(backup = folder / (prefix + time_stamp(bus::wall_now())))) wait_briefly();
  rename_durably(work, backup);
  const std::size_t keep = trouble.empty() ? house.config.number("backups.keep") : kPartialBackupsKept;
  for (std::size_t i = keep - 1; i < older.size(); ++i) fs::remove_all(folder / older[i]);
  if (!trouble.empty()) fail_with(Exit::no_quorum, "the backup " + backup.string() + " is partial: " + trouble);
  return backup;
}

bool is_backup_due(const House& house, WallTime now) {
  const Duration interval = or_fail(read_duration(house.config["backups.every"]));
  // A backup from a wrong clock must not suspend the schedule.
  const auto is_recent = [&](const std::string& name) {
    return name > kCompletePrefix + time_stamp(now + -interval) && name <= kCompletePrefix + time_stamp(now + interval);
  };
  return interval > Duration{} && std::ranges::none_of(backups_in(house.backups(), kCompletePrefix), is_recent);
}

fs::path find_backup(const fs::path& place) {
  if (fs::is_regular_file(place)) {
    const fs::path file = fs::canonical(place);
    return file.filename() == kClusterBackup && fs::exists(file.parent_path() / "house.toml") ? file.parent_path()
                                                                                              : file;
  }
  if (fs::exists(place / kClusterBackup)) return fs::canonical(place);
  const Words names = backups_in(place, kCompletePrefix);
  if (names.empty())
    fail_with(Exit::not_found, "there is no complete backup in " + place.string() +
                                   "; name a backup, or the folder that contains it, after --restore");
  // An outage can make every backup partial for weeks, and the complete one then lacks all of those weeks.
  const Words partial = backups_in(place, kPartialPrefix);
  const auto time_in = [](const std::string& name) { return name.substr(name.find('-')); };
  if (!partial.empty() && time_in(partial.front()) > time_in(names.front()))
    fail_with(Exit::rejected, "the latest backup is partial. After --restore, name either " +
                                  (place / partial.front()).string() + " or the older, complete " +
                                  (place / names.front()).string());
  return fs::canonical(place / names.front());
}

bool has_backups(const House& house) {
  return !backups_in(house.backups(), kCompletePrefix).empty() || !backups_in(house.backups(), kPartialPrefix).empty();
}

fs::path stage_backup(const House& house, const fs::path& backup) {
  copy_journals(backup / "payment", live_journals(house));
  fs::path file = fs::is_directory(backup) ? backup / kClusterBackup : backup;
  const auto user = house.user("node");
  if (!user) return file;
  fs::copy_file(file, staged_backup(house));
  fs::permissions(staged_backup(house), fs::perms::owner_read);
  give_to(user, staged_backup(house));
  if (const fs::path linked = file.string() + kBackupFilesSuffix; fs::exists(linked)) {
    fs::copy(linked, staged_files(house), fs::copy_options::recursive | fs::copy_options::skip_symlinks);
    for (const auto& entry : fs::directory_iterator(staged_files(house))) give_to(user, entry.path());
    give_to(user, staged_files(house));
  }
  return staged_backup(house);
}

}  // namespace gavel::serve

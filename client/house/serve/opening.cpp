#include "client/house/serve/opening.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <set>

#include "client/house/serve/backup_checks.hpp"
#include "client/house/serve/backups.hpp"
#include "client/house/serve/invitation.hpp"
#include "client/house/serve/restic_download.hpp"
#include "client/house/serve/restore_report.hpp"
#include "client/house/serve/settings_check.hpp"
#include "client/house/serve/supervisor.hpp"
#include "client/remote/cluster.hpp"
#include "common/base/print.hpp"
#include "common/bus/clock.hpp"
#include "common/keys/key_text.hpp"
#include "common/unicode/decoding.hpp"

namespace gavel::serve {
namespace {

/// The suffix keeps cloned machines and containers apart.
std::string new_node_name() {
  std::array<char, 256> host{};
  ::gethostname(host.data(), host.size() - 1);
  std::string name(host.data());
  name.resize(
      std::min({name.size(), name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-"), std::size_t{24}}));
  return (name.empty() || name.front() == '-' ? "node" : name) + "-" + in_hex(bus::random_bytes(2));
}

void check_folder(const House& house) {
  struct stat status {};
  if (::stat(house.root.c_str(), &status) != 0) return;
  const std::string root = house.root;
  if (!S_ISDIR(status.st_mode)) fail_with(Exit::usage, root + " is not a folder; name a new or empty folder");
  // The owner could replace the files that this process writes and trusts.
  if (status.st_uid != ::geteuid())
    fail_with(Exit::usage,
              root + " belongs to another user; start gavel serve as that user, or take the folder over with chown -R");
  if (fs::exists(house.settings_file())) return;
  const std::set<std::string> harmless{"backups", "lost+found", ".lock", "keys", kDownloadFolder};
  for (const auto& entry : fs::directory_iterator(house.root))
    if (!harmless.contains(entry.path().filename()) &&
        !entry.path().filename().string().starts_with(kCheckFolderPrefix))
      fail_with(
          Exit::usage,
          root + " is not empty and has no house.toml; name a new or empty folder, or copy house.toml from a backup");
}

/// Another user who can write to the folder could supply the keys, or settings that run a program as root.
void protect_folder(const House& house) {
  fs::permissions(house.root, fs::perms::group_write | fs::perms::others_write, fs::perm_options::remove);
  for (const fs::path& path : {house.settings_file(), house.keys(), house.bootstrap_file(), house.peers_file()})
    if (struct stat status{}; ::lstat(path.c_str(), &status) == 0 && status.st_uid != 0 && status.st_uid != ::geteuid())
      fail_with(Exit::usage,
                path.string() + " belongs to another user; check its contents, and take it over with chown -R");
}

/// The node's user can write backups. Through a link, root would copy any file of this machine to that user.
void refuse_links_in(const fs::path& backup) {
  if (!fs::is_directory(backup)) return;
  for (const auto& entry : fs::recursive_directory_iterator(backup, fs::directory_options::skip_permission_denied))
    if (entry.is_symlink())
      fail_with(Exit::rejected, "cannot restore: " + cli::harmless(entry.path().string()) +
                                    " is a symbolic link; replace it with a copy, or choose another backup");
}

/// The first setting that runs a program as root, or an empty string.
std::string setting_for_root(const Config& config) {
  for (const char* name : {"users.node", "users.web", "users.mail", "users.caddy"})
    if (const auto user = find_user(config[name]); user && user->uid == 0) return name;
  return {};
}

Config settings_in_backup(const House& house, const fs::path& file) {
  const Config config(read_small_file(file), file);
  if (const std::string name = setting_for_root(config); !name.empty())
    fail_with(Exit::rejected, "cannot restore: " + file.string() + " runs a program as root (" + name +
                                  "). If you intend that, copy the file to " + house.root.string() + " first");
  if (const Words omitted = config.machine_settings(); !omitted.empty())
    log("serve", "the restore omits these settings of the old machine: " + cli::joined(omitted) +
                     ". Unless this is a rehearsal, copy those that you need from " + file.string());
  return config.for_another_machine();
}

/// A rehearsal would add its own backups to those of the real house, and expire the real ones.
void leave_shared_backups(House& house) {
  if (is_within(house.backups(), house.root) || !has_backups(house)) return;
  log("serve", "the restore omits backups.folder, because the old house may still use " +
                   cli::harmless(house.backups().string()) + ". Unless this is a rehearsal, set it again");
  house.config.set("backups.folder", "");
}

/// The setting comes from another machine, so this one may lack the disk.
void warn_of_unmounted_backups(const House& house) {
  if (is_within(house.backups(), house.root) || has_backups(house)) return;
  log_warning("serve",
              "backups.folder is " + cli::harmless(house.backups().string()) +
                  ", which is missing or has no backups on this machine. If it belongs on a shared or separate "
                  "disk, mount that disk. Otherwise Gavel writes the backups to the disk that is there now");
}

/// A machine that cannot reach the cluster, or whose name is taken, must not start a node.
void check_admission(const House& house, const Invitation& invitation) {
  cli::Settings settings = house.operator_settings();
  settings.nodes = invitation.nodes;
  settings.key = house.keys() / "operator.key";
  write_file(settings.key,
             keys::text_of(keys::share_of(or_fail(keys::parse_key(invitation.cluster_key)), keys::Holder::operators)));
  const auto nodes = cli::need(cli::Cluster::at(settings)).nodes_now();
  fs::remove(settings.key);
  if (!nodes)
    fail_with(Exit::no_quorum,
              "cannot join through " + cli::joined(invitation.nodes) + ": " + nodes.error().message +
                  ". Check that the house is running, and that firewalls allow that TCP port and the next ten");
  const std::string name = house.config["machine.name"];
  if (std::ranges::count(*nodes, name, &directory::NodeRecord::name) > 0)
    fail_with(Exit::rejected, "the cluster already has a node named " + name +
                                  "; choose another --name. If that node is lost, run: gavel cluster remove " + name);
}

/// Applies the command line, and checks the result.
void configure(House& house, const Opening& opening) {
  house.config = Config(house.config.text(), house.settings_file());
  bool was_plaintext = false;
  failure_of([&] { was_plaintext = !check_site_encryption(house); });  // The command may correct an invalid setting.
  std::set<std::string> changed;
  for (const auto& [name, value] : opening.settings) {
    const std::string before = house.config.text();
    house.config.set(name, value);
    if (house.config.text() != before) changed.insert(name.substr(0, name.find('.')));
  }
  if (!house.config.has("machine.name")) house.config.set("machine.name", new_node_name());
  house.config.validate();
  // A restore saves the old machine's site settings, so that the operator can then edit them.
  const bool needs_site = !(opening.restore && opening.check);
  // The choice of plaintext may be in the service's environment, which a check from a shell does not have.
  if (needs_site && !(opening.check && was_plaintext)) or_fail(check_site_encryption(house), Exit::usage);
  if (!opening.check && changed.empty()) return;
  // Mail, payment, files and backups must not delay a start or a recovery, unless this command has changed them.
  const bool is_strict = opening.check && !opening.restore && opening.invitation.empty();
  std::string errors;
  for (const auto& [section, text] : check_settings(house)) {
    if (is_strict || section == "machine" || (section == "site" ? needs_site : changed.contains(section)))
      errors.append("\n  [").append(section).append("] ").append(text);
    else
      log("serve", "warning: " + text);
  }
  if (!errors.empty()) fail_with(Exit::usage, "the settings are invalid, so nothing was saved:" + errors);
}

void save_settings(const House& house) {
  const fs::path file = house.settings_file();
  if (!fs::exists(file) || unicode::decode_text(read_small_file(file)) != house.config.text())
    write_file(file, house.config.text());
  fs::permissions(file, fs::perms::owner_read | fs::perms::owner_write);
}

void join_house(House& house, const Opening& opening) {
  const Invitation invitation = read_invitation(opening.invitation);
  const fs::path key = house.keys() / "cluster.key";
  if (fs::exists(house.node_data())) {
    if (fs::exists(key) && read_small_file(key) == invitation.cluster_key) return configure(house, opening);
    fail_with(Exit::rejected, house.root.string() + " contains another house; join with a new folder");
  }
  if (!fs::exists(house.settings_file())) {
    if (const std::string name = setting_for_root(invitation.config); !name.empty())
      fail_with(Exit::rejected, "cannot join: the invitation runs a program as root (" + name +
                                    "). If you intend that, write " + house.settings_file().string() + " first");
    house.config = invitation.config;
  }
  configure(house, opening);
  if (house.config.list("machine.address").empty())
    house.config.set("machine.address",
                     address_towards(or_fail(bus::parse_address(invitation.nodes.front()), Exit::usage)));
  check_admission(house, invitation);
  warn_of_unmounted_backups(house);
  save_settings(house);
  fs::remove(house.bootstrap_file());
  write_file(house.peers_file(), cli::joined(invitation.nodes, "\n") + "\n");
  write_file(key, invitation.cluster_key);
}

/// `backup` is empty for a new house. The key is written last, so an interrupted first run starts over.
void plan_bootstrap(const House& house, const fs::path& backup) {
  save_settings(house);
  fs::remove(house.peers_file());
  write_file(house.bootstrap_file(), backup.string());
  const auto provide = [&](const char* name, const std::string& fresh) {
    if (!backup.empty() && fs::exists(backup / name) && !house.has_secret(name))
      write_file(house.keys() / name, read_small_file(backup / name));
    if (!fresh.empty() && !house.has_secret(name)) write_file(house.keys() / name, fresh);
  };
  provide("setup-token", backup.empty() ? in_hex(bus::random_bytes(16)) : "");
  provide("cluster.key", keys::text_of(keys::key_from(bus::random_bytes(keys::kKeyBytes))));
}

/// A newly formatted disk that is mounted there already has lost+found.
bool has_data(const House& house) {
  return fs::exists(house.data()) &&
         std::any_of(fs::directory_iterator(house.data()), fs::directory_iterator(),
                     [](const fs::directory_entry& entry) { return entry.path().filename() != "lost+found"; });
}

/// The disk behind the link may have newer data than any backup.
void refuse_broken_data_link(const House& house, Exit code) {
  if (!fs::is_symlink(house.data()) || fs::exists(house.data())) return;
  fail_with(code, house.data().string() + " is a link to " + fs::read_symlink(house.data()).string() +
                      ", which does not exist. Mount its disk. If the data is lost, create that folder or "
                      "remove the link, and run the command again");
}

/// Both ways keep the folder's path, because the packaged service starts only that one.
[[noreturn]] void refuse_to_replace_data(const House& house, const Opening& opening) {
  std::string source = opening.backup;
  const std::string root = house.root;
  const std::string data = house.data();
  if (source.empty()) source = environment_names_repository() ? kLatestResticBackup : house.backups().string();
  if (const fs::path place = fs::weakly_canonical(fs::absolute(source));
      !source.starts_with(kResticPrefix) && is_within(place, house.root))
    source = fs::path(root + ".old") / place.lexically_relative(house.root);
  if (opening.check) source += " --check";  // A rehearsal must not start with the real mail server and Stripe account.
  fail_with(Exit::rejected,
            "this house has data, and a restore never replaces it. To continue with it, omit --restore.\n"
            "To restore the backup with its own settings and key, run: mv -T " +
                root + " " + root + ".old && gavel serve " + root + " --restore " + source +
                "\nTo restore it with this folder's settings and key, first run: mv " + data + " " + data +
                ".old\nIf the folder is a mount point or a link, move its contents instead");
}

fs::path place_to_restore(const House& house, const std::string& source) {
  if (source.starts_with(kResticPrefix)) return download_backup(house, source);
  if (!source.empty()) return source;
  if (!environment_names_repository()) return house.backups();
  if (!has_backups(house)) return download_backup(house, kLatestResticBackup);
  log_warning("serve", "the restore uses this house's own backups. For the off-site copy, use --restore restic:latest");
  return house.backups();
}

void restore_house(House& house, const Opening& opening) {
  if (opening.rehearse && fs::exists(house.settings_file()))
    fail_with(Exit::rejected, "cannot rehearse in " + house.root.string() +
                                  ", because its house.toml may name your real accounts; name a new folder");
  if (has_data(house) && !fs::exists(house.bootstrap_file())) refuse_to_replace_data(house, opening);
  const fs::path backup = find_backup(place_to_restore(house, opening.backup));
  refuse_links_in(backup);
  report_chosen_backup(backup);
  const bool has_settings = fs::exists(house.settings_file());
  if (!has_settings && !opening.rehearse && fs::exists(backup / "house.toml")) {
    house.config = settings_in_backup(house, backup / "house.toml");
    if (opening.check) leave_shared_backups(house);
  }
  configure(house, opening);
  check_backup(backup, opening.check);
  Words chosen;
  for (const auto& setting : opening.settings) chosen.push_back(setting.first);
  if (has_settings) report_kept_settings(house, backup, chosen);
  report_kept_key(house, backup);
  if (!opening.rehearse)
    log("serve",
        "unless this is a rehearsal, make sure that the old server stays off. If you cannot stop it, change the SMTP "
        "password and the Stripe key at their providers, so that it sends no e-mail and charges no card");
  warn_of_unmounted_backups(house);
  plan_bootstrap(house, backup);
}

void create_or_continue(House& house, const Opening& opening) {
  // Existing files leave the default commented out, so a new default would change their schedule too.
  if (!fs::exists(house.settings_file())) house.config.set("backups.every", "1h");
  configure(house, opening);
  if (has_data(house) || fs::exists(house.peers_file())) return;
  if (fs::exists(house.bootstrap_file())) {
    const fs::path backup = read_small_file(house.bootstrap_file());
    if (!backup.empty()) report_chosen_backup(backup);
    return plan_bootstrap(house, backup);
  }
  // An empty house would replace the backups one by one.
  if (house.has_secret("cluster.key") || has_backups(house))
    fail_with(Exit::usage, "this house has keys or backups, but " + house.data().string() +
                               " is missing or empty. Mount it, or add --restore for the latest backup, or --join FILE "
                               "if other machines still run");
  plan_bootstrap(house, {});
}

/// Removes a folder that a failed command has created, unless it already contains settings or keys.
void remove_unused_folder(const House& house) {
  std::error_code ignored;
  if (fs::exists(house.settings_file(), ignored)) return;
  fs::remove_all(house.root / kDownloadFolder, ignored);
  for (const fs::path& path : {house.keys(), house.root / ".lock", house.root}) fs::remove(path, ignored);
}

}  // namespace

OpenHouse open_house(const Opening& opening) {
  House house{fs::weakly_canonical(fs::absolute(opening.folder))};
  if (!house.root.has_filename()) house.root = house.root.parent_path();
  house.allow_plaintext = opening.allow_plaintext;
  check_folder(house);
  refuse_broken_data_link(house, opening.restore ? Exit::internal : Exit::usage);
  const bool is_new = !fs::exists(house.root);
  create_parents(house.root);
  fs::create_directories(house.keys());
  protect_folder(house);
  Descriptor lock = try_lock(house.root);
  if (!lock && (!opening.check || opening.restore || !opening.invitation.empty()))
    fail_with(Exit::rejected, "another gavel serve is running in " + house.root.string() + "; stop it first");
  if (fs::exists(house.settings_file()))
    house.config = Config(read_small_file(house.settings_file()), house.settings_file());
  if (lock && house.node_has_started()) fs::remove(house.bootstrap_file());
  try {
    if (opening.restore)
      restore_house(house, opening);
    else if (!opening.invitation.empty())
      join_house(house, opening);
    else
      create_or_continue(house, opening);
  } catch (...) {
    if (is_new && lock) remove_unused_folder(house);
    throw;
  }
  save_settings(house);
  if (!opening.check) resume_backups(house);
  return {std::move(house), std::move(lock)};
}

}  // namespace gavel::serve

#include "client/house/serve/settings_check.hpp"

#include <unistd.h>

#include <algorithm>
#include <set>

#include "client/house/serve/programs.hpp"
#include "client/house/serve/public_address.hpp"
#include "client/house/serve/restic_copy.hpp"
#include "client/print/output.hpp"
#include "client/remote/interrupts.hpp"
#include "common/base/print.hpp"
#include "common/bus/clock.hpp"
#include "common/bus/plaintext.hpp"

namespace gavel::serve {
namespace {

/// The house with a temporary run folder, so that a running house keeps its files.
class TrialHouse {
 public:
  explicit TrialHouse(House house) : house_(std::move(house)) {
    house_.run_folder = std::string(kCheckFolderPrefix) + in_hex(bus::random_bytes(4));
    house_.config.set("site.certificates", house_.run_folder + "/caddy");
    // The caller refuses a plaintext site, or warns of it.
    if (!check_site_encryption(house_)) house_.allow_plaintext = true;
    fs::current_path(house_.root);
  }
  TrialHouse(const TrialHouse&) = delete;
  TrialHouse& operator=(const TrialHouse&) = delete;
  ~TrialHouse() {
    fs::remove_all(house_.run(), ignored_);
    fs::current_path(previous_folder_, ignored_);
  }
  const House& get() const { return house_; }

 private:
  House house_;
  std::error_code ignored_;
  fs::path previous_folder_ = fs::current_path(ignored_);
};

void run_validation(const Program& program) {
  std::optional<int> code;
  Words lines;
  Program validation{program.name, program.command, program.user, program.environment};
  validation.on_line = [&lines](const std::string& line) { lines.push_back(cli::harmless(line)); };
  validation.on_exit = [&code](int status) {
    code = status;
    return false;
  };
  Supervisor supervisor;
  supervisor.start(validation);
  for (const TimePoint end = bus::steady_now() + 60s; !code && !cli::interrupted() && bus::steady_now() < end;)
    supervisor.turn(5ms);
  if (code == 0) return;
  fail_with(Exit::usage,
            code && !lines.empty() ? cli::joined(lines, " ") : program.command.front() + " did not finish its check");
}

void validate_program(Program program) {
  program.command.insert(program.command.begin() + 1, "--check-config");
  run_validation(program);
}

void validate_caddy(const House& trial) {
  Program caddy = caddy_program(trial);
  const fs::path home = trial.root / trial.config["site.certificates"];
  fs::create_directory(home);
  give_to(caddy.user, home);
  caddy.command.at(1) = "validate";
  caddy.environment = {"HOME=" + home.string()};
  run_validation(caddy);
}

void check_folder_setting(const House& house, const std::string& name, const std::string& role) {
  const fs::path folder = house.root / house.config[name];
  fs::path existing = folder;
  std::error_code ignored;
  while (!fs::exists(fs::symlink_status(existing, ignored))) existing = existing.parent_path();
  if (!fs::is_directory(existing, ignored))
    fail_with(Exit::usage, name + ": " + existing.string() + " is not a folder; choose another path");
  const auto require = [&](const std::optional<User>& user, int access) {
    if (succeeds_as(user, [&] { return ::access(existing.c_str(), access) == 0; })) return;
    fail_with(Exit::usage, name + ": " + (user ? "the user " + house.config["users." + role] : "you") + " cannot " +
                               (access == X_OK ? "enter " : "write to ") + existing.string() +
                               "; check the owner and permissions of that folder and its parents");
  };
  // The node creates its store itself. The start creates the other folders, and sets the owner of the house's own.
  const bool is_own = existing.parent_path() == house.root || is_within(existing, house.root / "caddy");
  if (name == "files.store" || (existing == folder && !is_own)) return require(house.user(role), W_OK | X_OK);
  require({}, W_OK | X_OK);
  if (!is_own) require(house.user(role), X_OK);
}

void check_own_address(const std::string& name, const std::string& host) {
  if (!host.empty() && !is_own_address(host))
    fail_with(Exit::usage, name + ": this machine does not have the address " + host + "; see: ip address");
}

std::map<std::string, bus::Address> site_addresses(const Config& config) {
  std::map<std::string, bus::Address> addresses{{"site.listen", config.web_address()}};
  if (config.has("site.domain"))
    for (const char* name : {"site.http-port", "site.https-port"}) addresses[name] = config.caddy_address(name);
  return addresses;
}

void check_site_ports(const Config& config) {
  std::vector<std::pair<std::string, bus::Address>> taken;
  for (int offset = 0; offset <= static_cast<int>(Port::payment_http); ++offset)
    taken.emplace_back("machine.port", config.address(static_cast<Port>(offset)));
  for (const auto& [name, address] : site_addresses(config)) {
    for (const auto& [other_name, other] : taken)
      if (address.port == other.port &&
          (address.host == other.host || bus::is_any(address.host) || bus::is_any(other.host)))
        fail_with(Exit::usage, cli::joined(Words{name, other_name}, " and ") + " both use port " +
                                   std::to_string(address.port) + "; change one of them");
    taken.emplace_back(name, address);
  }
}

/// What ProtectHome, PrivateTmp and ProtectSystem in gavel-serve.service prevent. Empty if they allow the path.
std::string restriction_by_unit(const fs::path& path, bool is_written) {
  for (const char* folder : {"/home", "/root", "/run/user", "/tmp", "/var/tmp"})
    if (is_within(path, folder)) return std::string("see ") + folder;
  for (const char* folder : {"/usr", "/boot", "/efi", "/etc"})
    if (is_written && is_within(path, folder)) return std::string("write to ") + folder;
  return {};
}

void warn_of_hidden_paths(const House& house, const std::string& name, bool is_written, Words& warnings) {
  for (const std::string& word : house.config.list(name)) {
    std::error_code ignored;
    const fs::path path =
        fs::weakly_canonical(house.root / (word.starts_with("--") ? word.substr(word.find('=') + 1) : word), ignored);
    const std::string restriction = restriction_by_unit(path, is_written);
    if (restriction.empty() || is_within(path, house.root)) continue;
    warnings.push_back(name + ": the service gavel-serve cannot ");
    warnings.back().append(restriction).append("; if you use that service, choose another path, such as one in /srv");
  }
}

/// A start creates the folder, so a typing error or a disk that is not mounted would go unnoticed.
void warn_of_missing_folder(const House& house, const std::string& name, Words& warnings) {
  const std::string value = house.config[name];
  if (value == Config()[name] || (name == "files.store" && !value.starts_with('/'))) return;
  const fs::path folder = house.root / value;
  if (std::error_code error; !fs::exists(folder, error) && !error)
    warnings.push_back(name + ": " + folder.string() +
                       " does not exist, so Gavel will create it; check its spelling, and that its disk is mounted");
}

std::optional<bus::Address> metrics_address(const Config& config) {
  constexpr std::string_view kOption = "--metrics=";
  const Words options = config.list("machine.options");
  std::string value;
  for (std::size_t i = 0; i < options.size(); ++i) {
    if (options[i] == "--metrics" && i + 1 < options.size()) value = options[i + 1];
    if (options[i].starts_with(kOption)) value = options[i].substr(kOption.size());
  }
  const auto address = bus::parse_address(value);
  if (!address || address->port == 0 || !is_own_address(address->host)) return {};
  return *address;
}

/// Every address on which the house listens, with the name of its setting.
std::vector<std::pair<std::string, bus::Address>> listening_addresses(const Config& config) {
  const auto site = site_addresses(config);
  std::vector<std::pair<std::string, bus::Address>> addresses(site.begin(), site.end());
  for (int offset = 0; offset <= static_cast<int>(Port::payment_http); ++offset)
    addresses.emplace_back("machine.port", config.address(static_cast<Port>(offset)));
  if (const auto metrics = metrics_address(config)) addresses.emplace_back("machine.options", *metrics);
  return addresses;
}

}  // namespace

Result<void> check_site_encryption(const House& house) {
  const Config& config = house.config;
  bool is_allowed = house.allow_plaintext || config.has("site.certificate");
  for (const char* option : {"--certificate", "--proxy", "--allow-plaintext"})
    is_allowed = is_allowed || config.has_option("site.options", option);
  return bus::check_plaintext(config.web_address().host, is_allowed,
                              "Passwords would cross the network unprotected. Keep site.listen on loopback and set "
                              "site.domain, or set site.certificate, or add --proxy ADDRESS to site.options");
}

std::vector<SettingsProblem> check_settings(const House& house) {
  const Config& config = house.config;
  std::vector<SettingsProblem> problems;
  const auto check = [&problems](const char* section, const std::function<void()>& work) {
    if (std::string text = failure_of(work); !text.empty()) problems.push_back({section, std::move(text)});
    if (cli::interrupted()) fail_with(Exit::interrupted, "");
  };
  const TrialHouse trial(house);
  write_run_folder(trial.get(), house.has_secret("cluster.key") ? stored_cluster_key(house)
                                                                : keys::key_from(bus::random_bytes(keys::kKeyBytes)));
  check("machine", [&] { validate_program(node_program(trial.get())); });
  for (const char* name : {"machine.address", "machine.bind"})
    check("machine", [&] { check_own_address(name, config[name]); });
  check("site", [&] { validate_program(web_program(trial.get())); });
  check("site", [&] { check_own_address("site.listen", config.web_address().host); });
  check("site", [&] { check_site_ports(config); });
  if (config.has("site.domain")) {
    check("site", [&] { validate_caddy(trial.get()); });
    check("site", [&] { check_folder_setting(house, "site.certificates", "caddy"); });
  }
  check("mail", [&] { validate_program(mail_program(trial.get())); });
  check("payment", [&] {
    Program payment = payment_program(trial.get());
    payment.user = house.user("node");
    validate_program(payment);
  });
  check("alerts", [&] { config.validate("alerts"); });
  check("backups", [&] {
    config.validate("backups");
    check_folder_setting(house, "backups.folder", "node");
  });
  check("backups", [&] { check_restic_settings(house); });
  if (config["files.store"].starts_with('/'))
    check("files", [&] { check_folder_setting(house, "files.store", "node"); });
  return problems;
}

Words settings_warnings(const House& house, bool is_running) {
  Words warnings = public_address_warnings(house.config);
  if (!check_site_encryption(house))
    warnings.push_back("site.listen: " + bus::to_text(house.config.web_address()) +
                       " has no HTTPS, so the house starts only with --allow-plaintext, or with "
                       "GAVEL_ALLOW_PLAINTEXT=1 in its service's environment. The image's default command sets that "
                       "variable. For HTTPS, set site.certificate, or add --proxy ADDRESS to site.options");
  for (const char* name : {"backups.folder", "files.store", "site.certificates"}) {
    warn_of_hidden_paths(house, name, true, warnings);
    warn_of_missing_folder(house, name, warnings);
  }
  for (const char* name : {"site.certificate", "site.certificate-key", "site.options", "mail.options",
                           "payment.options", "machine.options", "machine.backup-command"})
    warn_of_hidden_paths(house, name, false, warnings);
  warn_of_hidden_paths(house, "machine.restic-repository", true, warnings);
  if (house.config.has("machine.restic-repository") && !is_restic_set_up(house))
    warnings.emplace_back(kKeepResticSecrets);
  std::set<std::uint16_t> own_ports;
  const auto read_own_ports = [&] {
    for (const auto& entry : listening_addresses(started_house(house.root).config)) own_ports.insert(entry.second.port);
  };
  if (is_running && !failure_of(read_own_ports).empty()) return warnings;
  for (const auto& [name, address] : listening_addresses(house.config))
    if (!own_ports.contains(address.port) && connect_to(address))
      warnings.push_back(name + ": another program listens on " + bus::to_text(address) +
                         "; stop it before you start the house, or choose another port");
  return warnings;
}

}  // namespace gavel::serve

#include "client/house/serve/running.hpp"

#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <utility>

#include "client/house/serve/agent.hpp"
#include "client/house/serve/backups.hpp"
#include "client/house/serve/date_question.hpp"
#include "client/house/serve/findings.hpp"
#include "client/house/serve/journals.hpp"
#include "client/house/serve/off_site_copy.hpp"
#include "client/house/serve/programs.hpp"
#include "client/house/serve/restic_download.hpp"
#include "client/house/serve/service_manager.hpp"
#include "client/house/serve/start_alert.hpp"
#include "client/print/output.hpp"
#include "client/remote/interrupts.hpp"
#include "common/bus/clock.hpp"
#include "common/store/file.hpp"

namespace gavel::serve {
namespace {

/// Restic can take minutes to give up on a repository, and bidders must not wait that long for their e-mail.
constexpr Duration kLongestMailDelay = 30s;

/// Caddy shares a port with another Caddy without an error, so its own check is not enough.
void check_ports(const Config& config) {
  const auto check = [](const bus::Address& address, const std::string& advice) {
    // A child may have the right to bind a low port although this process lacks it.
    if (listen_on(address) || errno == EACCES) return;
    const std::string why = std::generic_category().message(errno);
    fail_with(Exit::internal, "cannot listen on " + bus::to_text(address) + ": " + why + ". " + advice);
  };
  check(config.web_address(), "Choose another address with --listen");
  for (const Port port : {Port::agent, Port::webhook_relay})
    check(config.address(port), "Change machine.address or machine.port in house.toml");
  if (!config.has("site.domain")) return;
  for (const char* port : {"site.http-port", "site.https-port"})
    check(config.caddy_address(port),
          "If Debian's own Caddy service uses the port, run: systemctl disable --now caddy");
}

/// The operator may have linked the data folder to another disk, and give_to() follows no link. That folder may have
/// other contents, so only it and the journals change their owner.
void give_data_folder_to(const std::optional<User>& user, const House& house) {
  if (!user || !fs::is_symlink(house.data())) return give_to(user, house.data());
  if (user->uid != 0) give_to(user, live_journals(house));
  if (::chown(house.data().c_str(), user->uid, user->gid) != 0)
    fail_with_errno("cannot change the owner of " + house.data().string());
}

/// Runs the node once with --bootstrap, so that no restart can ever create a second cluster.
void bootstrap(const House& house) {
  const fs::path backup = read_file(house.bootstrap_file());
  // An earlier attempt has served no request. The folder itself stays, because it may be a mount point.
  give_data_folder_to(house.user("node") ? std::optional(User{}) : std::nullopt, house);
  for (const fs::path& folder : {house.node_data(), house.data() / "node-files", live_journals(house)})
    fs::remove_all(folder);
  fs::create_directory(live_journals(house));
  Program node = node_program(house);
  log("serve", backup.empty() ? "creating a new house in " + house.root.string() : "restoring " + backup.string());
  if (backup.empty())
    node.add({"--bootstrap", "--require-accounts", "--setup-token", house.run() / "setup-token"});
  else
    node.add({"--bootstrap", "--restore", stage_backup(house, backup)});
  give_data_folder_to(node.user, house);
  node.on_exit = [](int /*code*/) { return false; };
  {
    Supervisor supervisor;
    supervisor.start(node);
    while (supervisor.has("node") && !house.node_has_started() && !cli::interrupted()) supervisor.turn(20ms);
  }
  fs::remove(staged_backup(house));
  fs::remove_all(staged_files(house));
  if (!house.node_has_started())
    fail_with(cli::interrupted() ? Exit::interrupted : Exit::internal,
              "the cluster was not created; correct any error above, and run the command again");
  fs::remove(house.bootstrap_file());
  or_fail(store::sync_directory(house.root));
  if (is_within(backup, house.root / kDownloadFolder)) discard_downloaded_data(house);
}

void report_alert_settings(const House& house) {
  const std::string error = failure_of([&house] { house.config.validate("alerts"); });
  if (error.empty()) return;
  const std::string text =
      "a setting for alerts or the monitor is ignored, but bidding continues. Correct it and restart: " + error;
  log("serve", text);
  raise_finding(house, wire::finding::kSettingInvalid, text, "alerts");
}

void report_missing_safeguards(const House& house) {
  if (!has_off_site_copy(house))
    raise_finding(house, wire::finding::kNoOffSiteCopy, "this machine copies no backup off site", "settings");
  if (!house.config.has("machine.monitor-url"))
    raise_finding(house, wire::finding::kNoMonitor, "this machine reports to no outside monitor", "settings");
  if (std::getenv("GAVEL_IN_CONTAINER") != nullptr && !house.user("node"))
    raise_finding(house, wire::finding::kOneUser, "the programs share the user of their container", "container");
}

/// The folder has the messages from the time when the house was local, or from a release up to 1.8.0.
void report_unsent_mail(const House& house) {
  if (house.config.holds_mail())
    log("serve", "e-mail waits in the cluster until you set mail.smtp in " + house.settings_file().string());
  if (!house.config.mail_folder().empty()) return;
  const fs::path folder = house.root / "mail";
  std::size_t count = 0;
  std::error_code error;
  for (fs::directory_iterator entry(folder, error), end; !error && entry != end; entry.increment(error))
    if (entry->path().extension() == ".eml") ++count;
  if (count > 0)
    log_warning("serve", folder.string() + " has " + cli::plural(count, "message") +
                             " that Gavel never sent, and will not send. Send invoices and settlements again with "
                             "gavel ledger send, and then delete the folder");
}

bool accepts_visitors(const Config& config) {
  return connect_to(config.web_address()) &&
         (!config.has("site.domain") || connect_to(config.caddy_address("site.http-port")));
}

}  // namespace

void run_house(const House& house, bool trusts_clock, const std::function<void(const std::string&)>& on_ready) {
  ServiceManager manager;
  std::string agent_state;
  Program agent = agent_program(house);
  // A replaced server must hold its e-mail before it sends any.
  TimePoint mail_starts_at = house.config.has("machine.restic-repository") ? kNever : kLongAgo;
  agent.on_line = [&agent_state, &mail_starts_at](const std::string& line) {
    if (line == kAgentReady || line == kAgentReadyForSetup) {
      agent_state = line;
      mail_starts_at = std::min(mail_starts_at, bus::steady_now() + kLongestMailDelay);
    } else if (line == kAgentCheckedReplacement) {
      mail_starts_at = kLongAgo;
    } else {
      write_log_line(line);  // The agent names the sources of its lines itself.
    }
  };
  DateQuestion date;
  Program node = node_program(house);
  node.on_line = [&date](const std::string& line) {
    log("node", line);
    date.on_node_line(line);
  };
  // A later restart of the node may find another date, which the operator has not confirmed.
  if (trusts_clock) node.first_run_options = {"--trust-clock"};
  std::vector<Program> programs{node, agent, web_program(house)};
  if (house.config.has("site.domain")) programs.push_back(caddy_program(house));
  check_ports(house.config);
  prepare_findings(house);
  report_alert_settings(house);
  report_missing_safeguards(house);
  report_unsent_mail(house);
  prepare_programs(house);
  fs::current_path(house.root);
  if (fs::exists(house.bootstrap_file())) {
    manager.set_status("creating or restoring the cluster");
    bootstrap(house);
  }

  bool is_ready = false;
  Supervisor supervisor(house);
  for (Program& program : programs) {
    // An error during start-up needs the operator. Later, the rest of the house keeps serving.
    program.on_exit = [&house, &is_ready, name = program.name](int code) {
      if (is_ready || code <= 0) return true;
      fail_with(code == static_cast<int>(Exit::usage) ? Exit::usage : Exit::internal,
                "cannot start the house: " + name + " exited with code " + std::to_string(code) +
                    ". See its error in the log, and check " + house.settings_file().string());
    };
    supervisor.start(std::move(program));
  }
  bool has_started_mail = false;
  while (!cli::interrupted()) {
    if (bus::steady_now() >= mail_starts_at && !std::exchange(has_started_mail, true)) {
      const std::string trouble = failure_of([&] { start_optional(house, supervisor, "mail", mail_program); });
      if (!trouble.empty()) log("serve", trouble);
    }
    if (!agent_state.empty()) date.close();
    if (date.is_confirmed()) supervisor.restart("node", {"--trust-clock"});
    if (!is_ready)
      manager.set_status(date.is_open()        ? "waiting for a synchronized clock, or for --trust-clock"
                         : agent_state.empty() ? "waiting for the node and a quorum"
                                               : "waiting for the web server");
    supervisor.turn(is_ready ? 250ms : 50ms);
    if (is_ready || agent_state.empty() || !accepts_visitors(house.config)) continue;
    is_ready = true;
    reset_start_alert(house);
    // A browser sends the fragment to no server, so the token stays out of access logs.
    const bool has_link = agent_state == kAgentReadyForSetup && house.has_secret("setup-token");
    on_ready(has_link ? house.config.site_url() + "/office#/setup/" + read_file(house.keys() / "setup-token") : "");
    manager.serving(house.config.site_url());
  }
  log("serve", "stopping");
}

}  // namespace gavel::serve

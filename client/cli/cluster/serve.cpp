// serve, cluster invite and cluster move-payment: a complete house from one folder on each machine.
#include <pwd.h>
#include <sys/stat.h>
#include <unistd.h>

#include <csignal>

#include "client/cli/commands.hpp"
#include "client/house/serve/agent.hpp"
#include "client/house/serve/alerts.hpp"
#include "client/house/serve/backups.hpp"
#include "client/house/serve/invitation.hpp"
#include "client/house/serve/opening.hpp"
#include "client/house/serve/payment_role.hpp"
#include "client/house/serve/restic_copy.hpp"
#include "client/house/serve/running.hpp"
#include "client/house/serve/settings_check.hpp"
#include "client/house/serve/start_alert.hpp"
#include "client/house/serve/supervisor.hpp"
#include "common/bus/plaintext.hpp"
#include "common/unicode/decoding.hpp"

namespace gavel::cli {
namespace {

struct ServeOptions {
  serve::Opening opening;
  std::vector<std::string> assignments;
  bool back_up = false;
  bool verifies_files = false;
  bool claims_repository = false;
  bool test_alert = false;
  bool agent = false;
};

void explain_file_errors(const std::function<void()>& work) {
  try {
    work();
  } catch (const std::filesystem::filesystem_error& error) {
    fail_with(Exit::internal, "cannot use " + error.path1().string() + ": " + error.code().message());
  }
}

void announce_house(const Context& context, const serve::House& house, const std::string& setup_link) {
  const serve::Config& config = house.config;
  std::string mail = config.has("mail.smtp") ? config["mail.smtp"] : "none";
  if (const std::string folder = config.mail_folder(); !folder.empty()) mail = house.root / folder;
  if (!serve::failure_of([&config] { config.validate("mail"); }).empty()) mail = "none";
  std::string text = "\nGavel is serving " + config.site_url() +
                     "\n  Settings:      " + house.settings_file().string() +
                     "\n  E-mail:        " + (config.holds_mail() ? "waits until you set mail.smtp" : mail) +
                     "\n  Card payments: " + config.payment_mode() + "\n  Check it:      . " +
                     (house.root / "env").string() + " && gavel health --production\n";
  if (!setup_link.empty()) text += "\nTo set up your auction house, open this private link:\n  " + setup_link + "\n";
  context.output().line({{"url", config.site_url()},
                         {"setup_url", setup_link.empty() ? Row() : Row(setup_link)},
                         {"node", config["machine.name"]},
                         {"settings", house.settings_file().string()},
                         {"mail", mail},
                         {"payment", config.payment_mode()}},
                        text);
  std::cout.flush();
}

/// The running settings name commands and files, so only the user who can edit them may act on them.
void become_node_user(const serve::House& house) {
  const std::string file = house.run() / "house.toml";
  struct stat owner {};
  if (::lstat(file.c_str(), &owner) != 0) serve::fail_with_errno("cannot find the owner of " + file);
  if (owner.st_uid != ::geteuid()) {
    const passwd* entry = ::getpwuid(owner.st_uid);
    const auto user = entry == nullptr ? std::nullopt : serve::find_user(entry->pw_name);
    if (!user || !serve::become(*user))
      fail_with(Exit::internal, "cannot switch to user " + std::to_string(owner.st_uid) + ", who owns " + file +
                                    ". Run the command as that user");
  }
  std::filesystem::current_path(house.root);
}

void test_alerts(const Context& context, const serve::House& house) {
  become_node_user(house);  // Real alerts are sent as this user.
  const serve::TestAlert sent = serve::send_test_alert(house);
  const std::string recipients = harmless(joined(sent.recipients));
  context.output().record({{"recipients", sent.recipients}, {"destination", sent.destination}},
                          house.config.has("mail.smtp") ? "sent a test alert to " + recipients
                                                        : "wrote a test alert for " + recipients + " to the folder " +
                                                              sent.destination + "; to send alerts, set mail.smtp");
}

void back_up_house(const Context& context, const serve::House& house, const ServeOptions& options) {
  house.config.validate("backups");
  bool is_edited = false;
  serve::failure_of(
      [&] { is_edited = unicode::decode_text(serve::read_small_file(house.settings_file())) != house.config.text(); });
  if (is_edited) serve::log_warning("backup", "house.toml has changed; restart gavel serve to apply it to backups");
  // The backup must belong to the user who later removes it.
  become_node_user(house);
  if (::isatty(STDERR_FILENO) != 0) std::cerr << "gavel: backing up to " << house.backups().string() << '\n';
  std::string backup;
  const auto take = [&] {
    backup = serve::take_backup(house, options.verifies_files ? serve::FileCheck::all : serve::FileCheck::share);
  };
  options.claims_repository ? serve::claim_restic_repository(house, take) : take();
  if (!backup.empty()) context.output().record({{"backup", backup}}, "backup written to " + backup);
}

void report_valid_settings(const Context& context, const serve::OpenHouse& open) {
  const std::string file = open.house.settings_file();
  const serve::Words warnings = serve::settings_warnings(open.house, !open.lock);
  for (const std::string& warning : warnings) std::cerr << "gavel: warning: " << warning << '\n';
  context.output().record({{"settings", file}, {"running", !open.lock}, {"warnings", warnings}},
                          file + " is valid" + (open.lock ? "" : "; restart gavel serve to apply changes"));
}

/// It uses the settings of the latest start, because the current ones may be the cause.
void alert_of_failed_start(const std::string& folder, const Failure& failure) {
  if (failure.code == Exit::rejected || failure.code == Exit::interrupted) return;
  // This fails for a house that has never started, which has no one to alert.
  serve::failure_of([&] {
    const serve::House house = serve::started_house(folder);
    // The house may be running, and only this command may be wrong.
    struct stat owner {};
    if (::stat(house.root.c_str(), &owner) != 0 || owner.st_uid != ::geteuid() || !serve::try_lock(house.root)) return;
    become_node_user(house);
    serve::send_start_alert(house, failure.message);
  });
}

void start_house(const Context& context, const serve::Opening& opening) {
  const std::string folder = std::filesystem::absolute(opening.folder);  // The start changes the working directory.
  try {
    explain_file_errors([&] {
      const serve::OpenHouse open = serve::open_house(opening);
      serve::run_house(open.house, opening.trust_clock,
                       [&](const std::string& link) { announce_house(context, open.house, link); });
    });
  } catch (const Failure& failure) {
    alert_of_failed_start(folder, failure);
    throw;
  }
}

void serve_house(const Context& context, ServeOptions options) {
  ::umask(077);
  static_cast<void>(std::signal(SIGPIPE, SIG_IGN));
  serve::Opening& opening = options.opening;
  for (const std::string& assignment : options.assignments) {
    const auto equals = assignment.find('=');
    if (equals == std::string::npos) fail_with(Exit::usage, "--set expects SECTION.KEY=VALUE, such as backups.keep=30");
    opening.settings.emplace_back(assignment.substr(0, equals), assignment.substr(equals + 1));
  }
  if (options.test_alert) return test_alerts(context, serve::started_house(opening.folder));
  if (options.agent) return serve::run_agent(serve::started_house(opening.folder));
  if (options.back_up) return back_up_house(context, serve::started_house(opening.folder), options);
  if (opening.check) return report_valid_settings(context, serve::open_house(opening));
  start_house(context, opening);
}

void invite_machine(const Context& context, const std::string& folder, const std::string& file, bool store_is_shared) {
  if (std::filesystem::exists(std::filesystem::symlink_status(file)))
    fail_with(Exit::usage, file + " already exists; choose another name with --to");
  const serve::Invitation invitation = serve::invite_to(serve::started_house(folder), store_is_shared);
  serve::write_invitation(file, invitation);
  context.output().record({{"file", file}, {"nodes", invitation.nodes}, {"omitted", invitation.omitted}},
                          "wrote " + file +
                              ". It contains the cluster key and your passwords, so delete it after use.\nIt omits "
                              "this machine's own settings: " +
                              joined(invitation.omitted) +
                              ".\nCopy it to "
                              "each new machine, and run there: gavel serve DIR --join " +
                              std::filesystem::path(file).filename().string());
}

void move_payment_service(Context& context, const std::string& node, bool force) {
  if (!node.empty() && ::isatty(STDERR_FILENO) != 0)
    std::cerr << "gavel: moving the payment service to " << harmless(node) << '\n';
  const auto host =
      node.empty() ? serve::read_payment_host(context.cluster()) : serve::move_payment(context.cluster(), node, force);
  if (host.node.empty()) fail_with(Exit::not_found, "gavel serve does not run this cluster's payment service");
  context.output().record(
      {{"node", host.node}, {"address", host.address}, {"moving", host.address.empty()}},
      (host.address.empty() ? "the payment service is moving to " : "the payment service runs on ") +
          harmless(host.node));
}

}  // namespace

void add_serve_command(args::Command& app, Context& context) {
  auto* command = app.add_subcommand(
      "serve",
      "Run a complete auction house from one folder\n\n"
      "Examples:\n"
      "  gavel serve house                            try it on this machine\n"
      "  gavel serve house --domain bid.example.org   serve HTTPS to the public\n"
      "  gavel serve house --join house.invite        add this machine to a house\n"
      "  gavel serve house --test-alert               check that alerts reach the admins\n"
      "  gavel serve house --restore /mnt/backups     restore the latest backup\n"
      "  gavel serve house --restore restic:latest    restore the off-site copy in $RESTIC_REPOSITORY\n\n"
      "The first run creates the keys, the cluster and DIR/house.toml, and prints a link to the set-up. Options that "
      "change a setting are saved in that file. "
      "The command runs the node, the web server, mail, payment and backups until SIGTERM or Ctrl-C.");
  auto* options = app.keep<ServeOptions>();
  serve::Opening& opening = options->opening;
  command->add_option("DIR", opening.folder, "Keep the house in this folder")->required()->check(given);
  auto* backup = command->add_option("BACKUP", opening.backup,
                                     "With --restore, use this backup, the latest in this folder, or restic:ID "
                                     "(default: the house's own, or else restic:latest)");
  const auto setting = [&](const char* option, const char* name, const char* type, const char* help) {
    return command
        ->add_option_function<std::string>(
            option, [options, name](const std::string& value) { options->opening.settings.emplace_back(name, value); },
            help)
        ->check(given)
        ->type_name(type);
  };
  auto* join =
      command->add_option("--join", opening.invitation, "Join a house with this file from gavel cluster invite")
          ->check(given)
          ->type_name("FILE");
  auto* restore =
      command->add_flag("--restore", opening.restore, "Restore the house from a backup, and run it")->excludes(join);
  backup->needs(restore)->check(given);
  command
      ->add_flag("--rehearse", opening.rehearse,
                 "With --restore, omit the backup's settings, so that no e-mail or payment leaves this copy")
      ->needs(restore);
  const std::array changes{
      join,
      restore,
      setting("--domain", "site.domain", "NAME",
              "Serve HTTPS at this name, with certificates from Let's Encrypt, whose terms you thereby accept"),
      setting("--listen", "site.listen", "HOST:PORT",
              "Run the web server on this IP address and port (default: 127.0.0.1:7480)"),
      setting("--address", "machine.address", "IP", "Let other machines reach the node at this address"),
      setting("--name", "machine.name", "NAME", "Name this machine's node"),
      command->add_option("--set", options->assignments, "Change any setting, such as backups.keep=30; repeatable")
          ->allow_extra_args(false)
          ->type_name("KEY=VALUE"),
      command->add_flag("--check", opening.check,
                        "Check the settings and save them if they are valid, but start nothing")};
  command->add_flag("--allow-plaintext", opening.allow_plaintext, "Serve the site on a network address without HTTPS")
      ->envname(bus::kAllowPlaintextVariable);
  command->add_flag("--trust-clock", opening.trust_clock, "Confirm today's date after more than 30 days of downtime")
      ->envname("GAVEL_TRUST_CLOCK");
  auto* back_up = command->add_flag("--back-up", options->back_up, "Back up the running house now, and exit");
  command
      ->add_flag("--claim-repository", options->claims_repository,
                 "End an off-site conflict with a replaced server, and keep this house")
      ->needs(back_up);
  command
      ->add_flag("--verify-files", options->verifies_files,
                 "With --back-up, verify and repair every photograph and other file")
      ->needs(back_up);
  auto* agent = command->add_flag("--agent", options->agent, "Run only the agent (gavel serve starts it for you)")
                    ->excludes(back_up);
  auto* test_alert = command->add_flag("--test-alert", options->test_alert, "Send a test alert to the admins, and exit")
                         ->excludes(back_up)
                         ->excludes(agent);
  for (args::Option* change : changes) change->excludes(test_alert)->excludes(back_up)->excludes(agent);
  command->callback(
      context.deferred([&context, options] { explain_file_errors([&] { serve_house(context, *options); }); }));
}

void add_machine_commands(args::Command& cluster, Context& context) {
  auto* invite = cluster.add_subcommand("invite",
                                        "Write a secret file with which other machines join\n\n"
                                        "Examples:\n"
                                        "  gavel cluster invite /var/lib/gavel-house --to house.invite\n\n"
                                        "Run it on a machine where gavel serve is running. The file contains the "
                                        "cluster key and the settings, and works until you rotate the key.");
  auto* folder = cluster.keep<std::string>("/var/lib/gavel-house");
  auto* file = cluster.keep<std::string>("house.invite");
  invite->add_option("DIR", *folder, "Invite to the house in this folder")->check(given)->capture_default_str();
  invite->add_option("--to", *file, "Write to this new file")->check(given)->capture_default_str()->type_name("FILE");
  auto* is_shared = cluster.keep<bool>();
  invite->add_flag("--store-is-shared", *is_shared, "Confirm that every machine mounts the file store's folder");
  invite->callback(context.deferred([&context, folder, file, is_shared] {
    explain_file_errors([&] { invite_machine(context, *folder, *file, *is_shared); });
  }));

  auto* move = cluster.add_subcommand("move-payment",
                                      "Move the payment service to another machine\n\n"
                                      "Examples:\n"
                                      "  gavel cluster move-payment                 show where it runs\n"
                                      "  gavel cluster move-payment south\n"
                                      "  gavel cluster move-payment south --force   when its machine is lost\n\n"
                                      "Both machines must use gavel serve. The journal moves with the service. "
                                      "Payments wait for a moment, and bids are not affected.");
  auto* node = cluster.keep<std::string>();
  auto* force = cluster.keep<bool>();
  auto* target = move->add_option("NODE", *node, "Move it to the machine of this node")->check(given);
  move->add_flag("--force", *force, "Use the new machine's copy of the journal. Switch the old machine off first")
      ->needs(target);
  move->callback(context.deferred([&context, node, force] { move_payment_service(context, *node, *force); }));
}

}  // namespace gavel::cli

#include "client/house/serve/alert_delivery.hpp"

#include <unistd.h>

#include <iomanip>
#include <sstream>

#include "client/house/serve/programs.hpp"
#include "client/remote/account_queries.hpp"
#include "common/bus/clock.hpp"
#include "common/requests/people.hpp"

namespace gavel::serve {
namespace {

constexpr Duration kTimeToDeliver = 2min;

/// Fails with the program's last line of output.
void run_delivery(Program program) {
  std::optional<int> code;
  std::string last_line = program.name + " failed";
  program.on_line = [&last_line](const std::string& line) { last_line = line; };
  program.on_exit = [&code](int status) {
    code = status;
    return false;
  };
  Supervisor supervisor;
  supervisor.start(std::move(program));
  const TimePoint deadline = bus::steady_now() + kTimeToDeliver;
  while (!code && !cli::interrupted() && bus::steady_now() < deadline) supervisor.turn(50ms);
  if (code != 0) fail_with(Exit::no_quorum, code ? last_line : "the server did not respond in time");
}

Program alert_mail_program(const House& house) {
  // This process runs as the node's user, who can neither become the mail user nor open that user's files.
  House own = house;
  own.config.set("users.node", "");
  Program mail = mail_program(own);
  mail.user.reset();
  std::ranges::replace(mail.command, (house.run() / "mail.key").string(), house.operator_settings().key);
  std::ranges::replace(mail.command, (house.root / house.config.mail_folder()).string(), alert_folder(house).string());
  std::ranges::replace(mail.command, (house.run() / "smtp-password").string(), std::string("/dev/stdin"));
  mail.input = house.config["mail.password"];
  return mail;
}

}  // namespace

AlertRecipients read_alert_recipients(cli::Cluster& cluster) {
  AlertRecipients found;
  if (!cli::need(cluster.standing("shop/customers")) || !cli::need(cluster.standing("house/people"))) return found;
  for (const customers::Account& account : cli::need(cli::all_accounts(cluster))) {
    ++found.accounts_read;
    if (account.profile.role != shop::AccountRole::house) continue;
    const people::People listed =
        cli::need(cluster.call(people::AskListedPeople{{people::PersonRef{0, account.name}}}));
    for (const people::Person& person : listed.people)
      if (person.email_verified) found.addresses.push_back(person.details.email);
  }
  return found;
}

fs::path alert_folder(const House& house) {
  const fs::path usual = house.root / house.config.mail_folder();
  return ::access(usual.c_str(), W_OK) == 0 ? usual : house.data() / "mail";
}

void send_alert(const House& house, const std::string& address, const Alert& alert) {
  if (house.config.holds_mail()) fail_with(Exit::usage, "this house has no SMTP server; set mail.smtp in house.toml");
  Program mail = alert_mail_program(house);
  const std::string site = house.config.site_url();
  mail.add({"alert"});
  // Every user can read a command line, but not the environment.
  mail.environment = {"GAVEL_MAIL_ALERT_TO=" + address,
                      "GAVEL_MAIL_ALERT_SUBJECT=[" + site.substr(site.find("://") + 3) + "] " + alert.subject,
                      "GAVEL_MAIL_ALERT_TEXT=" + alert.text + "Gavel on the machine " + house.config["machine.name"] +
                          " sent this alert to the admins of " + site + "\n"};
  run_delivery(std::move(mail));
}

void check_alert_settings(const House& house) {
  Program mail = alert_mail_program(house);
  mail.add({"--check-config"});
  run_delivery(std::move(mail));
}

void request_monitor_url(const House& house) {
  Program curl{"curl", {find_program("curl", "curl"), "--disable", "--silent", "--show-error", "--fail", "--globoff"}};
  curl.add({"--location", "--max-redirs", "5", "--proto-redir", "=http,https"});
  curl.add({"--max-time", "10", "--output", "/dev/null", "--config", "-"});
  // The address usually contains a token, and every user can read a command line.
  std::ostringstream options;
  options << "url = " << std::quoted(house.config["machine.monitor-url"]) << '\n';
  curl.input = options.str();
  run_delivery(std::move(curl));
}

}  // namespace gavel::serve

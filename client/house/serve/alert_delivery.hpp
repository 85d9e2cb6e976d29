// Sends alerts to admins and requests to the outside monitor. Sending does not use the cluster.
#pragma once

#include "client/house/serve/alert_rules.hpp"
#include "client/house/serve/house.hpp"

namespace gavel::serve {

struct AlertRecipients {
  Words addresses;  ///< The verified addresses of the admins.
  std::size_t accounts_read = 0;
};
/// Needs a quorum.
AlertRecipients read_alert_recipients(cli::Cluster& cluster);

/// Fails unless the mail server accepts the message.
void send_alert(const House& house, const std::string& address, const Alert& alert);
/// Fails if this user cannot use the mail settings and the files that they name. It sends nothing.
void check_alert_settings(const House& house);
/// Where alerts go without a mail server.
fs::path alert_folder(const House& house);

void request_monitor_url(const House& house);

}  // namespace gavel::serve

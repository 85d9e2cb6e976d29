// Where a message goes: to an SMTP server, or into a folder.
#pragma once

#include <memory>
#include <string>

#include "common/base/result.hpp"
#include "common/wire/people/mail.hpp"
#include "tools/mail/message.hpp"

namespace gavel::mail {

struct Delivery {
  Outcome outcome = Outcome::sent;
  std::string reason = {};    ///< For the log. It contains no personal details.
  std::string response = {};  ///< The server's own words, which may quote the address. Only staff may see them.
};

class Transport {
 public:
  virtual ~Transport() = default;
  virtual Delivery send(const Message& message) = 0;
};

struct SmtpSettings {
  std::string url = {};  ///< smtp://HOST:PORT or smtps://HOST:PORT
  std::string user = {};
  std::string password = {};
  std::string ca_file = {};
  bool without_tls = false;
  Duration timeout = std::chrono::seconds(30);  ///< For one message.
};

/// Keeps its connection open between messages.
std::unique_ptr<Transport> smtp_transport(SmtpSettings settings);
/// Names each file after the Message-ID, so a retry replaces its earlier file.
Result<std::unique_ptr<Transport>> folder_transport(const std::string& folder);

}  // namespace gavel::mail

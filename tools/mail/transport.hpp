// Where a message goes: to an SMTP server, or into a folder.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "common/base/result.hpp"
#include "common/wire/people/mail.hpp"
#include "tools/mail/message.hpp"

namespace gavel::mail {

/// What a failure concerns.
enum class Scope : std::uint8_t {
  message,  ///< Only this message or its recipient.
  unclear,  ///< Other messages will show.
  account   ///< Every message: the server, the login, the sender's address or a quota.
};

struct Delivery {
  Outcome outcome = Outcome::sent;
  std::string reason = {};       ///< For the log. It contains no personal details.
  std::string response = {};     ///< The server's own words, which may quote the address. Only staff may see them.
  Scope scope = Scope::message;  ///< With a wider scope, the queue keeps even a rejected message.
};

class Transport {
 public:
  virtual ~Transport() = default;
  /// `keep_waiting` is called at least once a second while a server works. If it returns false, the attempt ends.
  virtual Delivery send(const Message& message, const std::function<bool()>& keep_waiting) = 0;
};

struct SmtpSettings {
  std::string url = {};  ///< smtp://HOST:PORT or smtps://HOST:PORT. A path is the name for EHLO.
  std::string user = {};
  std::string password = {};
  std::string ca_file = {};
  bool without_tls = false;
  std::optional<Duration> timeout = {};  ///< For one attempt. Without it, each step has the timeout of RFC 5321.
};

/// Keeps its connection open between messages.
std::unique_ptr<Transport> smtp_transport(SmtpSettings settings);
/// Names each file after the Message-ID, so a retry replaces its earlier file.
Result<std::unique_ptr<Transport>> folder_transport(const std::string& folder);

}  // namespace gavel::mail

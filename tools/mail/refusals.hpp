// Tells an SMTP server's refusal of one message from trouble with the account. The three-digit code cannot: servers
// use 550 for an unknown recipient, a daily quota and a refused relay alike.
#pragma once

#include <cstdint>
#include <string>

#include "tools/mail/transport.hpp"

namespace gavel::mail {

/// The steps of one attempt, in order.
enum class SmtpStep : std::uint8_t { greeting, login, sender, recipient, data, content, confirmation };

/// `response` is a whole 4xx or 5xx response, with its lines joined by spaces.
Delivery judge_refusal(SmtpStep step, const std::string& response);

/// Replaces the address, in any case and with either form of its domain, by "recipient".
std::string without_address(std::string response, const std::string& address);

}  // namespace gavel::mail

// The name that gavel-mail gives in EHLO. RFC 5321, 4.1.1.1 requires a fully qualified domain name or an address
// literal, and strict servers refuse the bare host name that libcurl would send.
#pragma once

#include <string>

namespace gavel::mail {

/// libcurl takes the name from the path of the URL. If the URL has none, this adds the machine's name if that is fully
/// qualified, or else the address from which the machine reaches the server.
std::string with_greeting_name(const std::string& url);

}  // namespace gavel::mail

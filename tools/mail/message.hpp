// An e-mail message, and its form on the wire (RFC 5322 with MIME).
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/base/bytes.hpp"
#include "common/base/time.hpp"

namespace gavel::mail {

struct Mailbox {
  std::string name = {};
  std::string address = {};
};

struct Attachment {
  std::string file_name = {};
  Bytes bytes = {};
  std::string type = "application/pdf";
};

/// Names, the subject, the bodies and file names may be any text. Addresses must pass is_address.
struct Message {
  std::string id = {};  ///< The Message-ID without its angle brackets.
  WallTime date = {};
  Mailbox from = {};
  Mailbox to = {};
  std::string reply_to = {};
  std::string subject = {};
  std::string text = {};
  std::string html = {};
  std::string unsubscribe_url = {};
  std::vector<Attachment> attachments = {};
};

/// Whether the text is one address that is safe in a header and in an SMTP command.
bool is_address(std::string_view text);

/// The address with its domain in ASCII form. The part before the "@" has no such form.
std::string with_ascii_domain(const std::string& address);
/// Whether the sender's or the recipient's address requires a server with SMTPUTF8 (RFC 6531).
bool needs_smtputf8(const Message& message);

/// Lines end with CRLF.
std::string to_mime(const Message& message);

}  // namespace gavel::mail

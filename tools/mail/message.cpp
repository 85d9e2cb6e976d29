#include "tools/mail/message.hpp"

#include <sodium.h>

#include <algorithm>
#include <array>
#include <ctime>

#include "common/base/escape.hpp"
#include "common/base/utf8.hpp"
#include "common/unicode/domain.hpp"
#include "common/unicode/unicode.hpp"

namespace gavel::mail {
namespace {

// "=_" occurs in neither quoted-printable nor base64, so no content can imitate a boundary.
constexpr std::string_view kOuterBoundary = "=_gavel_mixed";
constexpr std::string_view kInnerBoundary = "=_gavel_alternative";

bool is_control(char c) { return static_cast<unsigned char>(c) < ' ' || c == '\x7f'; }
bool is_printable_ascii(char c) { return c >= ' ' && c < '\x7f'; }
bool is_alphanumeric(char c) { return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }

std::string escaped_byte(char c) {
  constexpr std::string_view kDigits = "0123456789ABCDEF";
  const auto byte = static_cast<unsigned char>(c);
  return {'=', kDigits[byte / 16U], kDigits[byte % 16U]};
}

std::string base64(std::string_view bytes) {
  std::string text(sodium_base64_encoded_len(bytes.size(), sodium_base64_VARIANT_ORIGINAL), '\0');
  sodium_bin2base64(text.data(), text.size(), reinterpret_cast<const unsigned char*>(bytes.data()), bytes.size(),
                    sodium_base64_VARIANT_ORIGINAL);
  text.pop_back();
  return text;
}

std::string base64_lines(std::string_view bytes) {
  constexpr std::size_t kBytesInLine = 57;
  std::string text;
  for (std::size_t at = 0; at < bytes.size(); at += kBytesInLine)
    text += base64(bytes.substr(at, kBytesInLine)) + "\r\n";
  return text;
}

std::string quoted_printable(std::string_view text) {
  constexpr std::size_t kLongestLine = 75;
  std::string out;
  std::size_t column = 0;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const char c = text[at];
    if (c == '\n') {
      out += "\r\n";
      column = 0;
      continue;
    }
    const bool ends_line = at + 1 == text.size() || text[at + 1] == '\n';
    const bool is_literal = is_printable_ascii(c) && c != '=' && !(c == ' ' && ends_line);
    const std::size_t width = is_literal ? 1 : 3;
    if (column + width > kLongestLine) {
      out += "=\r\n";
      column = 0;
    }
    if (is_literal)
      out += c;
    else
      out += escaped_byte(c);
    column += width;
  }
  return out;
}

/// Encoded words (RFC 2047), one on each line. No word splits a character.
std::string encoded_words(std::string text) {
  constexpr std::size_t kBytesInWord = 39;
  std::ranges::replace_if(text, is_control, ' ');
  std::string out;
  for (std::string_view rest = text; !rest.empty();) {
    // Invalid UTF-8 may have no boundary.
    const std::size_t size = std::max<std::size_t>(utf8_prefix(rest, kBytesInWord).size(), 1);
    out += (out.empty() ? "=?UTF-8?B?" : "\r\n =?UTF-8?B?") + base64(rest.substr(0, size)) + "?=";
    rest.remove_prefix(size);
  }
  return out;
}

bool needs_encoding(const std::string& text) {
  constexpr std::size_t kLongestPlain = 200;
  return text.size() > kLongestPlain || !std::ranges::all_of(text, is_printable_ascii) ||
         text.find("=?") != std::string::npos;
}

std::string mailbox_text(const Mailbox& mailbox) {
  if (mailbox.name.empty()) return with_ascii_domain(mailbox.address);
  const bool can_quote = !needs_encoding(mailbox.name) && mailbox.name.find_first_of("\"\\") == std::string::npos;
  return (can_quote ? '"' + mailbox.name + "\" <" : encoded_words(mailbox.name) + "\r\n <") +
         with_ascii_domain(mailbox.address) + ">";
}

/// The program keeps the C locale, so the names are English as RFC 5322 requires.
std::string date_text(WallTime time) {
  const std::time_t seconds = time.micros / 1'000'000;
  std::tm parts{};
  gmtime_r(&seconds, &parts);
  std::array<char, 64> text{};
  return {text.data(), std::strftime(text.data(), text.size(), "%a, %d %b %Y %H:%M:%S +0000", &parts)};
}

std::string file_name_parameter(const std::string& name) {
  const auto is_safe = [](char c) { return is_alphanumeric(c) || c == '.' || c == '-' || c == '_'; };
  if (std::ranges::all_of(name, is_safe)) return "filename=\"" + name + '"';
  return "filename*=UTF-8''" + percent_encoded(name);
}

std::string multipart(std::string_view type, std::string_view boundary, const std::vector<std::string>& parts) {
  const std::string delimiter = "\r\n--" + std::string(boundary);
  std::string text =
      "Content-Type: multipart/" + std::string(type) + "; boundary=\"" + std::string(boundary) + "\"\r\n";
  for (const std::string& part : parts) text.append(delimiter).append("\r\n").append(part);
  return text + delimiter + "--\r\n";
}

std::string text_part(std::string_view type, std::string_view text) {
  return "Content-Type: text/" + std::string(type) +
         "; charset=UTF-8\r\nContent-Transfer-Encoding: quoted-printable\r\n\r\n" + quoted_printable(text);
}

std::string attachment_part(const Attachment& file) {
  return "Content-Type: " + file.type + "\r\nContent-Disposition: attachment; " + file_name_parameter(file.file_name) +
         "\r\nContent-Transfer-Encoding: base64\r\n\r\n" + base64_lines(file.bytes);
}

}  // namespace

bool is_address(std::string_view text) {
  constexpr std::size_t kLongestAddress = 254;
  const auto at = text.find('@');
  return at != std::string_view::npos && at != 0 && at + 1 < text.size() && at == text.rfind('@') &&
         text.size() <= kLongestAddress && std::ranges::none_of(text, is_control) &&
         text.find_first_of(" <>(),;:\\\"[]") == std::string_view::npos && unicode::ascii_domain(text.substr(at + 1));
}

std::string with_ascii_domain(const std::string& address) {
  const auto start = address.rfind('@') + 1;
  const auto domain = unicode::ascii_domain(std::string_view(address).substr(start));
  return domain ? address.substr(0, start) + *domain : address;
}

bool needs_smtputf8(const Message& message) {
  return !unicode::is_ascii(with_ascii_domain(message.from.address) + with_ascii_domain(message.to.address));
}

std::string to_mime(const Message& message) {
  std::string out;
  const auto header = [&out](std::string_view name, const std::string& value) {
    if (!value.empty()) out.append(name).append(": ").append(value).append("\r\n");
  };
  header("Message-ID", "<" + message.id + ">");
  header("Date", date_text(message.date));
  header("From", mailbox_text(message.from));
  header("To", mailbox_text(message.to));
  if (const std::string reply_to = with_ascii_domain(message.reply_to);
      unicode::is_ascii(reply_to) || needs_smtputf8(message))
    header("Reply-To", reply_to);
  header("Subject", needs_encoding(message.subject) ? encoded_words(message.subject) : message.subject);
  header("Auto-Submitted", "auto-generated");
  if (!message.unsubscribe_url.empty()) {
    header("List-Unsubscribe", "<" + message.unsubscribe_url + ">");
    header("List-Unsubscribe-Post", "List-Unsubscribe=One-Click");
  }
  header("MIME-Version", "1.0");
  std::vector parts{
      multipart("alternative", kInnerBoundary, {text_part("plain", message.text), text_part("html", message.html)})};
  if (message.attachments.empty()) return out + parts.front();
  for (const Attachment& file : message.attachments) parts.push_back(attachment_part(file));
  return out + multipart("mixed", kOuterBoundary, parts);
}

}  // namespace gavel::mail

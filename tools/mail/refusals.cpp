#include "tools/mail/refusals.hpp"

#include <algorithm>
#include <initializer_list>
#include <sstream>

#include "common/base/ascii.hpp"

namespace gavel::mail {
namespace {

class RefusalText {
 public:
  /// Addresses are left out, because a visitor chooses the words in theirs.
  explicit RefusalText(const std::string& response) : code_(response.substr(0, 3)) {
    std::istringstream words(lower_case(response.substr(std::min<std::size_t>(4, response.size()))));
    for (std::string word; words >> word;) {
      if (text_.empty() && (word.starts_with("4.") || word.starts_with("5."))) status_ = word.substr(2);
      if (word.find('@') == std::string::npos) text_.append(word).append(" ");
    }
  }

  const std::string& code() const { return code_; }

  bool is_about_login() const {
    return code_ == "530" || code_ == "534" || code_ == "535" ||
           mentions({"authentication required", "not authenticated"});
  }
  /// Microsoft 365 also uses 5.7.139 for a wrong password, so that status proves nothing.
  bool refuses_all_passwords(SmtpStep step) const {
    return (step == SmtpStep::login && has_status({"7.30"})) ||
           mentions({"basic authentication", "smtpclientauthentication is disabled", "security defaults"});
  }
  bool is_about_quota() const {
    return has_status({"4.5"}) || (!is_about_full_mailbox() && !is_about_size() &&
                                   mentions({"quota", "sending limit", "daily", "hourly", "rate limit", "ratelimit",
                                             "throttl", "too many messages", "per hour", "per day"}));
  }
  bool is_about_sender() const {
    return has_status({"1.7", "1.8", "2.252", "7.60"}) ||
           mentions({"sender", "from address", "send as", "sendas", "not verified"});
  }
  bool is_about_relay() const {
    return mentions({"relay access", "relaying", "to relay", "relay not", "relay denied"});
  }
  bool is_about_size() const { return has_status({"2.3", "3.4"}) || mentions({"size", "too large", "too big"}); }
  /// The other 5.6.x codes are left out, because a faulty filter gives them to every message.
  bool is_about_content() const {
    return is_about_size() || has_status({"6.7"}) || mentions({"virus", "malware", "attachment"});
  }
  bool is_about_full_mailbox() const {
    // At submission, the full mailbox is the sender's, which keeps a copy of each message.
    return (has_status({"2.2"}) || mentions({"mailbox full", "mailbox is full"})) && !mentions({"submission"});
  }
  bool is_about_recipient(SmtpStep step) const {
    if (code_ == "556" || has_status({"1.1", "1.2", "1.3", "1.6", "1.10"}) ||
        mentions({"no such user", "user unknown", "unknown user", "unknown recipient", "recipient unknown",
                  "invalid recipient"}))
      return true;
    // Servers use these words for the sender's host, domain and account too, and some delay that refusal until RCPT.
    return (step == SmtpStep::recipient || mentions({"recipient"})) &&
           !mentions({"helo", "ehlo", "client host", "hostname", "reverse", "ptr ", "spf", "dkim", "dmarc",
                      "sending domain", "your domain", "your account", "mail from"}) &&
           (has_status({"2.1"}) || is_about_full_mailbox() || is_about_domain() ||
            mentions({"no such", "invalid address", "does not exist", "not found", "unrouteable", "unroutable"}));
  }
  /// Without a more precise cause, 552 in response to MAIL refuses the announced size (RFC 1870).
  bool is_plain_552() const {
    return code_ == "552" && status_.empty() && !is_about_sender() && !is_about_full_mailbox();
  }

 private:
  bool is_about_domain() const {
    return has_status({"4.4"}) ||
           mentions({"mx record", "no mx", "null mx", "dns mx", "nxdomain", "unknown domain", "domain unknown",
                     "invalid domain", "host unknown", "domain does not accept", "not resolve", "not be resolved"});
  }
  bool has_status(std::initializer_list<std::string_view> any) const { return std::ranges::count(any, status_) > 0; }
  bool mentions(std::initializer_list<std::string_view> any) const {
    return std::ranges::any_of(any, [this](std::string_view words) { return text_.find(words) != std::string::npos; });
  }

  std::string code_;
  std::string status_;  ///< The enhanced status code of RFC 3463 without its class, such as "4.5".
  std::string text_;
};

/// What the response finds wrong with the account. Null if it names nothing.
const char* account_problem(SmtpStep step, const RefusalText& text) {
  if (text.refuses_all_passwords(step))
    return "the provider has turned off password logins, and gavel-mail does not support OAuth; send through a relay "
           "or another provider";
  if (step == SmtpStep::login || text.is_about_login())
    return "the SMTP server requires a valid login, or TLS; check --smtp-user, the password and --no-tls";
  if (text.is_about_quota())
    return "the mail account has reached a sending limit; wait, or have your provider raise it";
  if (text.is_about_relay()) return "the SMTP server refuses to relay; check --smtp and --smtp-user";
  if (text.is_about_sender() || (step == SmtpStep::sender && text.code().starts_with('5')))
    return "the SMTP server does not accept the sender's address; check --from";
  return nullptr;
}

}  // namespace

Delivery judge_refusal(SmtpStep step, const std::string& response) {
  const RefusalText text(response);
  Delivery delivery{response.starts_with('5') ? Outcome::rejected : Outcome::deferred,
                    "the SMTP server responded with " + text.code(), response};
  // The MAIL command announces the size of the message.
  if (step >= SmtpStep::sender && (text.is_about_size() || (step == SmtpStep::sender && text.is_plain_552())) &&
      !text.is_about_quota())
    return delivery;
  const char* const problem = account_problem(step, text);
  if (problem != nullptr) delivery.reason = problem;
  if (step <= SmtpStep::sender || text.code() == "530") delivery.outcome = Outcome::deferred;
  // Whatever a response to RCPT says, a visitor's address may have caused it.
  if (step <= SmtpStep::sender || (problem != nullptr && step != SmtpStep::recipient))
    delivery.scope = Scope::account;
  else if (problem != nullptr || !(text.is_about_recipient(step) || text.is_about_content()))
    delivery.scope = Scope::unclear;
  return delivery;
}

std::string without_address(std::string response, const std::string& address) {
  for (const std::string& form : {lower_case(address), lower_case(with_ascii_domain(address))}) {
    constexpr std::string_view kInstead = "recipient";
    for (auto at = lower_case(response).find(form); at != std::string::npos;
         at = lower_case(response).find(form, at + kInstead.size()))
      response.replace(at, form.size(), kInstead);
  }
  return response;
}

}  // namespace gavel::mail

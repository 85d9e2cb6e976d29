// Sends through an SMTP server with libcurl. It follows the dialogue, because libcurl reports neither the step that
// failed nor the whole response, and has only one timeout for all steps.
#include <curl/curl.h>
#include <sys/socket.h>
#include <unistd.h>

#include <set>
#include <utility>

#include "common/bus/clock.hpp"
#include "common/unicode/unicode.hpp"
#include "tools/mail/greeting.hpp"
#include "tools/mail/refusals.hpp"

namespace gavel::mail {
namespace {

/// libcurl would prefer Kerberos or NTLM, which need more than a password. The connection is always encrypted.
constexpr const char* kPlainMechanisms = "AUTH=PLAIN;AUTH=LOGIN";
constexpr const char* kChallengeMechanisms = "AUTH=CRAM-MD5;AUTH=DIGEST-MD5;AUTH=NTLM";
/// libcurl's own timeouts must not come before ours.
constexpr long kCurlTimeoutSeconds = 3600;

/// RFC 5321, 4.5.3.2. A server that is slow to confirm has usually accepted the message, so a retry would repeat it.
Duration timeout_of(SmtpStep step) {
  if (step == SmtpStep::data) return std::chrono::minutes(2);
  if (step == SmtpStep::content) return std::chrono::minutes(3);
  return std::chrono::minutes(step == SmtpStep::confirmation ? 10 : 5);
}

struct SmtpAttempt {
  std::string content = {};
  bool needs_utf8 = false;
  const std::function<bool()>* keep_waiting = nullptr;  ///< Null once the attempt has ended.

  std::size_t sent = 0;
  SmtpStep step = SmtpStep::greeting;
  TimePoint began = bus::steady_now();
  TimePoint last_write = began;
  std::string refusal = {};     ///< The response to the last command, if it began with 4 or 5.
  std::string mechanisms = {};  ///< The line in which the server offers them.
  bool has_quit = false;
  bool lacks_utf8 = false;
  bool timed_out = false;
  bool cancelled = false;
};

class Smtp final : public Transport {
 public:
  explicit Smtp(SmtpSettings settings) : settings_(std::move(settings)) {}
  ~Smtp() override { disconnect(); }
  Smtp(const Smtp&) = delete;
  Smtp& operator=(const Smtp&) = delete;

  Delivery send(const Message& message, const std::function<bool()>& keep_waiting) override {
    const bool was_connected = !sockets_.empty();
    CURLcode code = perform(message, keep_waiting);
    // Servers limit the age of a connection and its number of messages. A new connection tells that from real trouble.
    if (code != CURLE_OK && was_connected && attempt_.step == SmtpStep::sender && !attempt_.timed_out &&
        !attempt_.cancelled)
      code = perform(message, keep_waiting);
    if (found_no_mechanism(code)) {
      uses_challenge_ = !uses_challenge_;
      code = perform(message, keep_waiting);
    }
    return code == CURLE_OK ? Delivery{} : failure(code, message);
  }

 private:
  template <class Value>
  void set(CURLoption option, Value value) {
    curl_easy_setopt(curl_.get(), option, value);
  }

  CURLcode perform(const Message& message, const std::function<bool()>& keep_waiting) {
    attempt_ = {to_mime(message), needs_smtputf8(message)};
    if (!curl_) {
      curl_.reset(curl_easy_init());
      if (!curl_) return CURLE_FAILED_INIT;
      configure();
    }
    const std::unique_ptr<curl_slist, decltype(&curl_slist_free_all)> recipients(
        curl_slist_append(nullptr, ("<" + with_ascii_domain(message.to.address) + ">").c_str()), curl_slist_free_all);
    set(CURLOPT_MAIL_FROM, ("<" + with_ascii_domain(message.from.address) + ">").c_str());
    set(CURLOPT_MAIL_RCPT, recipients.get());
    set(CURLOPT_INFILESIZE_LARGE, static_cast<curl_off_t>(attempt_.content.size()));
    attempt_.keep_waiting = &keep_waiting;
    const CURLcode code = curl_easy_perform(curl_.get());
    attempt_.keep_waiting = nullptr;
    // On the same connection, a late response would be taken for that of the next message.
    if (code != CURLE_OK) disconnect();
    return code;
  }

  void configure() {
    set(CURLOPT_URL, with_greeting_name(settings_.url).c_str());
    set(CURLOPT_PROXY, "");
    set(CURLOPT_NOSIGNAL, 1L);
    set(CURLOPT_USE_SSL, static_cast<long>(settings_.without_tls ? CURLUSESSL_NONE : CURLUSESSL_ALL));
    if (!settings_.ca_file.empty()) set(CURLOPT_CAINFO, settings_.ca_file.c_str());
    if (!settings_.user.empty()) {
      set(CURLOPT_USERNAME, settings_.user.c_str());
      set(CURLOPT_PASSWORD, settings_.password.c_str());
      set(CURLOPT_LOGIN_OPTIONS, uses_challenge_ ? kChallengeMechanisms : kPlainMechanisms);
    }
    set(CURLOPT_CONNECTTIMEOUT, kCurlTimeoutSeconds);
    set(CURLOPT_SERVER_RESPONSE_TIMEOUT, kCurlTimeoutSeconds);
    set(CURLOPT_UPLOAD, 1L);
    set(CURLOPT_VERBOSE, 1L);
    set(CURLOPT_NOPROGRESS, 0L);
    set(CURLOPT_READFUNCTION, &Smtp::read_content);
    set(CURLOPT_DEBUGFUNCTION, &Smtp::on_traffic);
    set(CURLOPT_XFERINFOFUNCTION, &Smtp::on_progress);
    set(CURLOPT_SOCKOPTFUNCTION, &Smtp::on_socket);
    set(CURLOPT_CLOSESOCKETFUNCTION, &Smtp::close_socket);
    for (const CURLoption context :
         {CURLOPT_READDATA, CURLOPT_DEBUGDATA, CURLOPT_XFERINFODATA, CURLOPT_SOCKOPTDATA, CURLOPT_CLOSESOCKETDATA})
      set(context, this);
  }

  void shut_down(int how) const {
    for (const curl_socket_t socket : sockets_) ::shutdown(socket, how);
  }

  /// Sends QUIT, but does not wait for a server that may hang.
  void disconnect() {
    shut_down(SHUT_RD);
    curl_.reset();
  }

  static int on_socket(void* context, curl_socket_t socket, curlsocktype /*purpose*/) {
    static_cast<Smtp*>(context)->sockets_.insert(socket);
    return CURL_SOCKOPT_OK;
  }

  static int close_socket(void* context, curl_socket_t socket) {
    static_cast<Smtp*>(context)->sockets_.erase(socket);
    return ::close(socket);
  }

  static std::size_t read_content(char* buffer, std::size_t size, std::size_t count, void* context) {
    SmtpAttempt& attempt = static_cast<Smtp*>(context)->attempt_;
    const std::size_t copied = attempt.content.copy(buffer, size * count, attempt.sent);
    attempt.sent += copied;
    attempt.step = attempt.sent == attempt.content.size() ? SmtpStep::confirmation : SmtpStep::content;
    attempt.last_write = bus::steady_now();
    return copied;
  }

  static int on_traffic(CURL* /*curl*/, curl_infotype type, char* data, std::size_t size, void* context) {
    auto& self = *static_cast<Smtp*>(context);
    if (self.attempt_.keep_waiting == nullptr) return 0;
    const std::string_view text(data, size);
    if (type == CURLINFO_HEADER_OUT) self.on_command(text.substr(0, text.find_first_of("\r\n")));
    if (type == CURLINFO_HEADER_IN) self.on_response(text.substr(0, text.find_first_of("\r\n")));
    return 0;
  }

  void on_command(std::string_view line) {
    attempt_.has_quit = line == "QUIT";
    if (attempt_.has_quit) return shut_down(SHUT_RD);
    attempt_.last_write = bus::steady_now();
    attempt_.refusal.clear();
    if (line.starts_with("EHLO ")) attempt_.step = SmtpStep::greeting;
    if (line.starts_with("AUTH ")) attempt_.step = SmtpStep::login;
    if (line.starts_with("RCPT TO:")) attempt_.step = SmtpStep::recipient;
    if (line == "DATA") attempt_.step = SmtpStep::data;
    if (!line.starts_with("MAIL FROM:")) return;
    attempt_.step = SmtpStep::sender;
    attempt_.lacks_utf8 = attempt_.needs_utf8 && line.find(" SMTPUTF8") == std::string_view::npos;
    if (attempt_.lacks_utf8) shut_down(SHUT_RDWR);  // libcurl would send the address regardless.
  }

  void on_response(std::string_view line) {
    if (line.starts_with("250-AUTH ") || line.starts_with("250 AUTH ")) attempt_.mechanisms = line;
    if ((line.starts_with('4') || line.starts_with('5')) && !attempt_.has_quit &&
        attempt_.refusal.size() < max_reason(kLevel))
      attempt_.refusal.append(attempt_.refusal.empty() ? "" : " ").append(line);
  }

  static int on_progress(void* context, curl_off_t /*a*/, curl_off_t /*b*/, curl_off_t /*c*/, curl_off_t /*d*/) {
    auto& self = *static_cast<Smtp*>(context);
    SmtpAttempt& attempt = self.attempt_;
    if (attempt.keep_waiting == nullptr) return 0;
    const std::optional<Duration>& timeout = self.settings_.timeout;
    attempt.timed_out =
        attempt.timed_out ||
        bus::steady_now() >= (timeout ? attempt.began + *timeout : attempt.last_write + timeout_of(attempt.step));
    attempt.cancelled = attempt.cancelled || !(*attempt.keep_waiting)();
    return attempt.timed_out || attempt.cancelled ? 1 : 0;
  }

  bool found_no_mechanism(CURLcode code) const {
    return code == CURLE_LOGIN_DENIED && attempt_.step == SmtpStep::greeting;
  }

  Delivery failure(CURLcode code, const Message& message) const {
    const auto of_account = [](std::string reason, std::string response = {}) {
      return Delivery{Outcome::deferred, std::move(reason), std::move(response), Scope::account};
    };
    if (attempt_.lacks_utf8 && unicode::is_ascii(with_ascii_domain(message.from.address)))
      return {Outcome::rejected,
              "the address is not ASCII before the @, and the SMTP server lacks SMTPUTF8; ask for another address"};
    if (attempt_.lacks_utf8) return of_account("the SMTP server lacks SMTPUTF8; use an ASCII address for --from");
    if (found_no_mechanism(code))
      return of_account("the SMTP server offers no login with a password; if it requires OAuth, send through a relay",
                        attempt_.mechanisms);
    if (code == CURLE_USE_SSL_FAILED)
      return of_account("the SMTP server does not offer STARTTLS; use smtps://, or --no-tls for a local relay",
                        attempt_.refusal);
    if (code == CURLE_PEER_FAILED_VERIFICATION)
      return of_account(
          "the SMTP server's certificate is not trusted, or is for another name; check --smtp and --smtp-ca");
    if (!attempt_.refusal.empty()) return judge_refusal(attempt_.step, attempt_.refusal);
    if (attempt_.cancelled) return {Outcome::deferred, "gavel-mail stopped before the SMTP server responded"};
    return {Outcome::deferred,
            std::string("cannot send through the SMTP server: ") +
                curl_easy_strerror(attempt_.timed_out ? CURLE_OPERATION_TIMEDOUT : code),
            {},
            attempt_.step <= SmtpStep::sender ? Scope::account : Scope::unclear};
  }

  SmtpSettings settings_;
  SmtpAttempt attempt_;
  bool uses_challenge_ = false;
  std::set<curl_socket_t> sockets_;
  std::unique_ptr<CURL, decltype(&curl_easy_cleanup)> curl_{nullptr, curl_easy_cleanup};
};

}  // namespace

std::unique_ptr<Transport> smtp_transport(SmtpSettings settings) { return std::make_unique<Smtp>(std::move(settings)); }

}  // namespace gavel::mail

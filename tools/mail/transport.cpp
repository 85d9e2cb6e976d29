#include "tools/mail/transport.hpp"

#include <curl/curl.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <utility>

#include "client/remote/private_file.hpp"

namespace gavel::mail {
namespace {

class Smtp final : public Transport {
 public:
  explicit Smtp(SmtpSettings settings) : settings_(std::move(settings)) {}

  Delivery send(const Message& message) override {
    if (!curl_) return {Outcome::deferred, "cannot initialize libcurl"};
    content_ = to_mime(message);
    sent_ = 0;
    refusal_.clear();
    const std::string from = "<" + message.from.address + ">";
    const std::unique_ptr<curl_slist, decltype(&curl_slist_free_all)> recipients(
        curl_slist_append(nullptr, ("<" + message.to.address + ">").c_str()), curl_slist_free_all);
    configure();
    set(CURLOPT_MAIL_FROM, from.c_str());
    set(CURLOPT_MAIL_RCPT, recipients.get());
    const CURLcode code = curl_easy_perform(curl_.get());
    return code == CURLE_OK ? Delivery{} : failure(code);
  }

 private:
  template <class Value>
  void set(CURLoption option, Value value) {
    curl_easy_setopt(curl_.get(), option, value);
  }

  void configure() {
    set(CURLOPT_URL, settings_.url.c_str());
    set(CURLOPT_ERRORBUFFER, error_.data());
    set(CURLOPT_PROXY, "");
    set(CURLOPT_NOSIGNAL, 1L);
    set(CURLOPT_USE_SSL, static_cast<long>(settings_.without_tls ? CURLUSESSL_NONE : CURLUSESSL_ALL));
    if (!settings_.ca_file.empty()) set(CURLOPT_CAINFO, settings_.ca_file.c_str());
    if (!settings_.user.empty()) {
      set(CURLOPT_USERNAME, settings_.user.c_str());
      set(CURLOPT_PASSWORD, settings_.password.c_str());
    }
    set(CURLOPT_TIMEOUT_MS, static_cast<long>(settings_.timeout / std::chrono::milliseconds(1)));
    set(CURLOPT_UPLOAD, 1L);
    set(CURLOPT_INFILESIZE_LARGE, static_cast<curl_off_t>(content_.size()));
    set(CURLOPT_READFUNCTION, &Smtp::read_content);
    set(CURLOPT_READDATA, this);
    set(CURLOPT_HEADERFUNCTION, &Smtp::on_response);
    set(CURLOPT_HEADERDATA, this);
  }

  static std::size_t read_content(char* buffer, std::size_t size, std::size_t count, void* context) {
    auto& self = *static_cast<Smtp*>(context);
    const std::size_t copied = self.content_.copy(buffer, size * count, self.sent_);
    self.sent_ += copied;
    return copied;
  }

  static std::size_t on_response(char* data, std::size_t size, std::size_t count, void* context) {
    const std::string_view line(data, size * count);
    if (line.starts_with('4') || line.starts_with('5'))
      static_cast<Smtp*>(context)->refusal_ = line.substr(0, line.find_first_of("\r\n"));
    return line.size();
  }

  /// Only a 5xx response to the message itself is permanent. A wrong password, sender or certificate affects every
  /// message, so those messages wait until the operator has corrected it.
  Delivery failure(CURLcode code) const {
    const std::string status = refusal_.substr(0, 3);
    if (code == CURLE_LOGIN_DENIED || status == "530")
      return {Outcome::deferred,
              "the SMTP server requires a valid login, or TLS; check --smtp-user, the password and --no-tls", refusal_};
    if (code == CURLE_USE_SSL_FAILED)
      return {Outcome::deferred,
              "the SMTP server does not offer STARTTLS; use smtps://, or --no-tls for a local relay"};
    if (code == CURLE_PEER_FAILED_VERIFICATION)
      return {Outcome::deferred,
              "the SMTP server's certificate is not trusted, or is for another name; check --smtp and --smtp-ca"};
    // Only libcurl's text says which command failed. 552 refuses the size of this message, and not the sender.
    if (std::string_view(error_.data()).starts_with("MAIL failed") && status.starts_with('5') && status != "552")
      return {Outcome::deferred, "the SMTP server does not accept the sender's address; check --from", refusal_};
    const bool about_message = code == CURLE_SEND_ERROR || code == CURLE_WEIRD_SERVER_REPLY || code == CURLE_RECV_ERROR;
    if (status.empty() || !about_message)
      return {Outcome::deferred, std::string("cannot send through the SMTP server: ") + curl_easy_strerror(code),
              refusal_};
    return {status.starts_with('5') ? Outcome::rejected : Outcome::deferred, "the SMTP server responded with " + status,
            refusal_};
  }

  SmtpSettings settings_;
  std::string content_;
  std::size_t sent_ = 0;
  std::string refusal_;  ///< The last response that began with 4 or 5.
  std::array<char, CURL_ERROR_SIZE> error_{};
  /// It comes last, because closing the connection calls on_response.
  std::unique_ptr<CURL, decltype(&curl_easy_cleanup)> curl_{curl_easy_init(), curl_easy_cleanup};
};

class Folder final : public Transport {
 public:
  explicit Folder(std::filesystem::path folder) : folder_(std::move(folder)) {}

  Delivery send(const Message& message) override {
    const auto path = folder_ / (message.id.substr(0, message.id.find('@')) + ".eml");
    const auto written = cli::write_private(path.string(), to_mime(message));
    return written ? Delivery{} : Delivery{Outcome::deferred, written.error().message};
  }

 private:
  std::filesystem::path folder_;
};

}  // namespace

std::unique_ptr<Transport> smtp_transport(SmtpSettings settings) { return std::make_unique<Smtp>(std::move(settings)); }

Result<std::unique_ptr<Transport>> folder_transport(const std::string& folder) {
  std::error_code error;
  std::filesystem::create_directories(folder, error);
  if (error) return fail("cannot create the folder " + folder + ": " + error.message());
  return std::make_unique<Folder>(folder);
}

}  // namespace gavel::mail

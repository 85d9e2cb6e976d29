#include "client/web/http/certificate.hpp"

#include <sys/stat.h>

#include <iostream>

#include "common/bus/clock.hpp"

namespace gavel::web {
namespace {

constexpr Duration kCertificateCheckInterval = 2s;
constexpr Duration kExpiryNotice = 14 * 24h;

/// A null time is the present.
Duration time_between(const ASN1_TIME* from, const ASN1_TIME* to) {
  int days = 0;
  int seconds = 0;
  ASN1_TIME_diff(&days, &seconds, from, to);
  constexpr int kCentury = 36'500;  // Some certificates last until the year 9999.
  return std::clamp(days, -kCentury, kCentury) * 24h + seconds * 1s;
}

}  // namespace

Certificate::Certificate(Loop& loop, std::string file, std::string key_file)
    : file_(std::move(file)), key_file_(std::move(key_file)), timer_(loop, [this] { check(); }) {}

/// The change time also covers a correction of the permissions, and the inode covers a link that points elsewhere.
std::string Certificate::version_of_files() const {
  std::string version;
  for (const std::string& file : {file_, key_file_})
    if (struct stat status{}; ::stat(file.c_str(), &status) == 0)
      for (const auto& part : {std::to_string(status.st_ino), std::to_string(status.st_size),
                               std::to_string(status.st_ctim.tv_sec), std::to_string(status.st_ctim.tv_nsec)})
        version.append(part).append(" ");
  return version;
}

Result<void> Certificate::load() {
  if (file_.empty()) return {};
  timer_.within(kCertificateCheckInterval);
  tried_version_ = version_of_files();
  return read_certificate(file_, key_file_).map([this](TlsContext loaded) {
    context_ = std::move(loaded);
    warn_at_ = kLongAgo;
    warn_of_expiry();
  });
}

void Certificate::reload() {
  if (const auto loaded = load(); !loaded)
    std::cerr << "gavel-web: certificate reload failed, so the previous certificate stays in use: "
              << loaded.error().message << '\n';
  else if (context_)
    std::cerr << "gavel-web: loaded the certificate " << file_ << '\n';
}

void Certificate::check() {
  if (version_of_files() != tried_version_) reload();
  warn_of_expiry();
  timer_.within(kCertificateCheckInterval);
}

void Certificate::warn_of_expiry() {
  const X509* leaf = SSL_CTX_get0_certificate(context_.get());
  const Duration left = time_between(nullptr, X509_get0_notAfter(leaf));
  const Duration lifetime = time_between(X509_get0_notBefore(leaf), X509_get0_notAfter(leaf));
  const bool expired = left <= Duration{};
  if (std::exchange(was_expired_, expired) != expired) warn_at_ = kLongAgo;
  // A short-lived certificate is not overdue until most of its life has passed.
  if (left > std::min(kExpiryNotice, lifetime / 4) || bus::steady_now() < warn_at_) return;
  warn_at_ = bus::steady_now() + 24h;
  const std::string when = left < 48h ? "less than 2 days" : std::to_string(left / 24h) + " days";
  std::cerr << "gavel-web: warning: the certificate " << file_
            << (expired ? " has expired, so browsers refuse the site" : " expires in " + when)
            << ". Renew it; the server loads the new files by itself\n";
}

}  // namespace gavel::web

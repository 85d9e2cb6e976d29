#include "client/house/serve/machine_checks.hpp"

#include <openssl/ssl.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <ctime>
#include <memory>

#include "client/house/serve/findings.hpp"
#include "client/house/serve/public_address.hpp"
#include "client/print/times.hpp"
#include "common/bus/clock.hpp"

namespace gavel::serve {
namespace {

struct CertificateLife {
  WallTime from;
  WallTime until;
};

WallTime certificate_time(const ASN1_TIME* time) {
  std::tm parts{};
  ASN1_TIME_to_tm(time, &parts);
  return WallTime{} + std::chrono::seconds(::timegm(&parts));
}

using TlsSession = std::unique_ptr<SSL, void (*)(SSL*)>;

struct TlsHandshake {
  TlsSession session{nullptr, SSL_free};  ///< Null if the handshake has failed.
  bool has_response = false;              ///< A refusal is a response too.
};

/// It does not verify the certificate.
TlsHandshake start_tls(const Descriptor& socket, std::string name) {
  const std::unique_ptr<SSL_CTX, void (*)(SSL_CTX*)> context(SSL_CTX_new(TLS_client_method()), SSL_CTX_free);
  TlsSession tls(SSL_new(context.get()), SSL_free);
  if (!socket || !tls) return {};
  SSL_set_fd(tls.get(), socket.get());
  if (!name.empty()) SSL_ctrl(tls.get(), SSL_CTRL_SET_TLSEXT_HOSTNAME, TLSEXT_NAMETYPE_host_name, name.data());
  if (SSL_connect(tls.get()) == 1) return {std::move(tls), true};
  return {.has_response = BIO_number_read(SSL_get_rbio(tls.get())) > 0};
}

/// 0 if there is no response.
int http_status(const bus::Address& server, const std::string& target, const std::string& name, bool uses_tls) {
  const std::string request = "GET " + target + " HTTP/1.1\r\nHost: " + (name.empty() ? bus::to_text(server) : name) +
                              "\r\nConnection: close\r\n\r\n";
  const Descriptor socket = connect_to(server);
  std::string response(std::string_view("HTTP/1.1 200").size(), '\0');
  if (uses_tls) {
    const TlsSession tls = start_tls(socket, name).session;
    if (tls && SSL_write(tls.get(), request.data(), static_cast<int>(request.size())) > 0)
      SSL_read(tls.get(), response.data(), static_cast<int>(response.size()));
  } else if (socket && ::send(socket.get(), request.data(), request.size(), MSG_NOSIGNAL) > 0) {
    ::recv(socket.get(), response.data(), response.size(), MSG_WAITALL);
  }
  int status = 0;
  if (response.starts_with("HTTP/1."))
    std::from_chars(&response[response.size() - 3], response.data() + response.size(), status);
  return status;
}

std::optional<CertificateLife> served_certificate(const TlsSession& tls) {
  const X509* certificate = tls ? SSL_get0_peer_certificate(tls.get()) : nullptr;
  if (certificate == nullptr) return {};
  return CertificateLife{certificate_time(X509_get0_notBefore(certificate)),
                         certificate_time(X509_get0_notAfter(certificate))};
}

/// `name` is empty for the operator's own certificate. There is no finding if the one `elsewhere` is better.
/// Returns nothing, and changes no finding, if the server does not respond.
std::optional<CertificateState> check_certificate(const House& house, const bus::Address& server,
                                                  const std::string& name, const char* subject,
                                                  CertificateState elsewhere = CertificateState::missing) {
  const Descriptor socket = connect_to(server);
  const TlsHandshake handshake = start_tls(socket, name);
  if (!handshake.has_response) return {};
  const auto life = served_certificate(handshake.session);
  const WallTime now = bus::wall_now();
  const std::string site = name.empty() ? "the site" : name;
  const std::string advice = name.empty() ? "Renew the file that site.certificate names"
                                          : "Check that the name points to this machine and that ports 80 and 443 are "
                                            "open, and read the log lines that start with caddy";
  CertificateState state = CertificateState::missing;
  if (life && now >= life->from && now < life->until)
    state = life->until - now < (life->until - life->from) / 4 ? CertificateState::expiring : CertificateState::good;
  if (std::max(state, elsewhere) != CertificateState::missing)
    clear_finding(house, wire::finding::kCertificateMissing, subject);
  else
    raise_finding(house, wire::finding::kCertificateMissing,
                  "serves no valid certificate for " + site + ", so browsers cannot connect. " + advice, subject);
  if (life && state == CertificateState::expiring && elsewhere != CertificateState::good)
    raise_finding(house, wire::finding::kCertificateExpiring,
                  "the certificate for " + site + " expires at " + cli::iso(life->until) + ". " + advice, subject);
  else
    clear_finding(house, wire::finding::kCertificateExpiring, subject);
  return state;
}

bool is_shared_setting(const std::string& name) {
  if (name.ends_with(".options")) return false;  // These often name local files.
  constexpr std::array kShared{"site.domain", "site.url",     "mail.",  "payment.",
                               "files.store", "files.region", "alerts."};
  return std::ranges::any_of(kShared, [&name](const char* start) { return name.starts_with(start); });
}

}  // namespace

SiteCertificates check_certificates(const House& house, CertificateState elsewhere, bool has_other_machines) {
  constexpr auto kAbsent = CertificateState::missing;
  // A silent server shows no fault of its certificates. The probe of the site then reports the outage.
  constexpr SiteCertificates kUnchecked{kAbsent, false, true};
  const Config& config = house.config;
  if (config.has("site.certificate")) {
    const auto own = check_certificate(house, config.web_address(), "", "site");
    return own ? SiteCertificates{*own, *own != kAbsent, *own != kAbsent} : kUnchecked;
  }
  if (!config.has("site.domain")) return {};
  const bus::Address caddy = config.caddy_address("site.https-port");
  const auto alias = config.has("machine.alias") ? check_certificate(house, caddy, config["machine.alias"], "alias")
                                                 : std::optional(kAbsent);
  if (!alias) return kUnchecked;
  const bool has_alias = *alias != kAbsent;
  // If visitors reach this machine by its alias, the main domain may point to another one.
  if (!has_alias) elsewhere = kAbsent;
  const auto domain = check_certificate(house, caddy, config["site.domain"], "site", elsewhere);
  if (!domain) return kUnchecked;
  const bool has_domain = std::max(*domain, elsewhere) != kAbsent;
  // If the main domain's machine is lost, bidders continue through the aliases of the others.
  return {*domain, has_domain && (has_alias || !config.has("machine.alias")),
          has_domain || (has_alias && has_other_machines)};
}

bool site_responds(const House& house) {
  const Config& config = house.config;
  // The web server refuses this path without asking the cluster. Caddy's HTTP port needs no certificate.
  constexpr const char* kTarget = "/api/are-you-there";
  return http_status(config.web_address(), kTarget, "", web_server_has_tls(config)) != 0 &&
         (!config.has("site.domain") || http_status(config.caddy_address("site.http-port"), kTarget, "", false) != 0);
}

bool site_reaches_cluster(const Config& config) {
  return http_status(config.web_address(), "/api/health", "", web_server_has_tls(config)) == 200;
}

bool serves_expired_certificate(const Config& config) {
  const bool has_domain = config.has("site.domain");
  if (!has_domain && !web_server_has_tls(config)) return false;
  const Descriptor socket = connect_to(has_domain ? config.caddy_address("site.https-port") : config.web_address());
  const auto life = served_certificate(start_tls(socket, config["site.domain"]).session);
  return life && life->until <= bus::wall_now();
}

std::string probe_bidding(const House& house, const SiteCertificates& certificates) {
  const Config& config = house.config;
  constexpr const char* kTarget = "/api/health?bidding";
  int status = 0;
  if (config.has("site.domain")) {
    const bool needs_alias = certificates.domain == CertificateState::missing && config.has("machine.alias");
    const char* name = needs_alias ? "machine.alias" : "site.domain";
    status = http_status(config.caddy_address("site.https-port"), kTarget, config[name], true);
  } else {
    status = http_status(config.web_address(), kTarget, "", web_server_has_tls(config));
  }
  const std::string advice = ". Read the log lines that start with serve, web or caddy";
  if (status == 0) return "its site does not respond. Lots are extended while no machine's site responds" + advice;
  // A rate limit for this one address says nothing about other visitors.
  if (status == 200 || status == 429) return probe_public_address(house);
  return "its site responds with status " + std::to_string(status) + advice;
}

Words shared_settings(const House& house) {
  const Bytes secret = house.cluster_key().secret;
  Words hashes;
  for (const std::string& name : Config::names()) {
    if (!is_shared_setting(name)) continue;
    const Bytes salted = Bytes(secret).append(name).append("=").append(house.config[name]);
    std::array<unsigned char, EVP_MAX_MD_SIZE> hash{};
    EVP_Digest(salted.data(), salted.size(), hash.data(), nullptr, EVP_sha256(), nullptr);
    hashes.push_back((name + "=").append(hash.begin(), hash.begin() + 16));
  }
  return hashes;
}

Words differing_settings(const Words& own, const Words& other) {
  Words names;
  for (const std::string& setting : own) {
    const std::string name = setting.substr(0, setting.find('='));
    if (std::ranges::any_of(other,
                            [&](const std::string& one) { return one.starts_with(name + "=") && one != setting; }))
      names.push_back(name);
  }
  return names;
}

}  // namespace gavel::serve

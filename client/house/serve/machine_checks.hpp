// The checks of a machine's site and settings that its node cannot make.
#pragma once

#include "client/house/serve/house.hpp"

namespace gavel::serve {

/// From worst to best.
enum class CertificateState : std::uint8_t { missing, expiring, good };

struct SiteCertificates {
  CertificateState domain = CertificateState::good;
  bool are_sufficient = true;  ///< None is missing that this machine needs.
  bool admit_visitors = true;  ///< False if missing certificates keep all browsers from this machine.
};

/// Connects as a visitor would, and raises or clears the findings about certificates. `elsewhere` is the best
/// certificate that another machine has for the main domain.
SiteCertificates check_certificates(const House& house, CertificateState elsewhere, bool has_other_machines);

/// Whether this machine's web server and Caddy send any response. It needs no cluster.
bool site_responds(const House& house);

/// Whether this machine's web server can reach a quorum.
bool site_reaches_cluster(const Config& config);

/// Whether this machine serves an expired certificate for the site. One that was never issued has not expired.
bool serves_expired_certificate(const Config& config);

/// Requests /api/health?bidding as a visitor would, through Caddy if there is a domain, and then checks site.url.
/// Returns why bidders cannot bid and what to do, or an empty string.
std::string probe_bidding(const House& house, const SiteCertificates& certificates);

/// NAME=HASH for each setting that all machines must share. The cluster key salts the hashes, because some are secrets.
Words shared_settings(const House& house);
/// The names of the settings that both lists have, with different values.
Words differing_settings(const Words& own, const Words& other);

}  // namespace gavel::serve

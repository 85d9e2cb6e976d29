#include "client/house/serve/public_address.hpp"

#include <algorithm>
#include <array>
#include <ctime>
#include <fstream>

#include "client/house/serve/findings.hpp"
#include "client/house/serve/run_once.hpp"
#include "client/print/output.hpp"
#include "common/base/ascii.hpp"

namespace gavel::serve {
namespace {

constexpr const char* kHealthyResponse = R"({"house":)";
constexpr const char* kResponseWithoutCluster = R"({"verdict":"unavailable",)";
constexpr const char* kProxyAdvice = R"(set site.options = ["--proxy", "ADDRESS"] with the address of your proxy)";

bool has_web_option(const Config& config, std::string_view name) {
  return std::ranges::any_of(config.list("site.options"), [name](const auto& word) { return word.starts_with(name); });
}

struct PublicAddress {
  bool is_https = false;
  std::string host = {};
  std::string origin = {};  ///< As a browser writes it: in lower case, and without a default port.
  std::string path = {};
};

PublicAddress public_address_in(const Config& config) {
  const std::string url = lower_case(config.site_url());
  const bool is_https = url.starts_with("https:");
  const std::size_t start = std::min(url.find(':') + 3, url.size());
  const std::size_t path = std::min(url.find('/', start), url.size());
  std::string origin = url.substr(0, path);
  if (origin.ends_with(is_https ? ":443" : ":80")) origin.resize(origin.rfind(':'));
  const std::string authority = origin.substr(start);
  const auto numeric = bus::parse_address(authority);
  return {is_https, numeric ? numeric->host : authority.substr(0, authority.find(':')), origin,
          config.site_url().substr(path)};
}

struct PublicResponse {
  std::string text = {};
  std::string status = {};
  std::string error = {};  ///< Why there is no response.
  int exit_code = 0;
  std::optional<WallTime> certificate_until = {};

  bool contains(const char* part) const { return text.find(part) != std::string::npos; }
};

/// Reads a line of curl's %{certs}.
std::optional<WallTime> certificate_expiry_in(const std::string& line) {
  std::tm parts{};
  if (::strptime(line.c_str(), "Expire date:%b %d %T %Y GMT", &parts) == nullptr) return {};
  return WallTime{} + std::chrono::seconds(::timegm(&parts));
}

/// `options` for curl override the usual ones.
PublicResponse request_public_health(const Config& config, const Words& options = {}) {
  constexpr std::size_t kMostBytes = 4096;
  const PublicAddress address = public_address_in(config);
  Program curl{"curl", {find_program("curl", "curl"), "--disable", "--silent", "--show-error", "--globoff"}};
  curl.add({"--noproxy", "*", "--max-time", "10", "--write-out", R"(\n%{http_code}\n)"});
  // A bid carries this header, and the web server refuses it if a proxy hides the scheme or the host.
  curl.add({"--header", "Origin: " + address.origin});
  curl.add({"--url", address.origin + address.path + "/api/health"});
  curl.add(options);
  PublicResponse response;
  curl.on_line = [&response](const std::string& line) {
    if (response.text.size() < kMostBytes) response.text += line;
    // The site's own certificate is the first of the chain.
    if (!response.certificate_until) response.certificate_until = certificate_expiry_in(line);
    if (!line.empty()) (line.starts_with("curl: ") ? response.error : response.status) = line;
  };
  response.exit_code = run_once(std::move(curl));
  if (response.exit_code != 0 && response.error.empty()) response.error = "curl " + describe_exit(response.exit_code);
  return response;
}

std::string public_failure_in(const PublicResponse& response) {
  if (!response.error.empty()) return "cannot be reached (" + cli::harmless(response.error) + ")";
  if (response.status != "200") return "responds with status " + cli::harmless(response.status);
  return response.contains(kHealthyResponse) ? "" : "shows another site";
}

}  // namespace

bool web_server_has_tls(const Config& config) {
  return config.has("site.certificate") || has_web_option(config, "--certificate");
}

bool has_own_proxy(const Config& config) { return has_web_option(config, "--proxy"); }

AddressVisit visit_public_address(const Config& config) {
  const PublicResponse response =
      request_public_health(config, {"--insecure", "--max-time", "4", "--write-out", R"(\n%{certs}\n%{http_code}\n)"});
  // The connection failed, timed out, had no TLS handshake, or closed early. See EXIT CODES in curl(1).
  constexpr std::array kNoResponse{7, 28, 35, 52, 55, 56};
  AddressVisit visit{.lacks_cluster = response.status == "503" && response.contains(kResponseWithoutCluster),
                     .certificate_until = response.certificate_until};
  if (response.status == "200" && response.contains(kHealthyResponse))
    visit.state = AddressState::works;
  else if (std::ranges::count(kNoResponse, response.exit_code) > 0 && !response.contains("Resolving timed out"))
    visit.state = AddressState::silent;
  return visit;
}

bool names_public_address(const House& house, const fs::path& record) {
  std::string url;
  std::getline(std::ifstream(record), url);
  return url == house.config.site_url();
}

Words public_address_warnings(const Config& config) {
  if (!config.has("site.url")) return {};
  const PublicAddress address = public_address_in(config);
  const bool has_tls = web_server_has_tls(config);
  const bool has_domain = config.has("site.domain");
  const bool has_proxy = has_own_proxy(config);
  const bool is_local = address.host == "localhost" || bus::is_loopback(address.host);
  Words warnings;
  if (has_domain && !has_proxy && address.host != config["site.domain"] && address.host != config["machine.alias"])
    warnings.emplace_back("site.url: Caddy serves only site.domain, so links lead elsewhere; remove site.url");
  if (!address.path.empty() && !has_web_option(config, "--base-path"))
    warnings.emplace_back("site.url: the pages do not work below a path unless site.options has --base-path");
  if (has_domain || has_proxy) return warnings;
  if (has_tls && !address.is_https)
    warnings.emplace_back("site.url: the web server accepts only HTTPS; begin the address with https://");
  if (!has_tls && address.is_https)
    warnings.push_back(std::string("site.url: browsers cannot log in or bid over HTTPS; set site.certificate, or ") +
                       kProxyAdvice);
  else if (!is_local && bus::is_loopback(config.web_address().host))
    warnings.push_back(std::string("site.url: the web server accepts only local visitors; change site.listen, or ") +
                       kProxyAdvice);
  return warnings;
}

std::string probe_public_address(const House& house) {
  const std::string url = house.config.site_url();
  if (names_public_address(house, lost_address_record(house)))
    return url +
           " does not work, and a machine is unreachable. Start or reconnect that machine, or point the address at "
           "another one. Lots are extended while the address works for no machine. If it works in a browser, end that "
           "with: gavel cluster remove NAME";
  if (!house.config.has("site.url")) return {};
  PublicResponse response;
  if (auto error = failure_of([&] { response = request_public_health(house.config); }); !error.empty())
    response.error = std::move(error);
  // A rate limit for this one address says nothing about other visitors.
  if (cli::interrupted() || response.status == "429") return {};
  const fs::path record = house.data() / "site-reached";
  const bool was_reached = names_public_address(house, record);
  // These refusals come from Gavel, which proves that this machine reaches its own address.
  const bool is_refused = response.contains("host_not_allowed") || response.contains("origin_not_allowed");
  const std::string failure = public_failure_in(response);
  if (!failure.empty() && !was_reached && !is_refused) {
    const Words warnings = public_address_warnings(house.config);
    raise_finding(
        house, wire::finding::kSiteUnconfirmed,
        "from this machine, " + url + " " + failure +
            ". Open it in a browser. If it works there, use an outside monitor, because Gavel cannot watch it" +
            (warnings.empty() ? "" : ". Also check " + warnings.front()),
        "site");
    return {};
  }
  clear_finding(house, wire::finding::kSiteUnconfirmed, "site");
  if (is_refused)
    return "its web server refuses browsers that come through " + url +
           ". Make your proxy send Host and X-Forwarded-Proto, and " + kProxyAdvice;
  if (!failure.empty())
    return url + " " + failure +
           ". Check your proxy, its certificate and the DNS record. This finding does not extend lots, so pause any "
           "sale that is closing";
  if (!was_reached) failure_of([&] { write_file(record, url); });  // The next probe tries again.
  return {};
}

}  // namespace gavel::serve

#include "client/web/options.hpp"

#include <filesystem>
#include <iostream>

#include "client/print/options.hpp"
#include "client/web/api/openapi.hpp"
#include "client/web/http/exchange.hpp"
#include "client/web/http/headers.hpp"
#include "common/args/args.hpp"
#include "common/base/escape.hpp"
#include "common/base/version.hpp"
#include "common/bus/plaintext.hpp"
#include "common/wire/envelope.hpp"

namespace gavel::web {
namespace {

constexpr const char* kAbout =
    "Serve Gavel's web UI and HTTP API.\nThe server is stateless, so you can run several behind a load balancer.\n\n"
    "Examples:\n"
    "  gavel-web                                      serve at http://127.0.0.1:7480\n"
    "  gavel-web --house everybody --allow-faults     add the cluster page and fault injection\n"
    "  gavel-web --key web.key --listen 0.0.0.0:443 --certificate cert.pem --certificate-key key.pem\n"
    "  gavel-web --key web.key --proxy 127.0.0.1      run behind a local reverse proxy\n"
    "  gavel-web --proxy 10.0.0.0/8 --base-path /bid  serve below /bid behind load balancers\n"
    "  gavel-web --recording bus.gsniff               replay a gavel-sniff recording";

std::string is_address(const std::string& text) {
  const auto address = bus::parse_address(text);
  return address ? "" : address.error().message;
}

std::string is_origin(const std::string& text) {
  const bool good = (text.starts_with("https://") || text.starts_with("http://")) && std::ranges::count(text, '/') == 2;
  return good ? "" : "invalid origin '" + text + "': expected a URL without a path, such as https://shop.example";
}

std::string is_range(const std::string& text) {
  const auto range = AddressRange::parse(text);
  return range ? "" : range.error().message;
}

std::string is_base_path(const std::string& text) {
  const bool good = text.starts_with('/') && text.find("//") == std::string::npos &&
                    text.find(' ') == std::string::npos &&
                    std::ranges::all_of(split(text, '/'), [](std::string_view segment) {
                      return !segment.starts_with('.') && percent_encoded(segment) == segment;
                    });
  return good ? "" : "invalid path '" + text + "': expected a path of letters, digits and hyphens, such as /auction";
}

std::string is_directory_of_pages(const std::string& text) {
  std::error_code error;
  return std::filesystem::is_directory(text, error) ? "" : "'" + text + "' is not a directory";
}

void declare(args::Command& app, WebOptions& options, std::string& listen, std::vector<std::string>& proxies) {
  const auto option = [&app](const char* group, const char* name, auto& value, const char* about, const char* type) {
    return app.add_option(name, value, about)->type_name(type)->group(group)->allow_extra_args(false);
  };
  const char* where = "Network";
  option(where, "--listen", listen, "Listen on this address; port 0 picks a free port", "ADDRESS:PORT")
      ->check(is_address)
      ->capture_default_str();
  option(where, "--certificate", options.certificate,
         "Enable TLS with this PEM certificate chain, and reload it when it changes", "FILE");
  option(where, "--certificate-key", options.certificate_key,
         "Read the TLS private key from this file (default: the certificate file)", "FILE");
  option(where, "--proxy", proxies,
         "Trust X-Forwarded-For and X-Forwarded-Proto from this address or CIDR range (repeatable)", "ADDRESS")
      ->check(is_range);
  app.add_flag("--allow-plaintext", options.allows_plaintext,
               "Listen on a network address without TLS or --proxy, which sends passwords unencrypted")
      ->envname(bus::kAllowPlaintextVariable)
      ->group(where);
  option(where, "--webhooks", options.webhooks, "Forward /stripe/webhook to this --http address of gavel-payment",
         "ADDRESS:PORT")
      ->check(is_address);
  option(where, "--base-path", options.base_path, "Serve the site below this path, such as /auction", "PATH")
      ->check(is_base_path);
  option(where, "--origin", options.origins, "Allow cross-origin requests from this site (repeatable)", "URL")
      ->check(is_origin);
  for (auto* limit :
       {option("Limits", "--connections", options.connections, "Accept at most N concurrent connections", "N"),
        option("Limits", "--per-address", options.per_address, "Accept at most N connections per client address", "N"),
        option("Limits", "--rate", options.rate, "Accept at most N requests per second per client address", "N")})
    limit->check(args::Range(1, 1'000'000).description(""))->capture_default_str();
  option("Limits", "--photo-cache", options.photo_cache, "Keep at most N MiB of photographs in memory", "N")
      ->check(args::Range(0, 1'000'000).description(""))
      ->capture_default_str();
  option("Site", "--pages", options.pages, "Prefer the files in this directory to the built-in pages", "DIR")
      ->check(is_directory_of_pages);
  option("Site", "--search-index", options.search_index,
         "Keep the index of all lots in this directory (default: a temporary file, rebuilt after each start)", "DIR")
      ->envname("GAVEL_SEARCH_INDEX");
  const char* house = "Cluster page (/house)";
  option(house, "--house", options.house, "Choose who can view the page; staff means accounts with the role house",
         "WHO")
      ->check(args::IsMember({"nobody", "staff", "everybody"}))
      ->capture_default_str();
  option(house, "--operator-key", options.operators_key, "Monitor an encrypted cluster with this operator key", "FILE");
  app.add_flag("--allow-faults", options.allows_faults,
               "Let viewers kill, freeze, isolate and slow nodes that run with --allow-faults")
      ->group(house);
  option(house, "--recording", options.recording, "Serve only a replay of this gavel-sniff recording, without a login",
         "FILE");
  cli::add_global_options(app, options.settings);
  for (const char* of_people : {"--as", "--timeout"}) app.remove_option(of_people);
  app.find_option("--key")->description(
      "Connect to an encrypted cluster with this web key (gavel cluster keygen --web)");
  app.add_flag("--check-config", options.check_config, "Check the options, the keys and the certificate, then exit");
  app.add_flag("--openapi")->description("Print the OpenAPI document of the HTTP API and exit");
  app.set_version_flag("--version", std::string("gavel-web ") + kVersion);
  app.footer(
      "Exit codes: 0 stopped by SIGTERM or Ctrl-C, 1 failed to start, 2 usage, 5 no name in --node resolves,\n"
      "7 wrong or missing key.");
}

/// Empty if nothing is.
std::string wrong_with(const WebOptions& options) {
  if (options.certificate.empty() && !options.certificate_key.empty())
    return "--certificate-key requires --certificate";
  if (!options.recording.empty() && (options.allows_faults || options.house == "staff"))
    return "--recording cannot be combined with --allow-faults or --house staff";
  if (options.recording == "-") return "--recording requires a file; it cannot read standard input";
  if (options.allows_faults && options.house == "nobody")
    return "--allow-faults requires --house staff or --house everybody";
  const auto cluster = wire::checked_cluster_name(options.settings.cluster);
  return cluster ? "" : "--cluster: " + cluster.error().message;
}

int refuse_line(const std::string& what) {
  std::cerr << "gavel-web: " << what << "; see gavel-web --help\n";
  return static_cast<int>(cli::Exit::usage);
}

}  // namespace

std::variant<WebOptions, int> parse_options(int argc, char** argv) {
  WebOptions options;
  std::string listen = bus::to_text(options.listen);
  args::Command app(kAbout, "gavel-web");
  std::vector<std::string> proxies;
  declare(app, options, listen, proxies);
  if (const auto stop = app.parse(argc, argv))
    return stop->is_error() ? refuse_line(cli::what_is_wrong(app, *stop)) : 0;
  if (options.base_path.ends_with('/')) options.base_path.pop_back();
  if (app.count("--openapi") > 0) {
    std::cout << openapi_document(options.base_path) << '\n';
    return 0;
  }
  if (const auto wrong = wrong_with(options); !wrong.empty()) return refuse_line(wrong);
  const auto given = *bus::parse_address(listen);
  options.listen = {given.host, given.port != 0 || listen.ends_with(":0") ? given.port : options.listen.port};
  if (options.certificate.empty() && proxies.empty())
    if (const auto allowed = bus::check_plaintext(given.host, options.allows_plaintext,
                                                  "Enable TLS with --certificate, or name your TLS proxy with --proxy");
        !allowed)
      return refuse_line(allowed.error().message);
  for (const auto& proxy : proxies) options.proxies.push_back(*AddressRange::parse(proxy));
  if (options.certificate_key.empty()) options.certificate_key = options.certificate;
  if (!options.recording.empty()) options.house = "everybody";
  return options;
}

}  // namespace gavel::web

#include "tools/web/options.hpp"

#include <iostream>

#include "client/print/options.hpp"
#include "common/base/typed_words.hpp"
#include "common/base/version.hpp"
#include "common/wire/envelope.hpp"
#include "tools/web/api/openapi.hpp"

namespace gavel::web {
namespace {

constexpr const char* kAbout =
    "Serves a house's pages and its HTTP interface. It keeps nothing: several can run, and any may die.\n\n"
    "Examples:\n"
    "  gavel-web                                      at http://127.0.0.1:7480\n"
    "  gavel-web --house everybody --allow-faults     with the cluster's picture and its buttons\n"
    "  gavel-web --key web.key --listen 0.0.0.0:443 --certificate cert.pem --certificate-key key.pem\n"
    "  gavel-web --key web.key --proxy 127.0.0.1      behind a proxy on this machine\n"
    "  gavel-web --recording bus.gsniff               what gavel-sniff recorded, without a cluster";

std::string is_address(const std::string& text) {
  const auto address = bus::parse_address(text);
  return address ? "" : address.error().message;
}

std::string is_origin(const std::string& text) {
  const bool good = (text.starts_with("https://") || text.starts_with("http://")) && std::ranges::count(text, '/') == 2;
  return good ? "" : "'" + text + "' is no origin; write https://shop.example, without a path";
}

void declare(CLI::App& app, WebOptions& options, std::string& listen) {
  const auto option = [&app](const char* group, const char* name, auto& value, const char* about, const char* type) {
    return app.add_option(name, value, about)->type_name(type)->group(group)->allow_extra_args(false);
  };
  const char* where = "Where it serves";
  option(where, "--listen", listen, "An address of this machine; port 0: any free one", "ADDRESS:PORT")
      ->check(is_address)
      ->capture_default_str();
  option(where, "--certificate", options.certificate, "For TLS, in PEM, with its chain; read again at SIGHUP", "FILE");
  option(where, "--certificate-key", options.certificate_key, "Its key (default: in the same file)", "FILE");
  option(where, "--proxy", options.proxies, "Whose X-Forwarded-For and -Proto count; may be repeated", "ADDRESS")
      ->check(is_address);
  option(where, "--origin", options.origins, "Another site whose pages may call; may be repeated", "URL")
      ->check(is_origin);
  for (auto* limit : {option("Limits", "--connections", options.connections, "Connections at a time", "N"),
                      option("Limits", "--per-address", options.per_address, "Of them from one address", "N"),
                      option("Limits", "--rate", options.rate, "Calls a second from one address", "N")})
    limit->check(CLI::Range(1, 1'000'000).description(""))->capture_default_str();
  const char* house = "The cluster's picture, at /house";
  option(house, "--house", options.house, "Who sees it; staff have the role house", "WHO")
      ->check(CLI::IsMember({"nobody", "staff", "everybody"}))
      ->capture_default_str();
  option(house, "--operator-key", options.operators_key, "To listen to nodes that have a key", "FILE");
  app.add_flag("--allow-faults", options.allows_faults,
               "Who sees it may kill, freeze, cut and slow nodes that allow it")
      ->group(house);
  option(house, "--recording", options.recording, "Show this recording to everybody, and nothing else", "FILE");
  cli::add_global_options(app, options.settings);
  for (const char* of_people : {"--as", "--timeout"}) app.remove_option(app.get_option(of_people));
  app.get_option("--key")->description("The web servers' key, if the cluster has one (gavel keygen --web)");
  app.add_flag("--openapi")->description("Print the OpenAPI document of the interface");
  app.set_version_flag("--version", std::string("gavel-web ") + kVersion);
  app.footer("Exit codes: 0 after SIGTERM or Ctrl-C, 1 it cannot serve, 2 usage, 7 not the key that it needs.");
}

/// Empty if nothing is.
std::string wrong_with(const WebOptions& options) {
  if (options.certificate.empty() && !options.certificate_key.empty())
    return "--certificate-key goes with --certificate";
  if (!options.recording.empty() && (options.allows_faults || options.house == "staff"))
    return "a recording has no nodes to break, and no staff";
  if (options.recording == "-") return "--recording is read twice: name a file";
  if (options.allows_faults && options.house == "nobody")
    return "--allow-faults goes with --house staff or --house everybody";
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
  CLI::App app(kAbout, "gavel-web");
  declare(app, options, listen);
  try {
    take_words_as_typed(app);
    app.parse(argc, argv);
  } catch (const CLI::ParseError& error) {
    return error.get_exit_code() == 0 ? app.exit(error, std::cout, std::cout)
                                      : refuse_line(cli::what_is_wrong(app, error));
  }
  if (app.count("--openapi") > 0) {
    std::cout << openapi_document() << '\n';
    return 0;
  }
  if (const auto wrong = wrong_with(options); !wrong.empty()) return refuse_line(wrong);
  const auto given = *bus::parse_address(listen);
  options.listen = {given.host, given.port != 0 || listen.ends_with(":0") ? given.port : options.listen.port};
  for (auto& proxy : options.proxies) proxy = bus::parse_address(proxy)->host;
  if (options.certificate_key.empty()) options.certificate_key = options.certificate;
  if (!options.recording.empty()) options.house = "everybody";
  return options;
}

}  // namespace gavel::web

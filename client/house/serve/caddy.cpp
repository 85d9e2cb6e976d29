#include "client/house/serve/caddy.hpp"

#include "client/house/serve/supervisor.hpp"
#include "client/print/output.hpp"

namespace gavel::serve {
namespace {

/// A folder appears with all its files, so that no machine sees a certificate without its key.
void copy_missing_entries(const fs::path& from, const fs::path& to, const fs::path& draft) {
  for (const auto& entry : fs::directory_iterator(from)) {
    const fs::path target = to / entry.path().filename();
    if (target.filename() == "locks" || is_within(to, entry.path())) continue;
    if (!fs::exists(target)) {
      fs::remove_all(draft);
      fs::copy(entry.path(), draft, fs::copy_options::recursive);
      rename_durably(draft, target);
    } else if (entry.is_directory()) {
      copy_missing_entries(entry.path(), target, draft);
    }
  }
}

}  // namespace

void carry_certificates_over(const House& house) {
  const fs::path record = house.root / "certificates-folder";
  const std::string setting = house.config["site.certificates"];
  const fs::path from = house.root / (fs::exists(record) ? read_file(record) : Config()["site.certificates"]);
  const fs::path to = house.root / setting;
  if (from == to) return;
  const bool copied = succeeds_as(house.user("caddy"), [&] {
    fs::create_directories(to);
    if (fs::exists(from)) copy_missing_entries(from, to, to / (".from-" + house.config["machine.name"]));
    return true;
  });
  if (copied) return write_file(record, setting);
  log("serve", "cannot copy the certificates from " + from.string() + " to " + to.string() +
                   "; check that Caddy's user can use both folders, and restart");
}

std::string caddy_config(const House& house) {
  const Config& config = house.config;
  cli::Row caddy;
  // Any local user could reconfigure Caddy through its admin endpoint.
  caddy["admin"]["disabled"] = true;
  caddy["admin"]["config"]["persist"] = false;
  cli::Row encoder{{"format", "filter"}};
  encoder["wrap"] = {{"format", "console"}, {"time_format", "iso8601"}, {"level_format", "lower"}};
  // Errors quote the request. The token of an e-mailed link is in its query string, and then in the Referer header.
  encoder["fields"]["request>uri"] = {{"filter", "regexp"}, {"regexp", "[?].*"}, {"value", ""}};
  encoder["fields"]["request>headers"]["filter"] = "delete";
  caddy["logging"]["logs"]["default"]["encoder"] = encoder;
  caddy["storage"] = {{"module", "file_system"}, {"root", (house.root / config["site.certificates"]).string()}};

  const auto server = [&config](const char* port, const cli::Row& handler) {
    cli::Row route;
    for (const char* name : {"site.domain", "machine.alias"})
      if (config.has(name)) route["match"][0]["host"].push_back(config[name]);
    route["handle"][0] = handler;
    cli::Row one;
    one["listen"][0] = bus::to_text({config["machine.bind"], config.number(port)});
    one["protocols"] = Words{"h1", "h2"};
    one["read_header_timeout"] = "30s";
    one["automatic_https"]["disable_redirects"] = true;
    one["routes"][0] = route;
    return one;
  };
  cli::Row proxy{{"handler", "reverse_proxy"}};
  proxy["upstreams"][0]["dial"] = config["site.listen"];
  proxy["headers"]["response"]["set"]["Strict-Transport-Security"][0] = "max-age=31536000";
  proxy["load_balancing"]["try_duration"] = "5s";  // Visitors wait while gavel-web restarts.
  // Caddy must drop an idle connection before gavel-web does, or a POST could be sent on a closing one.
  proxy["transport"] = {{"protocol", "http"},
                        {"keep_alive", {{"idle_timeout", "5s"}, {"max_idle_conns_per_host", 1024}}}};
  // Caddy's own redirect would omit a port other than 443.
  const std::string port = config.number("site.https-port") == 443 ? "" : ":" + config["site.https-port"];
  cli::Row redirect{{"handler", "static_response"}, {"status_code", 308}};
  redirect["headers"]["Location"][0] = "https://{http.request.host}" + port + "{http.request.uri}";
  caddy["apps"]["http"] = {
      {"http_port", config.number("site.http-port")},
      {"https_port", config.number("site.https-port")},
      {"grace_period", "3s"},
      {"servers", {{"https", server("site.https-port", proxy)}, {"http", server("site.http-port", redirect)}}}};

  const std::string authority = config["site.authority"];
  caddy["apps"]["tls"]["automation"]["policies"][0]["issuers"][0] =
      authority == "internal" ? cli::Row{{"module", "internal"}} : cli::Row{{"module", "acme"}, {"ca", authority}};
  caddy["apps"]["pki"]["certificate_authorities"]["local"]["install_trust"] = false;
  return caddy.dump(2) + "\n";
}

}  // namespace gavel::serve

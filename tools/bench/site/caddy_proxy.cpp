#include "tools/bench/site/caddy_proxy.hpp"

#include <algorithm>
#include <fstream>
#include <nlohmann/json.hpp>

#include "client/print/failure.hpp"
#include "tools/bench/cluster/ports.hpp"
#include "tools/bench/cluster/waiting.hpp"
#include "tools/bench/report/files.hpp"
#include "tools/bench/site/https_clients.hpp"

namespace gavel::bench {
namespace {

// These follow the ports that `gavel serve` derives from machine.port.
constexpr int kWebPortOffset = 13;
constexpr int kHttpPortOffset = 14;
constexpr int kHttpsPortOffset = 15;
constexpr int kPortsOfHouse = 16;

std::vector<std::string> words_of_proc_file(const std::filesystem::path& file) {
  std::vector<std::string> words;
  std::ifstream in(file);
  for (std::string word; std::getline(in, word, '\0');) words.push_back(word);
  return words;
}

}  // namespace

CaddyProxy::CaddyProxy(const std::filesystem::path& gavel, std::filesystem::path directory)
    : directory_(std::move(directory)), first_port_(first_of_free_ports(kPortsOfHouse)) {
  const auto number = [this](int offset) { return std::to_string(first_port_ + offset); };
  const auto house = std::filesystem::canonical(directory_) / "house";
  Process serve({{gavel, "serve", house, "--domain", kSiteHost, "--listen=127.0.0.1:" + number(kWebPortOffset),
                  "--set=site.authority=internal", "--set=machine.bind=127.0.0.1", "--set=backups.every=0",
                  "--set=machine.port=" + number(0), "--set=site.http-port=" + number(kHttpPortOffset),
                  "--set=site.https-port=" + number(kHttpsPortOffset)},
                 directory_ / "serve.log"});
  wait_or_fail("gavel serve has started Caddy", 1min, [&] {
    if (!serve.alive())
      cli::fail_with(cli::Exit::usage, "--caddy needs Caddy and " + gavel.string() + " serve, which failed. " +
                                           text_of_file(directory_ / "serve.log"));
    return std::ranges::any_of(std::filesystem::directory_iterator("/proc"), [&](const auto& process) {
      const auto words = words_of_proc_file(process.path() / "cmdline");
      if (words.size() < 2 || words[1] != "run" || !words.back().starts_with(house.native())) return false;
      std::ranges::copy(words_of_proc_file(process.path() / "environ"), std::back_inserter(command_));
      command_.insert(command_.end(), words.begin(), words.end());
      config_ = text_of_file(words.back());
      return true;
    });
  });
  serve.ask_to_end();
  wait_or_fail("gavel serve has stopped", 1min, [&] { return !serve.alive(); });
}

std::uint16_t CaddyProxy::port() const { return static_cast<std::uint16_t>(first_port_ + kHttpsPortOffset); }

void CaddyProxy::start(std::uint16_t web_port) {
  auto config = nlohmann::json::parse(config_);
  auto& proxy = config.at("/apps/http/servers/https/routes/0/handle/0"_json_pointer);
  proxy["upstreams"][0]["dial"] = "127.0.0.1:" + std::to_string(web_port);
  proxy["trusted_proxies"] = {"127.0.0.1"};  // The bidders give their addresses in X-Forwarded-For.
  config["storage"]["root"] = (directory_ / "certificates").string();  // The first Caddy may have left a lock behind.
  command_.back() = directory_ / "caddy.json";
  std::ofstream(command_.back()) << config;
  process_.emplace(ProcessOptions{command_, directory_ / "caddy.log"});
  wait_or_fail("Caddy has a certificate", 1min, [this] {
    if (text_of_file(directory_ / "caddy.log").find("serving initial configuration") == std::string::npos) return false;
    int status = 0;
    HttpsClients client(port(), 1);
    client.send(0, http_request("/api/sales", {}), [&status](const HttpResponse& reply) { status = reply.status; });
    client.drain();
    return status != 0;
  });
}

}  // namespace gavel::bench

// A temporary installation as bidders meet it: three nodes with a cluster key and required logins, gavel-web with TLS,
// gavel-mail, and bidders who are logged in and have an e-mail address.
#pragma once

#include <filesystem>
#include <memory>
#include <string>
#include <vector>

#include "tools/bench/cluster/target.hpp"
#include "tools/bench/site/caddy_proxy.hpp"
#include "tools/bench/site/https_clients.hpp"

namespace gavel::bench {

struct SiteOptions {
  TargetOptions target = {};
  std::string programs = {};  ///< A directory. Empty: that of gavel-bench.
  std::size_t bidders = 0;
  /// The bidders come from this many addresses, and the default limits apply. 0 turns the rate limits off.
  std::size_t addresses = 0;
  bool caddy = false;  ///< Caddy serves HTTPS in front of gavel-web.
};

/// CPU time in seconds.
struct SiteUsage {
  double web = 0;
  double nodes = 0;
  double mail = 0;
  double bench = 0;
  double caddy = 0;

  SiteUsage operator-(const SiteUsage& earlier) const {
    return {web - earlier.web, nodes - earlier.nodes, mail - earlier.mail, bench - earlier.bench,
            caddy - earlier.caddy};
  }
};

class BidderSite {
 public:
  explicit BidderSite(const SiteOptions& options);

  cli::Cluster& cluster() { return target_.cluster(); }
  std::uint16_t port() const { return port_; }
  std::size_t bidders() const { return headers_.size(); }
  static std::string account_of(std::size_t bidder) { return "bidder" + std::to_string(bidder) + "x"; }
  /// The bidder's login and address.
  const std::string& headers_of(std::size_t bidder) const { return headers_[bidder]; }
  std::filesystem::path mail_folder() const { return directory_ / "mail"; }
  SiteUsage usage() const;

  /// Lets cluster() act under any name while it prepares a measurement. Logins are required again afterwards.
  void without_logins(const std::function<void()>& prepare);
  /// Opens a sale for which all bidders are registered. Its lots are numbered from 1.
  directory::Sale open_sale(std::size_t lots);
  /// Returns the body of the response that the first bidder gets.
  std::string get(const std::string& path) const;
  pid_t leader_of(const directory::Sale& sale);
  /// Sends SIGKILL, and does not wait. The node's CPU time still counts in usage().
  void kill_node(pid_t node);

 private:
  std::unique_ptr<Process> launch(const std::string& name, keys::Holder holder, std::vector<std::string> arguments);
  void launch_servers();
  void sign_up(const SiteOptions& options);
  void post_for_all(const std::string& path, const std::function<std::string(std::size_t)>& body_of) const;

  std::filesystem::path programs_;
  Target target_;
  std::filesystem::path directory_;
  std::vector<pid_t> nodes_;
  std::chrono::nanoseconds killed_cpu_{};
  std::unique_ptr<Process> web_;
  std::unique_ptr<Process> mail_;
  std::optional<CaddyProxy> caddy_;
  std::uint16_t port_ = 0;
  std::vector<std::string> headers_;
};

/// Throws cli::Failure unless the status is 200.
void require_success(const HttpResponse& response);
std::string bid_json(std::int64_t amount);

}  // namespace gavel::bench

// Decides whether bidders can reach the web site: from the web servers' traffic, and from the reports of `gavel serve`.
#pragma once

#include <algorithm>
#include <map>

#include "common/wire/client_messages.hpp"
#include "node/host/mesh.hpp"
#include "node/host/node_setup.hpp"

namespace gavel::gateway {

class SiteReports {
 public:
  SiteReports(const host::NodeSetup& setup, const host::Mesh& mesh) : self_(setup.self.uid), mesh_(mesh) {}

  /// Returns false if the node is unknown.
  bool add(TimePoint now, Uid node) {
    if (node != self_ && !mesh_.peers().contains(node)) return false;
    std::erase_if(expiries_, [now](const auto& entry) { return entry.second <= now; });
    expiries_[node] = now + wire::ReportSiteDown::kValidFor;
    return true;
  }

  /// A reachable node without a report may have a working site, so it prevents an outage.
  bool all_down(TimePoint now) const {
    return is_down(now, self_) && std::ranges::all_of(mesh_.peers(), [&](const auto& peer) {
             return !peer.second.listed || is_down(now, peer.first) ||
                    mesh_.heard(peer.first) + kUnreachableAfter < now;
           });
  }

  /// Call this for each frame from a web server.
  void on_web_server(Now now, host::NodeEffects& effects) {
    if (now.at < reported_ + kReportInterval) return;
    reported_ = now.at;
    mesh_.report_web_server(now, effects);
  }
  /// When any node last heard a web server.
  TimePoint web_server_heard() const { return std::max(reported_, mesh_.web_server_reported()); }
  bool has_web_server(TimePoint now) const { return now < web_server_heard() + kWebServerSilence; }

 private:
  static constexpr Duration kReportInterval = 250ms;
  /// A web server pings every 500 ms. A late ping extends nothing, because an outage must last another second.
  static constexpr Duration kWebServerSilence = 1s;
  static constexpr Duration kUnreachableAfter = 3s;

  bool is_down(TimePoint now, Uid node) const {
    const auto found = expiries_.find(node);
    return found != expiries_.end() && now < found->second;
  }

  Uid self_;
  const host::Mesh& mesh_;
  std::map<Uid, TimePoint> expiries_;
  TimePoint reported_ = kLongAgo;
};

}  // namespace gavel::gateway

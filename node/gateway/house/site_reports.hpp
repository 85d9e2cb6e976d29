// Decides from the reports of `gavel serve` whether bidders can reach any machine's site.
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

 private:
  static constexpr Duration kUnreachableAfter = 3s;

  bool is_down(TimePoint now, Uid node) const {
    const auto found = expiries_.find(node);
    return found != expiries_.end() && now < found->second;
  }

  Uid self_;
  const host::Mesh& mesh_;
  std::map<Uid, TimePoint> expiries_;
};

}  // namespace gavel::gateway

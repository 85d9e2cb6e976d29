// Which address is answered by whom.
#pragma once

#include "client/web/cluster_page/cluster_page.hpp"
#include "client/web/door.hpp"
#include "client/web/storefront/pages.hpp"

namespace gavel::web {

class Site {
 public:
  /// `link`: null with a recording. `house`: null if nobody sees it. All of them outlive this.
  Site(const WebOptions& options, Loop& loop, Door& door, Link* link, ClusterPage* house);
  void handle(const Visit& visit);
  /// Whether the request is for a route that reads its own body.
  bool streams(const Request& request) const;

 private:
  std::vector<std::string> without_base(std::vector<std::string> path) const;
  std::span<const Route> routes_for(const std::vector<std::string>& path) const;

  Door& door_;
  const std::string base_;
  PageFiles files_;
  ProfileCache profile_;
  Pages pages_;
  Services services_;
  std::map<std::size_t, Routes> routes_;  ///< By the number of segments in their paths.
};

}  // namespace gavel::web

// Which address is answered by whom.
#pragma once

#include "client/web/door.hpp"
#include "client/web/feed/sales.hpp"
#include "client/web/house/house.hpp"

namespace gavel::web {

class Site {
 public:
  /// `link`: null with a recording. `house`: null if nobody sees it. All of them outlive this.
  Site(const WebOptions& options, Loop& loop, Door& door, Link* link, House* house);
  void handle(const Visit& visit);

 private:
  struct Route {
    std::string_view method;
    std::string path;
    std::function<void(const Fields&, const Visit&)> answer;
    std::size_t weight = 1;
  };
  void add_cluster(Loop& loop, Link& link);
  void add_house(House* house, Link* of_staff);

  Door& door_;
  std::optional<Sales> sales_;
  std::vector<Route> routes_;
};

}  // namespace gavel::web

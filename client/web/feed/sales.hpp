// Serves the sales' boards and pictures. It keeps a feed for each sale that has visitors.
#pragma once

#include "client/web/feed/sale_feed.hpp"

namespace gavel::web {

class Sales {
 public:
  Sales(Loop& loop, Link& link) : loop_(loop), link_(link), upkeep_(loop, [this] { keep_up(); }) {}

  void board(const std::string& sale, const Visit& visit);
  void picture(const std::string& sale, const std::string& hash, const Visit& visit);

 private:
  void keep_up();
  void send_picture(const Reader& reader, const Bytes& question, const client::Outcome& outcome, const Visit& visit);

  Loop& loop_;
  Link& link_;
  Timer upkeep_;
  /// By sale and login. The login is empty except for a draft, of which each staff member has a separate feed.
  std::map<std::pair<std::string, Bytes>, std::shared_ptr<SaleFeed>> feeds_;
  std::map<Bytes, std::weak_ptr<const Bytes>> leaving_;  ///< Concurrent downloads of a picture share one copy.
};

}  // namespace gavel::web

// A page's WebSocket, as client/js uses it: selective if the server confirms that, and the whole feed otherwise.
#pragma once

#include <set>

#include "tools/bench/site/https_clients.hpp"

namespace gavel::bench {

/// Lots are given by their index, which is their number minus one.
class PageFeed {
 public:
  static constexpr std::size_t kNoLot = ~std::size_t{0};

  PageFeed(HttpsClients& clients, std::size_t connection) : clients_(clients), connection_(connection) {}

  void on_message(std::string_view text);
  void follow(const std::set<std::size_t>& lots, std::size_t open);
  /// Calls `then` when a message shows at least that price for the lot.
  void await_price(std::size_t lot, std::int64_t price, std::function<void()> then);

  bool is_selective() const { return is_selective_; }
  /// Whether the server has sent its first message, and has confirmed any selection.
  bool is_ready() const { return has_message_ && !is_selecting_; }

 private:
  void send_selection();

  HttpsClients& clients_;
  std::size_t connection_;
  bool has_message_ = false;
  bool is_selective_ = false;
  bool is_selecting_ = false;
  std::uint64_t selections_ = 0;
  std::string unsent_selection_;
  std::multimap<std::pair<std::size_t, std::int64_t>, std::function<void()>> awaited_;  ///< By lot and price.
};

}  // namespace gavel::bench

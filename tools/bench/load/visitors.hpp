// Simulated visitors who watch a sale through a local gavel-web. They share the CPU with the server that they measure,
// so they only scan the WebSocket's bytes for prices, without parsing frames.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/time.hpp"

namespace gavel::bench {

/// The highest price in a piece of a board or an update. 0 if it has none.
std::int64_t highest_price_in(std::string_view text);

class Visitors {
 public:
  /// Called when the highest price that a visitor has seen rises from `before` to `now`.
  using Told = std::function<void(std::int64_t before, std::int64_t now)>;

  Visitors(std::uint16_t port, std::string sale, Told told);
  ~Visitors();
  Visitors(const Visitors&) = delete;
  Visitors& operator=(const Visitors&) = delete;

  /// Throws cli::Failure if it cannot connect. read() throws it if the server closes a connection.
  void add();
  void read(Duration patience);
  /// The number of visitors who have received a price.
  std::size_t watching() const { return watching_; }

 private:
  struct Visitor {
    int fd = -1;
    std::int64_t highest = 0;
    std::string rest;  ///< The end of the previous read, because a price can span two reads.
  };

  const std::uint16_t port_;
  const std::string sale_;
  const Told told_;
  const int epoll_;
  std::vector<Visitor> visitors_;
  std::size_t watching_ = 0;
};

}  // namespace gavel::bench

// Visitors of a gavel-web on this machine, who watch a sale. They share the processors with what they measure, so they
// do as little as a WebSocket allows: a handshake, and a look for prices in what comes.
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
  /// A visitor who knew of prices up to `before` has learned of one of `now`.
  using Told = std::function<void(std::int64_t before, std::int64_t now)>;

  Visitors(std::uint16_t port, std::string sale, Told told);
  ~Visitors();
  Visitors(const Visitors&) = delete;
  Visitors& operator=(const Visitors&) = delete;

  /// Throws cli::Failure, as does read() if the server ends a connection.
  void add();
  void read(Duration patience);
  /// Those that have had a price.
  std::size_t watching() const { return watching_; }

 private:
  struct Visitor {
    int fd = -1;
    std::int64_t highest = 0;
    std::string rest;  ///< of what came last, in which a price may have begun
  };

  const std::uint16_t port_;
  const std::string sale_;
  const Told told_;
  const int epoll_;
  std::vector<Visitor> visitors_;
  std::size_t watching_ = 0;
};

}  // namespace gavel::bench

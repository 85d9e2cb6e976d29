// The house page's side: a sniffer on a thread of its own, or a recording, writes the board.
#pragma once

#include <thread>

#include "client/print/settings.hpp"
#include "client/web/feed/feed.hpp"

namespace gavel::web {

class House {
 public:
  /// `operators`: with their key. `recording`: a file to show instead of the cluster. Throws cli::Failure.
  House(Loop& loop, cli::Settings operators, const std::string& recording, bool takes_faults);

  void board(const Visit& visit) { feed_->serve(visit); }
  void fault(const Visit& visit);

 private:
  void listen();
  void read(const std::string& recording);
  void put(const std::string& section, const std::string& key, const std::string& json);

  Loop& loop_;
  const cli::Settings operators_;
  const bool takes_faults_;
  std::shared_ptr<Feed> feed_;
  Fields lasting_;
  Visit striking_;  ///< whose fault is on its way
  std::jthread striker_;
  std::jthread sniffer_;
};

}  // namespace gavel::web

// The server side of the /house page. Its board comes from a sniffer thread or from a recording.
#pragma once

#include <thread>

#include "client/print/settings.hpp"
#include "client/web/feed/feed.hpp"

namespace gavel::web {

class ClusterPage {
 public:
  /// `operators` are the settings with the operator key. If `recording` names a file, the page shows it instead of the
  /// cluster. Throws cli::Failure.
  ClusterPage(Loop& loop, cli::Settings operators, const std::string& recording, bool takes_faults);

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
  Visit striking_;  ///< The request whose fault is being injected.
  std::jthread striker_;
  std::jthread sniffer_;
};

}  // namespace gavel::web

// Pairs responses with their calls. The tap names the group only in the call.
#pragma once

#include <map>
#include <tuple>

#include "tools/sniffer/message/seen.hpp"

namespace gavel::sniffer {

class OpenCalls {
 public:
  /// At least this many calls without a response are remembered, and at most twice as many.
  static constexpr std::size_t kGeneration = 16384;

  /// Remembers a call, or gives a response the group of its call.
  void pair(Seen& seen);

 private:
  using Groups = std::map<std::tuple<Uid, ClientId, std::uint64_t>, GroupId>;

  Groups recent_;
  Groups older_;
};

}  // namespace gavel::sniffer

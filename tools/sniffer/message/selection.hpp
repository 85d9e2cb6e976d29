// Decides which messages a view receives. Sniffing knows only this interface, so that a program without filters does
// not compile them.
#pragma once

#include <string>
#include <vector>

#include "tools/sniffer/message/names.hpp"
#include "tools/sniffer/message/seen.hpp"

namespace gavel::sniffer {

class Selection {
 public:
  virtual ~Selection() = default;

  virtual bool passes(const Seen& seen, const Names& names) = 0;
  /// The names of nodes and groups that it refers to and that are not known so far.
  virtual std::vector<std::string> unknown(const Names& names) = 0;
};

}  // namespace gavel::sniffer

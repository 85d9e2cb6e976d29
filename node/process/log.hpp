// The node's log, which adds the core's notes and the host's to a server's log.
#pragma once

#include <string>

#include "common/process/logger.hpp"
#include "node/host/node_effects.hpp"

namespace gavel::node {

struct Settings;

class Log : public Logger {
 public:
  explicit Log(const Settings& settings);

  /// `group_name`: what people call the note's group; empty if that is not known.
  void note(const host::NodeNote& note, const std::string& group_name);
};

}  // namespace gavel::node

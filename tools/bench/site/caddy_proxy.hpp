// Caddy on loopback, with its internal authority, and with the configuration and environment that `gavel serve` gives
// it.
#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "tools/bench/cluster/process.hpp"

namespace gavel::bench {

class CaddyProxy {
 public:
  /// Runs `gavel serve` in `directory` for a moment, so that each version is measured with its own settings.
  CaddyProxy(const std::filesystem::path& gavel, std::filesystem::path directory);

  /// Returns when Caddy forwards requests to the web server on that port.
  void start(std::uint16_t web_port);
  std::uint16_t port() const;
  pid_t pid() const { return process_ ? process_->pid() : 0; }

 private:
  std::filesystem::path directory_;
  std::uint16_t first_port_;
  std::vector<std::string> command_{"/usr/bin/env", "-i"};
  std::string config_;
  std::optional<Process> process_;
};

}  // namespace gavel::bench

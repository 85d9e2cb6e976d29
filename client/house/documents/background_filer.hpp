// Stores the PDF files that nobody else has stored: those of the shop, and those that a client of release 1.0.0 or an
// interrupted command has issued.
#pragma once

#include <functional>
#include <string>
#include <thread>

#include "client/print/settings.hpp"

namespace gavel::documents {

/// Polls the ledger on its own thread until it is destroyed. It needs the operator key, and several may run at once.
class BackgroundFiler {
 public:
  /// `log` is called on that thread.
  BackgroundFiler(const cli::Settings& settings, std::function<void(const std::string&)> log);

 private:
  std::jthread thread_;
};

}  // namespace gavel::documents

// What the payment service was told at its start.
#pragma once

#include <string>

#include "common/wire/payment.hpp"
#include "tools/payment/chances.hpp"

namespace gavel::payment {

struct Settings {
  std::string data_directory;
  std::string listen = "127.0.0.1:7430";
  std::string cluster = "gavel";
  std::string key;  ///< a file; empty: nodes come without
  Chances chances;
  SetFaults faults;           ///< from the start on
  bool allow_faults = false;  ///< others while it runs, from whoever asks
  bool verbose = false;       ///< a line for each answer
};

}  // namespace gavel::payment

// A batch is a command whose `rows` are commands. The service applies them in order, each as if it had been sent alone,
// and stops at the first one that it refuses. If that is the first row, the reply is its refusal. Otherwise the reply
// says how many rows were applied, and the client sends the rest again.
#pragma once

#include <algorithm>
#include <cstddef>

#include "common/wire/ledger/messages.hpp"
#include "common/wire/people/messages.hpp"
#include "common/wire/sale/messages.hpp"

namespace gavel::requests {

/// How many of a batch's `rows` were applied.
inline std::size_t rows_applied(const people::Saved& saved, std::size_t rows) {
  return std::min(rows, saved.ids.size());
}
inline std::size_t rows_applied(const sale::Done& done, std::size_t rows) {
  return rows - std::min<std::size_t>(rows, done.remaining);
}
inline std::size_t rows_applied(const ledger::Finished& finished, std::size_t rows) {
  return rows - std::min<std::size_t>(rows, finished.remaining);
}

}  // namespace gavel::requests

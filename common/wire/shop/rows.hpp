// Queries that check whether the rows in one replica's database match the checksum that each write maintains. They use
// kinds 440 to 449.
#pragma once

#include <cstdint>
#include <string>
#include <variant>

#include "common/base/digest.hpp"
#include "common/wire/codec.hpp"

namespace gavel::rows {

/// Recomputes the checksum, at about a million rows per second. Poll with the same `count` until the response is
/// `done`.
struct AskRows {
  static constexpr std::uint64_t kKind = 440;
  std::uint64_t count = 0;  ///< An ID that the client generates for this check.
  GAVEL_FIELDS(count);
};
using Question = std::variant<AskRows>;

struct RowsNow {
  static constexpr std::uint64_t kKind = 441;
  bool done = false;
  Digest kept;          ///< The checksum stored in the file.
  Digest counted;       ///< The checksum computed from the rows.
  std::string trouble;  ///< Why the check failed to run, or an empty string.
  GAVEL_FIELDS(done, kept, counted, trouble);
};
using Answer = std::variant<RowsNow>;

}  // namespace gavel::rows

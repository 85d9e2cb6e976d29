// The file `life` of a data directory: in which lives its node took part last, so that it can be told from a copy that
// went another way (common/order/PROTOCOL.md §4, "Coming back"), and the verdict, if it was found to be the old one.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "common/base/lives.hpp"

namespace gavel::hosting {

struct LifeRecord {
  Uid node;
  std::uint64_t starts = 0;  ///< its count when this was written; a program that knows no such file may have run since
  Lives took_part;           ///< empty: none did, or it is not known
  std::string overtaken;     ///< why these data are an old copy; empty: nobody said so
};

std::string text_of(const LifeRecord& record);
/// Nothing if a byte of it is not as text_of() wrote it.
std::optional<LifeRecord> parse_life(const std::string& text);

}  // namespace gavel::hosting

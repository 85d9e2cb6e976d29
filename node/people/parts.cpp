#include "node/people/parts.hpp"

namespace gavel::people {

std::vector<std::unique_ptr<Part>> make_parts([[maybe_unused]] SQLite::Database& database,
                                              [[maybe_unused]] shop::RowSum& sum, [[maybe_unused]] Records& records) {
  std::vector<std::unique_ptr<Part>> parts;
  return parts;
}

}  // namespace gavel::people

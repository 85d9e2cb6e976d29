// The list of the people service's parts.
#pragma once

#include <memory>
#include <vector>

#include "node/house/people/records.hpp"

namespace gavel::people {

std::vector<std::unique_ptr<Part>> make_parts(SQLite::Database& database, shop::RowSum& sum, Records& records);

}  // namespace gavel::people

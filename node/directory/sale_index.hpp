// Lets the frequent queries for sales skip the archives, so that their cost does not grow with the age of a house.
#pragma once

#include <string>
#include <vector>

#include "node/directory/directory_state.hpp"

namespace gavel {

/// Derived from a DirectoryState, and valid until that state changes. It is never stored.
struct SaleIndex {
  std::vector<GroupId> cards = {};             ///< The stored archives of published sales, latest close first.
  Digest version = {};                         ///< Changes whenever `cards` changes.
  std::vector<std::string> without_card = {};  ///< The IDs of all other sales, in order.
};

SaleIndex index_sales(const DirectoryState& state);

}  // namespace gavel
